//! A list of keys, read from plain lines or from the output of `KEYS` and `redis-cli --scan`.

use slotlab_client_tools::key_set::{KeySet, KeySetError, is_redis_cli_text, key_in, list_lines};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::slot::{checksum, hash_tag};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const MAX_KEYS: usize = 100_000;
/// The maximum number of keys written to the cluster, limited because each name is stored with the run.
pub(super) const MAX_WRITTEN: usize = 5_000;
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
    /// The number of lines ignored after the first [`MAX_KEYS`] keys.
    pub(super) beyond_limit: usize,
    /// The number of lines skipped as prompts or status lines of `redis-cli`.
    pub(super) not_keys: usize,
    /// The message ID of a warning that the text seems to be in another format.
    pub(super) format_warning: Option<&'static str>,
    /// The first [`MAX_WRITTEN`] keys, or why they cannot be written. `None` for an empty list.
    pub(super) to_write: Option<Result<KeySet, KeySetError>>,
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
        let mut lines = list_lines(text).map(|(.., line)| line).peekable();
        while let Some(line) = lines.next() {
            if is_redis_cli_text(line, lines.peek().copied()) {
                list.not_keys += 1;
            } else if list.keys.len() == MAX_KEYS {
                list.beyond_limit += 1;
            } else {
                let key = key_in(line);
                if seen.insert(key.clone()) { list.push(key) } else { list.duplicates += 1 }
            }
        }
        list.format_warning = super::list_format::format_warning(text);
        list.fullest = list.fullest_slots();
        let names = list.keys.iter().take(MAX_WRITTEN).map(|(key, _)| &key[..]);
        list.to_write = (0 < list.len()).then(|| KeySet::of_names(names));
        list
    }

    pub(super) fn len(&self) -> usize {
        self.keys.len()
    }

    pub(super) fn checksums(&self) -> impl Iterator<Item = u16> {
        self.keys.iter().map(|(_, checksum)| *checksum)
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
