//! Exports the event log as JSON and CSV, with the time, source, kind and text of each entry.

use crate::script::{sentence, source_name};
use crate::sim::{Entry, EntryKind, World};
use serde::Serialize;

#[derive(Serialize)]
struct Row {
    /// Microseconds since the start of the run.
    at_us: u64,
    /// The Unix time in milliseconds.
    unix_ms: u64,
    #[serde(rename = "who")]
    source: String,
    kind: &'static str,
    #[serde(rename = "says")]
    description: String,
}

fn rows<'a>(world: &'a World, entries: &'a [Entry]) -> impl Iterator<Item = Row> + 'a {
    entries.iter().map(|entry| Row {
        at_us: entry.at.micros_since(world.spec().start),
        unix_ms: entry.at.unix_ms(),
        source: source_name(world, entry.source),
        kind: match &entry.kind {
            EntryKind::Server(_) | EntryKind::KeysAdded { .. } => "fact",
            EntryKind::Logged(_) => "log",
            EntryKind::Action(_) => "action",
            EntryKind::Container(_) => "container",
            EntryKind::Output(_) => "output",
            EntryKind::Reply(_) | EntryKind::NoReply(_) => "reply",
            EntryKind::Ended(_) => "ended",
            EntryKind::Load(_) => "load",
            EntryKind::Write(_) => "write",
        },
        description: sentence(world, entry),
    })
}

/// The log as a JSON array with one object per line.
pub(super) fn json(world: &World, entries: &[Entry]) -> String {
    let rows = rows(world, entries).filter_map(|row| serde_json::to_string(&row).ok());
    format!("[\n{}\n]\n", rows.collect::<Vec<_>>().join(",\n"))
}

/// The log as CSV according to RFC 4180, for spreadsheets.
pub(super) fn csv(world: &World, entries: &[Entry]) -> String {
    let mut text = String::from("at_us,unix_ms,who,kind,says\r\n");
    for Row { at_us, unix_ms, source, kind, description } in rows(world, entries) {
        text += &format!("{at_us},{unix_ms},{},{kind},{}\r\n", cell(&source), cell(&description));
    }
    text
}

/// Quotes a CSV cell. Text that begins like a formula gets a leading `'`, because it may be untrusted and a spreadsheet
/// would run it.
pub fn cell(text: &str) -> String {
    let guard = if text.starts_with(['=', '+', '-', '@', '\t']) { "'" } else { "" };
    format!("\"{guard}{}\"", text.replace('"', "\"\""))
}
