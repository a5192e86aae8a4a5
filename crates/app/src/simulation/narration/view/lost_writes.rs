//! Builds the note that lists recently lost writes.

use crate::simulation::narration::lost_writes::LostWrites;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang};
use slotlab_engine::sim::history::Operation;
use slotlab_ui_protocol::view::rich::{self, Rich};

/// The number of writes that are named.
const MAX_NAMED: usize = 6;
/// The maximum length of a listed command, in characters.
const MAX_CHARS: usize = 40;

/// Builds the note. In a copy of the run (`is_copy`) no write is the user's, so only one example is listed.
pub(crate) fn note(lang: Lang, run: &Run, is_copy: bool) -> Option<Rich> {
    let lost = LostWrites::recent(run)?;
    let id = if lost.is_takeover && lost.is_still_stored {
        "hint-lost-in-takeover"
    } else {
        "hint-was-lost"
    };
    Some(rich::text(lang, id, &args(run, &lost, if is_copy { 1 } else { MAX_NAMED })))
}

/// The arguments of a sentence about these writes.
pub(crate) fn args(run: &Run, lost: &LostWrites<'_>, max_named: usize) -> [(&'static str, Arg); 4] {
    let mut names: Vec<String> = lost.writes.iter().take(max_named).map(|it| command(it)).collect();
    names.extend((max_named < lost.writes.len()).then(|| "…".to_owned()));
    [
        ("writes", names.join(", ").into()),
        ("count", lost.writes.len().into()),
        ("old", run.name_of(lost.last.node).into()),
        ("new", run.name_of(lost.last.owner).into()),
    ]
}

pub(crate) fn command(write: &Operation) -> String {
    let words = write.command.iter().map(|word| match String::from_utf8_lossy(word) {
        word if word.is_empty() || word.contains([' ', '"', '\n']) => format!("{word:?}"),
        word => word.into_owned(),
    });
    let words: Vec<String> = words.collect();
    words.join(" ").chars().take(MAX_CHARS).collect()
}
