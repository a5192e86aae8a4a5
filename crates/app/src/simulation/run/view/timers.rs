//! The timers that make an outage last: a master's wait for a reply to its ping, and a replica's election delay.

use super::server_state::{Member, Members};
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::EntryKind;

/// A ping counts as unanswered after this long. Most are answered within a millisecond.
const MIN_SILENCE: Millis = Millis(200);
/// A node acts on a timer at its next cron run, which comes ten times a second.
const CRON_INTERVAL: Millis = Millis(100);
/// The number of a replica's latest log entries that are searched for its election.
const RECENT_ENTRIES: usize = 64;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Timer {
    pub(crate) kind: TimerKind,
    /// It is at most `total`.
    pub(crate) elapsed: Millis,
    pub(crate) total: Millis,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TimerKind {
    /// The master waits for the member with this index, and flags it as PFAIL at the end.
    Ping(usize),
    /// The replica asks for votes at the end.
    Election { rank: u32 },
}

/// The timer of a member. A master's is that of its oldest unanswered ping to one of `peers`, until that peer is FAIL.
pub(crate) fn of(run: &Run, members: &Members, node: usize, peers: &[usize]) -> Option<Timer> {
    let member = members.0.get(node).filter(|it| it.is_responsive())?;
    if run.world().node(member.ix)?.cluster().me().owns_slots() {
        ping(run, members, member, peers)
    } else {
        election(run, member)
    }
}

fn ping(run: &Run, members: &Members, member: &Member, peers: &[usize]) -> Option<Timer> {
    let (world, node) = (run.world(), run.world().node(member.ix)?);
    let clock = Time(world.now().0.saturating_add_signed(world.clock_offset(member.ix)));
    let silence = |index: &usize| {
        let peer = node.cluster().peer(node.cluster().find(&members.0[*index].id?)?);
        // Any data from the peer counts as a reply, as in Redis.
        let since = peer.ping_sent().ms().max(peer.data_received().ms());
        let is_awaited = peer.is_ping_pending() && !peer.flags().has(Flags::FAIL);
        is_awaited.then(|| (Millis(clock.unix_ms().saturating_sub(since)), *index))
    };
    let (elapsed, peer) = peers.iter().filter_map(silence).max()?;
    let total = node.config().cluster_node_timeout;
    (MIN_SILENCE <= elapsed).then(|| Timer {
        kind: TimerKind::Ping(peer),
        elapsed: elapsed.min(total),
        total,
    })
}

fn election(run: &Run, member: &Member) -> Option<Timer> {
    let (log, now) = (run.log(), run.world().now());
    let (mut later_rank, mut later_delay) = (None, 0);
    for &index in until(run.index().of(member.ix), log.len()).iter().rev().take(RECENT_ENTRIES) {
        match &log[index].kind {
            EntryKind::Server(ServerEvent::RankUpdated { rank, added }) => {
                (later_rank, later_delay) = (later_rank.or(Some(*rank)), later_delay + added);
            }
            EntryKind::Server(ServerEvent::ElectionScheduled { delay, rank, .. }) => {
                let (elapsed, total) = (now.since(log[index].at), Millis(delay + later_delay));
                let kind = TimerKind::Election { rank: later_rank.unwrap_or(*rank) };
                let is_pending =
                    elapsed.0 <= total.0 + CRON_INTERVAL.0 && has_failed_master(run, member);
                return is_pending.then(|| Timer { kind, elapsed: elapsed.min(total), total });
            }
            EntryKind::Server(
                ServerEvent::ElectionStarted { .. } | ServerEvent::Promoted { .. },
            )
            | EntryKind::Container(_) => {
                break;
            }
            _ => {}
        }
    }
    None
}

/// It has none once another replica has won, or the master is back.
fn has_failed_master(run: &Run, member: &Member) -> bool {
    let cluster = run.world().node(member.ix).map(|it| it.cluster());
    cluster.is_some_and(|it| it.me().master().is_some_and(|master| it.peer(master).has_failed()))
}
