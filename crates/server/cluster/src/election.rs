//! Election: how a replica replaces its failed master.
//!
//! 1. It waits, and the less data it has, the longer (`election_delay_ms`).
//! 2. It increments the current epoch and asks every master for a vote (`vote.rs`).
//! 3. With votes from a majority of the masters, it takes over the slots (`promotion.rs`).
//! 4. Otherwise the election expires, and it starts again from 1.
//!
//! Invariants: each attempt asks once, in a new epoch; only masters with slots count as voters.
//! In Redis: `clusterHandleSlaveFailover`. Spec: failover 1, 2.
//! Absent: Valkey's additions (`valkey`), and log text (`log`).

mod log;
mod valkey;

use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use slotlab_common::model::message::Header;
use slotlab_common::model::server_event::NoFailoverReason;
use slotlab_common::model::{Epoch, ServerEvent};
use slotlab_common::primitives::Millis;
use slotlab_context::io::Outbox;

/// The unit of the election delay.
const DELAY_UNIT_MS: u64 = 500;
/// More than any jitter, so that chance never reverses the order of two ranks.
const UNITS_PER_RANK: u64 = 2;

/// How long a replica waits before it asks for votes. In Redis: 500 ms + 0..500 ms + rank × 1000 ms.
///
/// - One `unit` lets FAIL arrive first: a master that has not heard of the failure denies its vote.
/// - `jitter`, a random part of a unit, keeps replicas from asking together and splitting the votes.
/// - `rank` counts the master's replicas that have more data, so the one that loses least asks first.
fn election_delay_ms(unit: u64, jitter: u64, rank: u32) -> u64 {
    unit + jitter + u64::from(rank) * UNITS_PER_RANK * unit
}

/// The latest attempt.
///
/// Not an enum of phases, because Redis keeps these numbers after the election. A winner that soon becomes a
/// replica again can therefore win once more with the old votes, as in real clusters.
#[derive(Clone, Debug, Default)]
pub(super) struct Election {
    /// When the delay ends, or ended.
    start: Stamp,
    has_requested_votes: bool,
    votes: u32,
    /// The rank that the delay accounts for.
    rank: u32,
    /// Valkey only: how many other failed shards the delay accounts for.
    master_rank: u32,
    /// The epoch in which this replica asked for votes.
    epoch: Epoch,
    /// The latest reason for not proceeding, so that the log does not repeat it.
    obstacle: Option<NoFailoverReason>,
    obstacle_reported: Stamp,
}

/// The replica's next step in the election.
enum Step {
    Blocked(NoFailoverReason),
    Schedule,
    AskForVotes,
    Promote,
}

impl Cluster {
    /// Advances the election. A replica calls this at every tick, and after each vote.
    pub(super) fn failover_step(&mut self, cx: &mut BusContext<'_>) {
        let Some(master) = self.master_to_replace(cx.config.replica_no_failover) else {
            self.election.obstacle = None;
            return;
        };
        if self.may_update_delay(cx) {
            self.update_delay(cx);
        }
        match self.next_step(cx) {
            Step::Blocked(why) => self.note_obstacle(master, why, cx),
            Step::Schedule => self.schedule_election(cx),
            Step::AskForVotes => self.ask_for_votes(cx),
            Step::Promote => self.win(cx),
        }
    }

    /// This replica's master, if it has slots and has failed or is ready for a manual failover.
    fn master_to_replace(&self, no_failover: bool) -> Option<PeerIx> {
        let master = self.me().master().filter(|_| self.me().is_replica())?;
        let automatic = self.peer(master).has_failed() && !no_failover;
        let has_slots = !self.peer(master).slots().is_empty();
        (has_slots && (automatic || self.manual.can_start())).then_some(master)
    }

    /// Decides, in the order of Redis's checks; changes nothing.
    fn next_step(&self, cx: &BusContext<'_>) -> Step {
        let election = &self.election;
        // This is two node timeouts, and at least two seconds.
        let voting_time = cx.config.election_timeout().0;
        let now = Stamp::from(cx.now);
        let age = now.since(election.start);
        if self.data_is_too_old(cx) {
            Step::Blocked(NoFailoverReason::DataTooOld)
        } else if voting_time.saturating_mul(2) < age {
            // There was no attempt yet, or so long ago that its voters may vote again.
            Step::Schedule
        } else if now < election.start {
            Step::Blocked(NoFailoverReason::WaitingDelay)
        } else if voting_time < age {
            Step::Blocked(NoFailoverReason::Expired)
        } else if !election.has_requested_votes {
            Step::AskForVotes
        } else if election.votes < self.quorum() {
            Step::Blocked(NoFailoverReason::WaitingVotes)
        } else {
            Step::Promote
        }
    }

