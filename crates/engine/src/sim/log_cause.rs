//! Finds the cause of a log entry among the earlier entries.
//!
//! A packet leads back to the entry that made its sender send it. A step that a timer triggered leads back to the
//! decision behind it: an election starts because it was scheduled, and it was scheduled because of `FAIL`.

use super::entry::{Entry, EntryKind, EntrySource};
use super::ids::EntryId;
use slotlab_common::model::ServerEvent;
use slotlab_common::primitives::NodeId;

/// Finds the earlier entry in `log` that explains the entry `effect`, if there is one.
///
/// For a step of failure detection or failover, this is the previous step: a promotion leads back
/// to the election that was won, for example. Otherwise it is [`Entry::caused_by`].
///
/// `log` must be ordered by ID. `source_of` maps a node ID to its container, as
/// `&|id| world.container_of_any_id(id).map(EntrySource::Container)` does.
pub fn find_cause<'a>(
    log: &'a [Entry],
    effect: &Entry,
    source_of: &dyn Fn(NodeId) -> Option<EntrySource>,
) -> Option<&'a Entry> {
    let earlier = &log[..log.partition_point(|entry| entry.id < effect.id)];
    deciding_entry(earlier, effect, source_of).or_else(|| find(earlier, effect.caused_by()?))
}

fn find(log: &[Entry], id: EntryId) -> Option<&Entry> {
    let at = log.binary_search_by_key(&id, |entry| entry.id).ok()?;
    log.get(at)
}

/// For a failure detection or failover event, finds the entry of the preceding step.
fn deciding_entry<'a>(
    earlier: &'a [Entry],
    effect: &Entry,
    source_of: &dyn Fn(NodeId) -> Option<EntrySource>,
) -> Option<&'a Entry> {
    let latest = |source: EntrySource, predicate: &dyn Fn(&ServerEvent) -> bool| {
        earlier
            .iter()
            .rev()
            .find(|entry| entry.source == source && entry.server_event().is_some_and(predicate))
    };
    match effect.server_event()? {
        ServerEvent::ElectionStarted { .. } => latest(effect.source, &|event| {
            matches!(
                event,
                ServerEvent::ElectionScheduled { .. } | ServerEvent::ManualRequested { .. }
            )
        }),
        ServerEvent::ElectionScheduled { .. } => latest(effect.source, &|event| {
            matches!(
                event,
                ServerEvent::Fail { .. }
                    | ServerEvent::FailReceived { .. }
                    | ServerEvent::ManualCaughtUp
            )
        }),
        ServerEvent::Fail { peer, .. } => {
            let peer = *peer;
            latest(
                effect.source,
                &|event| matches!(event, ServerEvent::FailureReported { peer: other, .. } if *other == peer),
            )
        }
        ServerEvent::FailureReported { peer, by } => {
            let peer = *peer;
            latest(
                source_of(*by)?,
                &|event| matches!(event, ServerEvent::Pfail { peer: other } if *other == peer),
            )
        }
        ServerEvent::Pfail { peer } => last_disruption(earlier, source_of(*peer)?),
        ServerEvent::Promoted { .. } => {
            latest(effect.source, &|event| matches!(event, ServerEvent::ElectionWon { .. }))
        }
        ServerEvent::ElectionWon { .. } => {
            latest(effect.source, &|event| matches!(event, ServerEvent::VoteReceived { .. }))
        }
        ServerEvent::StateFail { .. } => latest(effect.source, &|event| {
            matches!(
                event,
                ServerEvent::Fail { .. }
                    | ServerEvent::FailReceived { .. }
                    | ServerEvent::Pfail { .. }
            )
        }),
        _ => None,
    }
}

/// The latest lifecycle event of `source`, or the latest added network rule, whichever is more recent.
fn last_disruption(earlier: &[Entry], source: EntrySource) -> Option<&Entry> {
    use slotlab_common::model::action::Action;
    earlier.iter().rev().find(|entry| match &entry.kind {
        EntryKind::Container(_) => entry.source == source,
        EntryKind::Action(Action::Rule(_)) => true,
        _ => false,
    })
}
