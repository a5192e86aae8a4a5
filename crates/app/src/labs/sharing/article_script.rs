//! Parses and limits the options with which an article prepares an embedded lab: a script and a starting time.
//!
//! They are applied once, as soon as the run exists. Errors are shown on the page, where the author sees them.

use slotlab_common::i18n::{Lang, text};
use slotlab_common::primitives::{Millis, duration};
use slotlab_ui_protocol::messages::lessons::LessonLine;

/// Limits on what a URL can request: script lines here, and virtual microseconds in `MAX_DURATION_US`.
const MAX_LINES: usize = 100;
const MAX_DURATION_US: u64 = 600_000_000;
/// The time allowed for the reply to a typed line, in virtual microseconds.
pub(crate) const REPLY_TIMEOUT_US: u64 = 20_000;

/// How long before a failure its replay begins, in virtual microseconds.
pub(crate) const REPLAY_LEAD_IN_US: u64 = 2_000_000;
/// The value of the `at` option that asks for a replay instead of a time.
pub(crate) const REPLAY: &str = "replay";

/// Parses a script into lines, or returns a message if it is too long.
pub(crate) fn lines(script: &str, lang: Lang) -> Result<Vec<LessonLine>, String> {
    let lines = script
        .split('\n')
        .flat_map(|it| split_unquoted(it, ';'))
        .map(str::trim)
        .filter(|line| !line.is_empty());
    let lines: Vec<LessonLine> = lines.map(crate::formats::parse_article_line).collect();
    let waits = lines.iter().map(|line| if let LessonLine::Wait(span) = line { *span } else { 0 });
    if MAX_LINES < lines.len() || MAX_DURATION_US < waits.fold(0, u64::saturating_add) {
        let args = [("lines", MAX_LINES.into()), ("seconds", (MAX_DURATION_US / 1_000_000).into())];
        return Err(text(lang, "cue-too-long", &args));
    }
    Ok(lines)
}

/// Splits a text at an ASCII `separator`, except inside a quoted argument.
pub(super) fn split_unquoted(line: &str, separator: char) -> Vec<&str> {
    let (mut pieces, mut start, mut quoted_until) = (Vec::new(), 0, 0);
    for (at, letter) in line.char_indices() {
        if at < quoted_until {
            continue;
        }
        if letter == separator {
            pieces.push(&line[start..at]);
            start = at + 1;
        } else if line[..at].ends_with(' ') {
            quoted_until = at + quoted_length(&line[at..]).unwrap_or(0);
        }
    }
    pieces.push(&line[start..]);
    pieces
}

/// The length of the quoted argument with which `text` begins.
fn quoted_length(text: &str) -> Option<usize> {
    let quote = text.chars().next().filter(|it| matches!(it, '"' | '\''))?;
    let mut is_escaped = false;
    let closes = |(_, letter): &(usize, char)| {
        let was_escaped = std::mem::replace(&mut is_escaped, false);
        is_escaped = !was_escaped && *letter == '\\';
        !was_escaped && *letter == quote
    };
    let end = text.char_indices().skip(1).find(closes)?.0 + 1;
    text[end..]
        .chars()
        .next()
        .is_none_or(|it| matches!(it, ';' | '|' | ' ' | '\r' | '\n'))
        .then_some(end)
}

/// Parses a time, by default in seconds, into microseconds, or returns an error message.
pub(crate) fn parse_time(at: &str, lang: Lang) -> Result<u64, String> {
    let micros = duration::parse_micros(at, Some(Millis::from_s(1)));
    let Some(micros) = micros.filter(|it| *it <= MAX_DURATION_US) else {
        let args = [("at", at.into()), ("seconds", (MAX_DURATION_US / 1_000_000).into())];
        return Err(text(lang, "cue-moment", &args));
    };
    Ok(micros)
}