    /// A replica that lost its master long before the failure lacks too many writes to replace it.
    fn data_is_too_old(&self, cx: &BusContext<'_>) -> bool {
        if cx.config.replica_validity_factor == 0 || self.manual.can_start() {
            return false;
        }
        let timeout = cx.config.cluster_node_timeout.0;
        let silence = cx.others.data_age_ms(cx.now);
        // Detecting the failure takes a node timeout, which is not held against the replica.
        let age = if timeout < silence { silence - timeout } else { silence };
        cx.config.max_data_age().0 < age
    }

    fn schedule_election(&mut self, cx: &mut BusContext<'_>) {
        if self.rules.ranked_elections {
            return self.schedule_ranked_election(cx);
        }
        let random_jitter = cx.rng.below(DELAY_UNIT_MS);
        let jitter = self.pinned_jitter(DELAY_UNIT_MS).unwrap_or(random_jitter);
        if self.manual.is_pending() {
            // The operator chose this replica, so there is no FAIL and no rival to wait for.
            self.todo.failover = true;
            self.start_waiting(0, 0, cx);
        } else {
            let rank = self.rank(cx.others.offset());
            self.start_waiting(election_delay_ms(DELAY_UNIT_MS, jitter, rank), rank, cx);
        }
    }

    fn start_waiting(&mut self, delay_ms: u64, rank: u32, cx: &mut BusContext<'_>) {
        let start = Stamp::from(cx.now + Millis(delay_ms));
        self.election =
            Election { start, rank, has_requested_votes: false, votes: 0, ..self.election };
        self.note_scheduled(delay_ms, cx.others.offset(), cx.out);
        // The other replicas need this one's offset to work out their ranks.
        self.broadcast_pong_to_local_replicas(cx);
    }

    /// Whether an automatic election is scheduled and has not begun.
    fn may_update_delay(&self, cx: &BusContext<'_>) -> bool {
        !self.election.has_requested_votes
            && !self.manual.is_pending()
            && !matches!(
                self.next_step(cx),
                Step::Schedule | Step::Blocked(NoFailoverReason::DataTooOld)
            )
    }

    /// Waits longer if another replica turns out to have more data.
    fn update_delay(&mut self, cx: &mut BusContext<'_>) {
        let rank = self.rank(cx.others.offset());
        if self.election.rank < rank {
            let added = u64::from(rank - self.election.rank) * UNITS_PER_RANK * self.delay_unit(cx);
            self.election.start = Stamp::new(self.election.start.ms() + added);
            self.election.rank = rank;
            cx.out.record_event(ServerEvent::RankUpdated { rank, added });
        }
        self.update_ranked_delay(cx);
    }

    fn ask_for_votes(&mut self, cx: &mut BusContext<'_>) {
        // A master votes once in an epoch, so each attempt needs a new one.
        self.current_epoch = self.current_epoch.next();
        self.election.epoch = self.current_epoch;
        self.election.has_requested_votes = true;
        self.note_started(cx.out);
        // Voters must not insist on FAIL if there is none, or if an undelayed request may overtake it.
        let force_ack = self.manual.is_pending() || self.is_best_ranked(cx.others.offset());
        self.broadcast_auth_request(force_ack, cx);
        self.save_and_fsync();
        self.save_and_update_state();
    }

    /// Counts a vote, if it comes from a master with slots and is not left over from an earlier attempt.
    pub(super) fn on_auth_ack(&mut self, from: PeerIx, header: &Header, out: &mut Outbox) {
        let voter = self.peer(from);
        let may_vote = voter.is_master() && !voter.slots().is_empty();
        if may_vote && self.election.epoch <= header.current_epoch {
            let (from, needed) = (voter.id(), self.quorum());
            self.election.votes += 1;
            self.todo.failover = true;
            out.record_event(ServerEvent::VoteReceived {
                from,
                votes: self.election.votes,
                needed,
            });
        }
    }

    fn win(&mut self, cx: &mut BusContext<'_>) {
        let epoch = self.election.epoch;
        cx.out.record_event(ServerEvent::ElectionWon { epoch });
        // The higher config epoch makes every node prefer this claim to the old master's.
        if self.me().config_epoch() < epoch {
            self.roster.set_config_epoch(PeerIx::MYSELF, epoch);
            log::config_epoch_set(epoch, cx.out);
        }
        self.replace_master(cx);
    }
}

#[cfg(test)]
mod tests {
    use super::{DELAY_UNIT_MS, election_delay_ms};

    #[test]
    fn the_delays_of_two_ranks_never_overlap() {
        let range = |rank| [0, 499].map(|jitter| election_delay_ms(DELAY_UNIT_MS, jitter, rank));
        assert_eq!([0, 1, 2].map(range), [[500, 999], [1500, 1999], [2500, 2999]]);
    }
}
