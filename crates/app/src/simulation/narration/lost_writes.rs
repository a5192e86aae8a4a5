//! Finds the acknowledged writes that were lost recently, for the narration to report.

use crate::simulation::run::Run;
use crate::simulation::run::log_importance::Importance;
use crate::simulation::run::log_index::until;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::history::{ClientKind, Loss, Operation};
use slotlab_engine::sim::{Action, EntryKind};

/// The writes that were lost during the last incident, and those that a replaced master still has.
pub(crate) struct LostWrites<'a> {
    /// The lost writes, with the user's own first. There is at least one.
    pub(crate) writes: Vec<&'a Operation>,
    /// The loss of the run's last lost write.
    pub(crate) last: Loss,
    /// Whether all were lost because one node took over from another.
    pub(crate) is_takeover: bool,
    /// Whether the node that acknowledged the first write still has it.
    pub(crate) is_still_stored: bool,
    /// Whether another incident has begun since the last loss.
    pub(crate) is_earlier: bool,
}

impl LostWrites<'_> {
    pub(crate) fn recent(run: &Run) -> Option<LostWrites<'_>> {
        let world = run.world();
        let last = world.history().lost_writes().next_back()?.loss()?;
        let major = until(run.index().at_least(Importance::Major), run.log().len()).iter().rev();
        let actions = major
            .map(|index| &run.log()[*index])
            .filter(|entry| matches!(entry.kind, EntryKind::Action(_)));
        // Faults with no repair between them form one incident.
        let incident =
            actions.skip_while(|it| !is_fault(&it.kind)).take_while(|it| is_fault(&it.kind));
        let last_fault = incident.last();
        let is_held =
            |write: &Operation| write.node().is_some_and(|ix| world.node_has_write(ix, write));
        let is_recent = |write: &Operation| last_fault.map(|entry| entry.at) <= write.lost_at();
        let mut writes: Vec<&Operation> =
            world.history().lost_writes().filter(|it| is_recent(it) || is_held(it)).collect();
        writes.arrange_by(|write| (write.kind == ClientKind::Application, write.id));
        let has_one_cause = writes.iter().all(|write| {
            write.node() == Some(last.node)
                && write.loss().is_some_and(|it| (it.node, it.owner) == (last.node, last.owner))
        });
        let (is_takeover, is_held) =
            (has_one_cause && last.node != last.owner, is_held(writes.first()?));
        let is_earlier = last_fault.is_some_and(|it| last.at < it.at);
        Some(LostWrites { writes, last, is_takeover, is_still_stored: is_held, is_earlier })
    }
}

/// Whether a major entry of the log is an action other than a repair.
pub(crate) fn is_fault(kind: &EntryKind) -> bool {
    match kind {
        EntryKind::Action(
            Action::Heal | Action::RemoveRule(_) | Action::Start(_) | Action::Resume(_),
        ) => false,
        kind => matches!(kind, EntryKind::Action(_)),
    }
}
