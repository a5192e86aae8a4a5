//! Notes about a pasted text, such as lines that could not be read. Each is a message ID with arguments.

use super::words;
use crate::shell::prompt::is_typed_in_listing;
use slotlab_common::i18n::{Arg, Lang, text};

/// A diagnostic about a pasted text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PasteNote {
    /// The line that it is about, from 1; 0 for the whole text.
    pub line: u32,
    /// The ID of its message in the locale files.
    pub id: &'static str,
    /// The arguments of its message.
    pub args: Vec<(&'static str, String)>,
}

impl PasteNote {
    pub(super) fn new<const N: usize>(
        line: u32,
        id: &'static str,
        args: [(&'static str, String); N],
    ) -> PasteNote {
        PasteNote { line, id, args: args.into() }
    }
    /// Formats its message in this language.
    pub fn message(&self, lang: Lang) -> String {
        let mut args: Vec<(&str, Arg)> = vec![("line", u64::from(self.line).into())];
        args.extend(self.args.iter().map(|(name, value)| {
            // Pass numbers as counts, so that the message can choose singular or plural.
            let arg = value.parse::<u64>().map_or_else(|_| Arg::from(value.as_str()), Arg::Count);
            (*name, arg)
        }));
        text(lang, self.id, &args)
    }
}

/// Joins up to six names with commas, followed by the number of those left out.
pub fn list(names: impl IntoIterator<Item = String>) -> String {
    const SHOWN: usize = 6;
    let mut names = names.into_iter();
    let shown: Vec<String> = names.by_ref().take(SHOWN).collect();
    match names.count() {
        0 => shown.join(", "),
        more => format!("{}, … (+{more})", shown.join(", ")),
    }
}

/// User text of about `max_bytes` at most, without the characters that JSON or YAML would have to escape.
pub(super) fn shortened(text: &str, max_bytes: usize) -> String {
    let kept = text.char_indices().take_while(|(at, _)| *at < max_bytes);
    let plain = kept.map(|(_, c)| if c.is_control() || "\"\\".contains(c) { '?' } else { c });
    plain.chain((max_bytes < text.len()).then_some('…')).collect()
}

/// The note about lines that were not read, and its argument for those that seem to be about a node.
pub(super) const SKIPPED: &str = "paste-skipped";
pub(super) const ENTRY_LINES: &str = "entries";
/// The note about entries that were read only in part.
pub(super) const BROKEN: &str = "paste-line-broken";

/// A note that names these lines, which are in ascending order: `2, 5-7`.
pub(super) fn about_lines(
    id: &'static str,
    lines: impl IntoIterator<Item = u32>,
) -> Option<PasteNote> {
    const MAX_RANGES: usize = 200;
    let (mut ranges, mut count) = (Vec::<(u32, u32)>::new(), 0);
    for line in lines {
        count += 1;
        match ranges.last_mut() {
            Some((_, last)) if *last + 1 == line => *last = line,
            _ => ranges.push((line, line)),
        }
    }
    let name = |&(first, last): &(u32, u32)| {
        if first == last { first.to_string() } else { format!("{first}-{last}") }
    };
    let mut names: Vec<String> = ranges.iter().take(MAX_RANGES).map(name).collect();
    names.extend((MAX_RANGES < ranges.len()).then(|| "…".to_owned()));
    let args = [("count", count.to_string()), ("lines", names.join(", "))];
    Some(PasteNote::new(ranges.first()?.0, id, args))
}

/// Names the lines that were not read, except blank lines and prompts.
pub(super) fn skipped(text: &str, is_read: impl Fn(u32, &str) -> bool) -> Option<PasteNote> {
    let is_blank = |line: &str| line.chars().all(|c| c.is_whitespace() || "`\"".contains(c));
    // A node's entry that follows a prompt in the same line must be reported.
    let is_typed = |line: &str| is_typed_in_listing(line) && !line.contains("connected");
    let lines = (1..).zip(text.lines());
    let others =
        lines.filter(|(at, line)| !is_read(*at, line) && !is_blank(line) && !is_typed(line));
    let mut note = about_lines(SKIPPED, others.clone().map(|(at, _)| at))?;
    let entries = list(others.filter(|(_, line)| is_entry(line)).map(|(at, _)| at.to_string()));
    note.args.extend((!entries.is_empty()).then_some((ENTRY_LINES, entries)));
    Some(note)
}

/// Whether a line looks like a part of a node's entry, or stands for entries that were left out.
fn is_entry(line: &str) -> bool {
    const MIN_ID_DIGITS: usize = 16;
    let fields: Vec<&str> = line.split_whitespace().collect();
    let is_link_state =
        |two: &[&str]| two[0].parse::<u64>().is_ok() && two[1].ends_with("connected");
    let has_bus_port = |word: &&str| word.contains('@') && words::is_address(word);
    let starts_entry = match fields[..] {
        ["M:" | "S:", _, address, ..] => !words::is_address(address),
        ["M:" | "S:", ..] | ["..." | "…" | "[...]" | "(...)"] => true,
        [id, ..] => MIN_ID_DIGITS <= id.len() && id.bytes().all(|byte| byte.is_ascii_hexdigit()),
        [] => false,
    };
    starts_entry
        || fields.windows(2).any(is_link_state)
        || fields.iter().any(has_bus_port)
        || ["->-", "-<-", " has slots in "].iter().any(|open_slot| line.contains(open_slot))
}
