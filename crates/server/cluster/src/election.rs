//! A replica's attempt to become master: when to begin, whether it may, what stands in its way.
//!
//! The attempt is kept as Redis keeps it: numbers that no end of an election resets. That is why a
//! winner that became a replica again can win once more with the old votes; real clusters do it too.
//!
//! In Redis: `clusterHandleSlaveFailover`, `clusterGetSlaveRank`. Spec: failover 1, 2.

use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use super::{BusTurn, Cluster};
use crate::hall::io::Outbox;
use crate::hall::log::Level;
use crate::shapes::fact::CannotWhy;
use crate::shapes::message::{Flags, Header};
use crate::shapes::{Epoch, Fact};
use crate::words::Millis;

/// Lets FAIL arrive everywhere first: a master that still believes in the old master refuses.
const FIXED_DELAY: u64 = 500;
/// Replicas of one master hardly ever begin in one moment: `0..500` ms more.
const RANDOM_DELAY: u64 = 500;
/// The replica with the most data goes first.
const DELAY_PER_RANK: u64 = 1000;
/// The same obstacle is not reported again for so long (`CLUSTER_CANT_FAILOVER_RELOG_PERIOD`).
const RELOG_PERIOD: u64 = 300_000;
/// Obstacles are not reported until the failure is a node timeout and this old.
const NO_LOG_BEFORE: u64 = 5000;

/// The numbers of the last attempt.
#[derive(Clone, Debug, Default)]
pub(super) struct Election {
    /// When it begins, or began.
    start: Stamp,
    /// Whether votes were asked for.
    sent: bool,
    votes: u32,
    rank: u32,
    epoch: Epoch,
    /// What was in the way when that was last reported.
    obstacle: Option<CannotWhy>,
    obstacle_reported: Stamp,
}

/// What the failover step does now.
enum Step {
    Blocked(CannotWhy),
    Schedule,
    AskForVotes,
    Promote,
}

impl Cluster {
    /// The failed (or willing) master whose place this replica may take.
    fn place_to_take(&self, no_failover: bool) -> Option<PeerIx> {
        let me = self.me();
        let master = me.master().filter(|_| me.is_replica())?;
        let manual = self.manual.can_start();
        let vacant = self.peer(master).has_failed() && !no_failover;
        ((manual || vacant) && !self.peer(master).slots().is_empty()).then_some(master)
    }

    /// How many other replicas of this master have more of its stream.
    fn rank(&self, offset: u64) -> u32 {
        let Some(master) = self.me().master() else { return 0 };
        let ahead = self.peer(master).replicas().filter(|&ix| {
            let peer = self.peer(ix);
            ix != PeerIx::MYSELF && !peer.flags().has(Flags::NOFAILOVER) && peer.offset() > offset
        });
        ahead.count() as u32
    }

    /// One look at the election: at every tick of a replica, and when a vote came.
    pub(super) fn failover_step(&mut self, turn: &mut BusTurn<'_>) {
        let Some(master) = self.place_to_take(turn.config.replica_no_failover) else {
            self.election.obstacle = None;
            return;
        };
        self.raise_rank(turn);
        match self.next_step(turn) {
            Step::Blocked(why) => self.note_obstacle(master, why, turn),
            Step::Schedule => self.schedule_election(turn),
            Step::AskForVotes => self.ask_for_votes(turn),
            Step::Promote => self.win(turn),
        }
    }

    /// In the order of Redis's checks.
    fn next_step(&self, turn: &BusTurn<'_>) -> Step {
        let election = &self.election;
        let voting_time = turn.config.voting_time().0;
        let now_ms = Stamp::from(turn.now);
        let age = now_ms.since(election.start);
        if self.data_is_too_old(turn) {
            Step::Blocked(CannotWhy::DataTooOld)
        } else if age > voting_time.saturating_mul(2) {
            Step::Schedule
        } else if now_ms < election.start {
            Step::Blocked(CannotWhy::WaitingDelay)
        } else if age > voting_time {
            Step::Blocked(CannotWhy::Expired)
        } else if !election.sent {
            Step::AskForVotes
        } else if election.votes >= self.quorum() {
            Step::Promote
        } else {
            Step::Blocked(CannotWhy::WaitingVotes)
        }
    }

