//! Splits pasted text into words with line numbers. Prompts, timestamps and container names become words too, and the
//! parsers skip them.

use slotlab_common::primitives::{NodeId, Slot};
use std::borrow::Cow;

/// A word.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct PastedWord<'a> {
    /// Its line, from 1.
    pub(super) line: u32,
    pub(super) text: &'a str,
}

/// All words. A client that prints a reply as one quoted text writes its ends of lines as `\n`.
pub(super) fn of(text: &str) -> Vec<PastedWord<'_>> {
    let mut words = Vec::new();
    for (nth, line) in text.lines().enumerate() {
        for part in line.split("\\n") {
            let bare = part.split_whitespace().map(|word| {
                let word = word.strip_prefix("\\t").unwrap_or(word);
                word.trim_matches(['"', '\'', '`', '|'])
            });
            let full = bare.filter(|word| !word.is_empty());
            words.extend(full.map(|text| PastedWord { line: nth as u32 + 1, text }));
        }
    }
    words
}

/// The text without the colours of a terminal: `ESC [ 32;1 m`.
pub fn without_colours(text: &str) -> Cow<'_, str> {
    if !text.contains('\x1b') {
        return Cow::Borrowed(text);
    }
    let mut parts = text.split('\x1b');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let inside = |letter: char| letter.is_ascii_digit() || letter == ';';
        let rest = part.strip_prefix('[').map(|part| part.trim_start_matches(inside));
        plain
            .push_str(rest.and_then(|rest| rest.strip_prefix(char::is_alphabetic)).unwrap_or(part));
    }
    Cow::Owned(plain)
}

/// Parses a full node ID, in either case.
pub(super) fn id(text: &str) -> Option<NodeId> {
    (text.len() == 40).then(|| text.to_ascii_lowercase().parse().ok())?
}

/// Parses a slot or a range, such as `5` or `0-5460`.
pub(super) fn parse_slot_range(text: &str) -> Option<(Slot, Slot)> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let slot = |text: &str| Slot::new(text.parse().ok()?);
    Some((slot(first)?, slot(last)?))
}

/// Whether the text is `host:port`, optionally followed by `@` or `,` and further fields.
pub(super) fn is_address(text: &str) -> bool {
    let place = text.split([',', '@']).next().unwrap_or_default();
    place.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
}
