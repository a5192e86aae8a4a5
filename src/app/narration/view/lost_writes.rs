//! The note that names lost writes.

use crate::app::run::Run;
use crate::app::run::log_importance::Weight;
use crate::app::run::log_index::until;
use crate::protocol::view::rich::{self, Rich};
use crate::say::Lang;
use crate::sim::history::{ClientKind, Operation};
use crate::sim::{Action, What};
use crate::words::order::Arrange;

/// The number of writes that are named.
const MAX_NAMED: usize = 6;
/// A longer command is cut, in characters.
const MAX_CHARS: usize = 40;

/// The writes that were lost since the last fault, and those that a replaced master still has. In a copy that
/// is watched none is the user's, so one example is enough.
pub(super) fn note(lang: Lang, run: &Run, is_copy: bool) -> Option<Rich> {
    let max_named = if is_copy { 1 } else { MAX_NAMED };
    let world = run.world();
    let loss = world.history().lost_writes().next_back()?.loss()?;
    let major = until(run.index().at_least(Weight::Major), run.log().len()).iter().rev();
    let last_fault = major.map(|index| &run.log()[*index]).find(|entry| is_fault(&entry.what));
    let is_held =
        |write: &Operation| write.node().is_some_and(|ix| world.node_has_write(ix, write));
    let is_recent = |write: &Operation| last_fault.map(|entry| entry.at) <= write.lost_at();
    let mut writes: Vec<&Operation> =
        world.history().lost_writes().filter(|it| is_recent(it) || is_held(it)).collect();
    // The learner's own come first.
    writes.arrange_by(|write| (write.kind == ClientKind::Application, write.id));
    let has_one_cause = writes.iter().all(|write| {
        write.node() == Some(loss.node)
            && write.loss().is_some_and(|it| (it.node, it.owner) == (loss.node, loss.owner))
    });
    let is_takeover = has_one_cause && loss.node != loss.owner && is_held(writes.first()?);
    let mut names: Vec<String> = writes.iter().take(max_named).map(|it| command(it)).collect();
    names.extend((max_named < writes.len()).then(|| "…".to_owned()));
    let args = [
        ("writes", names.join(", ").into()),
        ("count", writes.len().into()),
        ("old", run.name_of(loss.node).into()),
        ("new", run.name_of(loss.owner).into()),
    ];
    let id = if is_takeover { "hint-lost-in-takeover" } else { "hint-was-lost" };
    (!writes.is_empty()).then(|| rich::text(lang, id, &args))
}

fn is_fault(what: &What) -> bool {
    match what {
        What::Action(Action::Heal | Action::Lift(_) | Action::Start(_) | Action::Resume(_)) => {
            false
        }
        what => matches!(what, What::Action(_)),
    }
}

fn command(write: &Operation) -> String {
    let words = write.command.iter().map(|word| match String::from_utf8_lossy(word) {
        word if word.is_empty() || word.contains([' ', '"', '\n']) => format!("{word:?}"),
        word => word.into_owned(),
    });
    let words: Vec<String> = words.collect();
    words.join(" ").chars().take(MAX_CHARS).collect()
}