    /// A replica whose data are much older than the failure had better not be master.
    fn data_is_too_old(&self, turn: &BusTurn<'_>) -> bool {
        let (timeout, factor) =
            (turn.config.cluster_node_timeout.0, u64::from(turn.config.replica_validity_factor));
        let age = turn.beside.data_age_ms(turn.now);
        let age = if age > timeout { age - timeout } else { age };
        let limit = turn.config.oldest_data().0;
        factor != 0 && age > limit && !self.manual.can_start()
    }

    fn schedule_election(&mut self, turn: &mut BusTurn<'_>) {
        let offset = turn.beside.offset();
        let manual = self.manual.is_pending();
        let luck = turn.rng.below(RANDOM_DELAY);
        let rank = if manual { 0 } else { self.rank(offset) };
        let delay = if manual { 0 } else { FIXED_DELAY + luck + DELAY_PER_RANK * u64::from(rank) };
        let election = &mut self.election;
        election.start = Stamp::from(turn.now + Millis(delay));
        (election.votes, election.sent, election.rank) = (0, false, rank);
        self.todo.failover |= manual;
        turn.out.note(Fact::ElectionScheduled { delay, rank, offset });
        self.broadcast_pong_to_ring(turn);
    }

    /// Another replica turned out to have more data: this one waits longer. Never shorter.
    fn raise_rank(&mut self, turn: &mut BusTurn<'_>) {
        let waiting = !self.election.sent && !self.manual.is_pending();
        if !waiting || matches!(self.next_step(turn), Step::Schedule) || self.data_is_too_old(turn)
        {
            return;
        }
        let rank = self.rank(turn.beside.offset());
        let election = &mut self.election;
        if rank > election.rank {
            let added = u64::from(rank - election.rank) * DELAY_PER_RANK;
            election.start = Stamp::new(election.start.ms() + added);
            election.rank = rank;
            turn.out.note(Fact::RankUpdated { rank, added });
        }
    }

    fn ask_for_votes(&mut self, turn: &mut BusTurn<'_>) {
        self.current_epoch = self.current_epoch.next();
        let epoch = self.current_epoch;
        self.election.epoch = epoch;
        self.election.sent = true;
        turn.out.note(Fact::ElectionStarted { epoch, needed: self.quorum() });
        self.broadcast_auth_request(self.manual.is_pending(), turn);
        self.save_for_sure();
        self.save_and_update_state();
    }

    /// A vote, if it is a master's with slots and for this election.
    pub(super) fn on_auth_ack(&mut self, from: PeerIx, header: &Header, out: &mut Outbox) {
        let needed = self.quorum();
        let peer = self.peer(from);
        let counts = peer.is_master() && !peer.slots().is_empty();
        let id = peer.id();
        if counts && header.current_epoch >= self.election.epoch {
            self.election.votes += 1;
            self.todo.failover = true;
            out.note(Fact::VoteReceived { from: id, votes: self.election.votes, needed });
        }
    }

    fn win(&mut self, turn: &mut BusTurn<'_>) {
        let epoch = self.election.epoch;
        turn.out.note(Fact::ElectionWon { epoch });
        if self.me().config_epoch() < epoch {
            self.roster.set_config_epoch(PeerIx::MYSELF, epoch);
            let text = format_args!("configEpoch set to {epoch} after successful failover");
            turn.out.log.write(Level::Warning, text);
        }
        self.take_masters_place(turn);
    }

    /// Says what is in the way, but not at every tick.
    fn note_obstacle(&mut self, master: PeerIx, why: CannotWhy, turn: &mut BusTurn<'_>) {
        let now = Stamp::from(turn.now);
        let failed_for = now.since(self.peer(master).fail_time());
        let quiet = turn.config.cluster_node_timeout.0 + NO_LOG_BEFORE;
        let election = &mut self.election;
        let again =
            election.obstacle == Some(why) && now.since(election.obstacle_reported) < RELOG_PERIOD;
        if again {
            return;
        }
        election.obstacle = Some(why);
        if self.peer(master).has_failed() && failed_for < quiet {
            return;
        }
        self.election.obstacle_reported = now;
        turn.out.note(Fact::CannotFailOver { why });
    }
}
