//! Finds the cause of a log entry among the earlier entries.
//!
//! A packet leads back to the entry that made its sender send it. A step that a timer triggered leads back to the
//! decision behind it: an election starts because it was scheduled, and it was scheduled because of `FAIL`.

use super::entry::{Entry, EntryKind, EntrySource};
use super::ids::EntryId;
use slotlab_common::model::ServerEvent;
use slotlab_common::primitives::NodeId;

/// Finds the earlier entry in `log` that explains the entry `of`, if there is one.
///
/// For a step of failure detection or failover, this is the previous step: a promotion leads back
/// to the election that was won, for example. Otherwise it is [`Entry::caused_by`].
///
/// `log` must be ordered by ID. `who_is` maps a node ID to its container, as
/// `&|id| world.container_of_any_id(id).map(EntrySource::Container)` does.
pub fn find_cause<'a>(
    log: &'a [Entry],
    of: &Entry,
    who_is: &dyn Fn(NodeId) -> Option<EntrySource>,
) -> Option<&'a Entry> {
    let before = &log[..log.partition_point(|entry| entry.id < of.id)];
    deciding_entry(before, of, who_is).or_else(|| find(before, of.caused_by()?))
}

fn find(log: &[Entry], id: EntryId) -> Option<&Entry> {
    let at = log.binary_search_by_key(&id, |entry| entry.id).ok()?;
    log.get(at)
}

/// For a failure detection or failover fact, finds the entry of the preceding step.
fn deciding_entry<'a>(
    before: &'a [Entry],
    of: &Entry,
    who_is: &dyn Fn(NodeId) -> Option<EntrySource>,
) -> Option<&'a Entry> {
    let latest = |who: EntrySource, pick: &dyn Fn(&ServerEvent) -> bool| {
        before
            .iter()
            .rev()
            .find(|entry| entry.source == who && entry.server_event().is_some_and(pick))
    };
    match of.server_event()? {
        ServerEvent::ElectionStarted { .. } => latest(of.source, &|fact| {
            matches!(
                fact,
                ServerEvent::ElectionScheduled { .. } | ServerEvent::ManualRequested { .. }
            )
        }),
        ServerEvent::ElectionScheduled { .. } => latest(of.source, &|fact| {
            matches!(
                fact,
                ServerEvent::Fail { .. }
                    | ServerEvent::FailReceived { .. }
                    | ServerEvent::ManualCaughtUp
            )
        }),
        ServerEvent::Fail { peer, .. } => {
            let peer = *peer;
            latest(
                of.source,
                &|fact| matches!(fact, ServerEvent::FailureReported { peer: other, .. } if *other == peer),
            )
        }
        ServerEvent::FailureReported { peer, by } => {
            let peer = *peer;
            latest(
                who_is(*by)?,
                &|fact| matches!(fact, ServerEvent::Pfail { peer: other } if *other == peer),
            )
        }
        ServerEvent::Pfail { peer } => last_disruption(before, who_is(*peer)?),
        ServerEvent::Promoted { .. } => {
            latest(of.source, &|fact| matches!(fact, ServerEvent::ElectionWon { .. }))
        }
        ServerEvent::ElectionWon { .. } => {
            latest(of.source, &|fact| matches!(fact, ServerEvent::VoteReceived { .. }))
        }
        ServerEvent::StateFail { .. } => latest(of.source, &|fact| {
            matches!(
                fact,
                ServerEvent::Fail { .. }
                    | ServerEvent::FailReceived { .. }
                    | ServerEvent::Pfail { .. }
            )
        }),
        _ => None,
    }
}

/// The latest lifecycle event of `whom`, or the latest added network rule, whichever is more recent.
fn last_disruption(before: &[Entry], whom: EntrySource) -> Option<&Entry> {
    use slotlab_common::model::action::Action;
    before.iter().rev().find(|entry| match &entry.kind {
        EntryKind::Container(_) => entry.source == whom,
        EntryKind::Action(Action::Rule(_)) => true,
        _ => false,
    })
}
