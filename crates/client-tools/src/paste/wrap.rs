//! Joins the lines that a terminal has wrapped, also in the middle of a word.
//!
//! The text does not say how wide the terminal was. So this module proposes widths, and the caller keeps the one at
//! which the text reads best.

use super::{nodes, words};
use slotlab_common::primitives::order::Arrange;
use std::collections::BTreeMap;

const MIN_WIDTH: usize = 20;

/// The length of the longest line, and the two lengths that hold most of the text.
pub(super) fn likely_widths(text: &str) -> Vec<usize> {
    let mut totals: BTreeMap<usize, usize> = BTreeMap::new();
    for len in text.lines().map(|line| line.chars().count()).filter(|len| MIN_WIDTH <= *len) {
        *totals.entry(len).or_default() += len;
    }
    let longest = totals.pop_last();
    let mut others: Vec<(usize, usize)> = totals.into_iter().collect();
    others.arrange_by(|(_, total)| *total);
    longest.iter().chain(others.iter().rev().take(2)).map(|(len, _)| *len).collect()
}

/// The text as it was before it was wrapped at `width`. Empty lines after a joined one keep the line numbers.
pub(super) fn unwrap(text: &str, width: usize) -> String {
    let mut out = String::new();
    let mut lines = text.lines().peekable();
    while let Some(mut last) = lines.next() {
        let (start, mut count) = (out.len(), 1);
        out += last;
        while last.chars().count() == width
            && let Some(next) = lines.next_if(|next| continues(&out[start..], next))
        {
            out += next;
            (last, count) = (next, count + 1);
        }
        out += &"\n".repeat(count);
    }
    out
}

/// Whether the last word of a full line goes on in the next line. Between two words a line break does no harm.
fn continues(line: &str, next: &str) -> bool {
    // Enough for the last few words, however long the line has grown.
    const TAIL_BYTES: usize = 400;
    let tail = (line.len().saturating_sub(TAIL_BYTES)..).find_map(|start| line.get(start..));
    let mut words_before = tail.unwrap_or_default().rsplit(char::is_whitespace);
    let mut words_after = next.split(char::is_whitespace);
    let (last, first) =
        (words_before.next().unwrap_or_default(), words_after.next().unwrap_or_default());
    if last.is_empty() || first.is_empty() || is_field_boundary(last, first) {
        return false;
    }
    // Slots are the last field, so the line may have ended at this width by chance.
    let other = words_before.take(3).find(|word| !looks_like_slots(word));
    if !looks_like_slots(last) || !other.is_none_or(nodes::is_link_state) {
        return true;
    }
    let joined = [last, first].concat();
    let are_two =
        words::parse_slot_range(last).is_some() && words::parse_slot_range(first).is_some();
    let fits =
        if are_two { nodes::slot_range(&joined).is_some() } else { looks_like_slots(&joined) };
    fits && words_after.all(looks_like_slots)
}

/// Whether these are two whole fields. The space between them is often lost at the end of a line.
fn is_field_boundary(last: &str, first: &str) -> bool {
    const TIME_DIGITS: usize = 13;
    let is_number = |word: &str| word.len() <= TIME_DIGITS && word.parse::<u64>().is_ok();
    let ends_in_digit = last.ends_with(|c: char| c.is_ascii_digit());
    words::id(last).is_some()
        || words::id(first).is_some() && !last.ends_with(['=', '-', '"'])
        || ["-", "nodes", "NODES"].contains(&last)
        || ["M:", "S:", "[OK]", "[WARNING]", ">>>"].contains(&first)
        || last.ends_with(']') && !first.starts_with([',', ']', '}'])
        || nodes::is_link_state(last)
        || is_number(last) && nodes::is_link_state(first)
        || is_number(last) && is_number(first) && (last == "0" || last.len() == TIME_DIGITS)
        || words::is_address(last) && ends_in_digit && nodes::flags(first).is_some()
        || nodes::flags(last).is_some() && first == "-"
}

/// A slot range or an open slot, or the start of one.
fn looks_like_slots(word: &str) -> bool {
    let is_slot = |part: &str| part.len() <= 5 && part.bytes().all(|byte| byte.is_ascii_digit());
    word.starts_with('[') || !word.starts_with('-') && word.splitn(2, '-').all(is_slot)
}
