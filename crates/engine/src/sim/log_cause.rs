//! Finds the cause of a log entry among the earlier entries.
//!
//! A packet leads back to the entry that made its sender send it. A step that a timer triggered leads back to the
//! decision behind it: an election starts because it was scheduled, and it was scheduled because of `FAIL`.

use super::entry::{Entry, EntryKind, Who};
use super::ids::EntryId;
use slotlab_common::model::Fact;
use slotlab_common::primitives::NodeId;

/// Finds the earlier entry in `log` that explains the entry `of`, if there is one.
///
/// For a step of failure detection or failover, this is the previous step: a promotion leads back
/// to the election that was won, for example. Otherwise it is [`Entry::because`].
///
/// `log` must be ordered by ID. `who_is` maps a node ID to its container, as
/// `&|id| world.had_id(id).map(Who::Container)` does.
pub fn why<'a>(
    log: &'a [Entry],
    of: &Entry,
    who_is: &dyn Fn(NodeId) -> Option<Who>,
) -> Option<&'a Entry> {
    let before = &log[..log.partition_point(|entry| entry.id < of.id)];
    decided(before, of, who_is).or_else(|| find(before, of.because()?))
}

fn find(log: &[Entry], id: EntryId) -> Option<&Entry> {
    let at = log.binary_search_by_key(&id, |entry| entry.id).ok()?;
    log.get(at)
}

/// For a failure detection or failover fact, finds the entry of the preceding step.
fn decided<'a>(
    before: &'a [Entry],
    of: &Entry,
    who_is: &dyn Fn(NodeId) -> Option<Who>,
) -> Option<&'a Entry> {
    let latest = |who: Who, pick: &dyn Fn(&Fact) -> bool| {
        before.iter().rev().find(|entry| entry.source == who && entry.fact().is_some_and(pick))
    };
    match of.fact()? {
        Fact::ElectionStarted { .. } => latest(of.source, &|fact| {
            matches!(fact, Fact::ElectionScheduled { .. } | Fact::ManualRequested { .. })
        }),
        Fact::ElectionScheduled { .. } => latest(of.source, &|fact| {
            matches!(fact, Fact::Fail { .. } | Fact::FailHeard { .. } | Fact::ManualCaughtUp)
        }),
        Fact::Fail { peer, .. } => {
            let peer = *peer;
            latest(
                of.source,
                &|fact| matches!(fact, Fact::FailureReported { peer: other, .. } if *other == peer),
            )
        }
        Fact::FailureReported { peer, by } => {
            let peer = *peer;
            latest(
                who_is(*by)?,
                &|fact| matches!(fact, Fact::Pfail { peer: other } if *other == peer),
            )
        }
        Fact::Pfail { peer } => gone(before, who_is(*peer)?),
        Fact::Promoted { .. } => {
            latest(of.source, &|fact| matches!(fact, Fact::ElectionWon { .. }))
        }
        Fact::ElectionWon { .. } => {
            latest(of.source, &|fact| matches!(fact, Fact::VoteReceived { .. }))
        }
        Fact::StateFail { .. } => latest(of.source, &|fact| {
            matches!(fact, Fact::Fail { .. } | Fact::FailHeard { .. } | Fact::Pfail { .. })
        }),
        _ => None,
    }
}

/// The latest lifecycle event of `whom`, or the latest added network rule, whichever is more recent.
fn gone(before: &[Entry], whom: Who) -> Option<&Entry> {
    use slotlab_common::model::action::Action;
    before.iter().rev().find(|entry| match &entry.kind {
        EntryKind::Life(_) => entry.source == whom,
        EntryKind::Action(Action::Rule(_)) => true,
        _ => false,
    })
}
