//! A pinned key's values and states as short texts.

use super::copies::CopyState;
use crate::numbers::with_separators;
use crate::simulation::requests::text as cli;
use slotlab_common::i18n::{Lang, text};
use slotlab_engine::node::keyspace::Value;
use slotlab_engine::sim::history::Operation;
use slotlab_ui_protocol::view::pins::Tone;

/// A longer string is summarized by its beginning and its size.
const MAX_CHARS: usize = 24;
const SUMMARY_CHARS: usize = 8;

/// The id of a state's text, and its tone.
pub(super) fn state(state: CopyState) -> (Option<&'static str>, Tone) {
    match state {
        CopyState::Current => (None, Tone::Normal),
        CopyState::Unknown => (Some("pin-unknown"), Tone::Normal),
        CopyState::Moved => (Some("pin-moved"), Tone::Normal),
        CopyState::Stale => (Some("pin-stale"), Tone::Warning),
        CopyState::Missing => (Some("pin-missing"), Tone::Warning),
        CopyState::NotOwner => (Some("pin-not-owner"), Tone::Warning),
        CopyState::Lost => (Some("pin-lost"), Tone::Lost),
    }
}

pub(super) fn summary(lang: Lang, value: &Value) -> String {
    if let Value::Text(it) = value {
        return string(lang, &it.bytes);
    }
    let args = [
        ("type", value.type_name().into()),
        ("number", with_separators(value.element_count()).into()),
    ];
    text(lang, "pin-collection", &args)
}

fn string(lang: Lang, bytes: &[u8]) -> String {
    let size = with_separators(bytes.len());
    let is_binary = |it: char| it.is_control() && !it.is_whitespace();
    match str::from_utf8(bytes).ok().filter(|it| !it.chars().take(MAX_CHARS).any(is_binary)) {
        None => text(lang, "pin-binary", &[("number", size.into())]),
        Some(long) if long.chars().nth(MAX_CHARS).is_some() => {
            let start: String = long.chars().take(SUMMARY_CHARS).collect();
            format!("{}… {size} B", cli::escaped(start.as_bytes()))
        }
        // Without quotes these would read as a missing or an unknown value.
        Some("(nil)" | "?") => cli::quoted(bytes),
        Some(_) => cli::argument(bytes),
    }
}

/// The value of a `SET`, or the name of another command.
pub(super) fn written(lang: Lang, write: &Operation) -> String {
    match &write.command[..] {
        [name, _, value, ..] if name.eq_ignore_ascii_case(b"set") => string(lang, value),
        _ => cli::command_name(&write.command),
    }
}
