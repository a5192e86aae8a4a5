//! A list of keys, read from plain lines or from the output of `KEYS` and `redis-cli --scan`.

use crate::internal::shell::{Prompt, split_prompt};
use crate::words::order::Arrange;
use crate::words::slot::{checksum, hash_tag};
use crate::words::{Slot, quote};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const MAX_KEYS: usize = 100_000;
const FULLEST_SLOTS: usize = 3;

#[derive(Debug, Default)]
pub(super) struct KeyList {
    /// Each key once, in the list's order, with the CRC16 of its hashed part.
    keys: Vec<(Vec<u8>, u16)>,
    /// How many keys each slot has.
    pub(super) per_slot: Vec<usize>,
    /// The slots with the most keys, if they have more than one.
    pub(super) fullest: Vec<CrowdedSlot>,
    pub(super) duplicates: usize,
    /// Lines after the first [`MAX_KEYS`] keys.
    pub(super) beyond_limit: usize,
    /// Prompts and status lines of redis-cli.
    pub(super) not_keys: usize,
}

#[derive(Debug)]
pub(super) struct CrowdedSlot {
    pub(super) slot: Slot,
    /// A key with the slot's most frequent hashed part.
    pub(super) key: Vec<u8>,
    /// How many keys have that part.
    pub(super) with_tag: usize,
}

impl KeyList {
    pub(super) fn parse(text: &str) -> KeyList {
        let mut list = KeyList { per_slot: vec![0; Slot::COUNT.into()], ..KeyList::default() };
        let mut seen = BTreeSet::new();
        let lines = text.split(['\n', '\r']).map(|line| line.trim_matches(is_padding));
        for line in lines.filter(|line| !line.is_empty()) {
            if is_redis_cli_text(line) {
                list.not_keys += 1;
            } else if list.keys.len() == MAX_KEYS {
                list.beyond_limit += 1;
            } else {
                let key = key_in(line);
                if seen.insert(key.clone()) { list.push(key) } else { list.duplicates += 1 }
            }
        }
        list.fullest = list.fullest_slots();
        list
    }

    pub(super) fn len(&self) -> usize {
        self.keys.len()
    }

    pub(super) fn checksums(&self) -> impl Iterator<Item = u16> {
        self.keys.iter().map(|(_, checksum)| *checksum)
    }

    /// Commands that create the first `max` keys. They are ordered by slot, so that few are redirected.
    pub(super) fn set_commands(&self, max: usize) -> String {
        let mut keys: Vec<&(Vec<u8>, u16)> = self.keys.iter().take(max).collect();
        keys.arrange_by(|(_, checksum)| Slot::of_checksum(*checksum));
        let mut commands = Vec::new();
        for (key, _) in keys {
            commands.extend(b"set ");
            quote::quoted(key, &mut commands);
            commands.extend(b" 1 nx\n");
        }
        String::from_utf8_lossy(&commands).into_owned()
    }

    fn push(&mut self, key: Vec<u8>) {
        let checksum = checksum(hash_tag(&key));
        self.per_slot[Slot::of_checksum(checksum).index()] += 1;
        self.keys.push((key, checksum));
    }

    fn fullest_slots(&self) -> Vec<CrowdedSlot> {
        let mut slots: Vec<Slot> = Slot::all().filter(|it| 1 < self.per_slot[it.index()]).collect();
        slots.arrange_by(|slot| std::cmp::Reverse(self.per_slot[slot.index()]));
        slots.into_iter().take(FULLEST_SLOTS).filter_map(|slot| self.crowded(slot)).collect()
    }

    fn crowded(&self, slot: Slot) -> Option<CrowdedSlot> {
        let mut by_tag: BTreeMap<&[u8], (usize, &[u8])> = BTreeMap::new();
        for (key, _) in self.keys.iter().filter(|(_, it)| Slot::of_checksum(*it) == slot) {
            by_tag.entry(hash_tag(key)).or_insert((0, key)).0 += 1;
        }
        let (with_tag, key) = by_tag.into_values().max_by_key(|(count, _)| *count)?;
        Some(CrowdedSlot { slot, key: key.to_vec(), with_tag })
    }
}

fn is_padding(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{feff}' | '\u{200b}')
}

/// A prompt with its command, or a line in which redis-cli reports something.
fn is_redis_cli_text(line: &str) -> bool {
    const STARTS: [&str; 4] = ["(empty ", "(error) ", "-> Redirected ", "redis> "];
    // A key can look like a prompt, as `user:12>name` and `$price` do.
    let may_have_prompt = line.contains(' ') || line.ends_with('>');
    let is_prompt = may_have_prompt
        && split_prompt(line, false).is_some_and(|(prompt, command)| {
            matches!(prompt, Prompt::Redis(_)) || command.contains("-cli ")
        });
    is_prompt || STARTS.iter().any(|start| line.starts_with(start))
}

/// The key in `1) "key"`, in `"key"`, or the line itself.
fn key_in(line: &str) -> Vec<u8> {
    let numbered = line.split_once(") ").filter(|(number, _)| number.parse::<u32>().is_ok());
    let quoted = numbered.map_or(line, |(_, rest)| rest);
    let words = quoted.starts_with('"').then(|| quote::split(quoted.as_bytes())).flatten();
    words
        .filter(|words| words.len() == 1)
        .and_then(|mut words| words.pop())
        .unwrap_or_else(|| line.into())
}

/// A thousand keys, some of which share hash tags.
pub(super) fn sample() -> String {
    let groups =
        [("product", 780), ("{shop1}:order", 150), ("{shop2}:order", 50), ("{user42}:item", 20)];
    groups
        .iter()
        .flat_map(|(prefix, count)| (1..=*count).map(move |n| format!("{prefix}:{n}\n")))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::KeyList;

    fn keys(text: &str) -> Vec<Vec<u8>> {
        KeyList::parse(text).keys.into_iter().map(|(key, _)| key).collect()
    }

    #[test]
    fn plain_lines_and_the_output_of_redis_cli_give_the_same_keys() {
        let expected = [&b"a b"[..], b"caf\xc3\xa9", b"{x}:1"];
        for text in [
            "a b\ncafé\n{x}:1",
            "\u{feff}a b \r\n\r\n café\r{x}:1\u{a0}\r\n",
            "127.0.0.1:7001> keys *\n 1) \"a b\"\n 2) \"caf\\xc3\\xa9\"\n10) \"{x}:1\"\n127.0.0.1:7001> ",
            "$ redis-cli --scan\n\"a b\"\n\"caf\\xc3\\xa9\"\n\"{x}:1\"\n",
        ] {
            assert_eq!(keys(text), expected, "{text}");
        }
    }

    #[test]
    fn a_line_that_only_resembles_such_output_is_a_key() {
        for line in ["1) first", "\"a\" \"b\"", "\"open", "user:1>2", "a->b"] {
            assert_eq!(keys(line), [line.as_bytes()]);
        }
    }
}
