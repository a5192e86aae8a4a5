//! A replica's attempt to become master: when to begin, whether it may, what stands in its way.
//!
//! The attempt is kept as Redis keeps it: numbers that no end of an election resets. That is why a
//! winner that became a replica again can win once more with the old votes; real clusters do it too.
//!
//! In Redis: `clusterHandleSlaveFailover`, `clusterGetSlaveRank`. Spec: failover 1, 2.

use super::peer_ix::PeerIx;
use super::ranking::EMPTY_REPLICA_DELAY;
use super::stamp::Stamp;
use super::{BusTurn, Cluster};
use crate::hall::io::Outbox;
use crate::hall::log::Level;
use crate::shapes::fact::CannotWhy;
use crate::shapes::message::Header;
use crate::shapes::{Epoch, Fact};
use crate::words::Millis;

/// The unit of the delay. One lets FAIL arrive everywhere first, up to one more is random so that replicas hardly ever
/// begin together, and each rank adds two, so that the replica with the most data goes first.
const DELAY_UNIT: u64 = 500;
/// With ranked elections the unit is at most this part of the node timeout.
const UNITS_PER_TIMEOUT: u64 = 30;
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
    master_rank: u32,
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

    fn delay_unit(&self, turn: &BusTurn<'_>) -> u64 {
        if self.rules.ranked_elections {
            (turn.config.cluster_node_timeout.0 / UNITS_PER_TIMEOUT).clamp(1, DELAY_UNIT)
        } else {
            DELAY_UNIT
        }
    }

    /// Forgets the last attempt, in the versions that do.
    pub(super) fn reset_election(&mut self) {
        if self.rules.elections_reset {
            self.election = Election::default();
        }
    }

    /// Another node has claimed the epoch of the running election, or a later one: this node starts again at once.
    pub(super) fn reset_outdated_election(&mut self, other: PeerIx, out: &mut Outbox) {
        let (epoch, claimed) = (self.election.epoch, self.peer(other).config_epoch());
        if !(self.rules.elections_reset
            && self.election.sent
            && epoch <= claimed
            && self.peer(other).master() != self.me().master())
        {
            return;
        }
        self.log_topology(out, |it| format!("Failover election in progress for epoch {epoch}, but received a claim from node {} with an equal or higher epoch {claimed}. Resetting the election since we cannot win an election in the past.", it.label(other)));
        self.reset_election();
        self.todo.failover = true;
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
        let (offset, unit) = (turn.beside.offset(), self.delay_unit(turn));
        let (manual, ranked) = (self.manual.is_pending(), self.rules.ranked_elections);
        let random = turn.rng.below(unit);
        let (rank, master_rank) =
            if manual { (0, 0) } else { (self.rank(offset), self.master_rank()) };
        let delay = if manual {
            0
        } else if self.is_best_ranked(offset) {
            turn.out.log.write(
                Level::Notice,
                "This is the best ranked replica and can initiate the election immediately.",
            );
            0
        } else {
            let empty = if ranked && offset == 0 { EMPTY_REPLICA_DELAY } else { 0 };
            random + unit * u64::from(1 + 2 * rank + master_rank) + empty
        };
        let election = &mut self.election;
        election.start = Stamp::from(turn.now + Millis(delay));
        (election.votes, election.sent, election.rank, election.master_rank) =
            (0, false, rank, master_rank);
        self.todo.failover |= manual && !ranked;
        self.note_with_text(Fact::ElectionScheduled { delay, rank, offset }, turn.out, |_| {
            format!("Start of election delayed for {delay} milliseconds (rank #{rank}, primary rank #{master_rank}, offset {offset}).")
        });
        self.broadcast_pong_to_ring(turn);
        if ranked && delay == 0 {
            self.ask_for_votes(turn);
        }
    }

    /// Another replica turned out to have more data: this one waits longer. Only the best ranked one stops waiting.
    fn raise_rank(&mut self, turn: &mut BusTurn<'_>) {
        let waiting = !self.election.sent && !self.manual.is_pending();
        if !waiting || matches!(self.next_step(turn), Step::Schedule) || self.data_is_too_old(turn)
        {
            return;
        }
        let (offset, unit) = (turn.beside.offset(), self.delay_unit(turn));
        let (rank, master_rank) = (self.rank(offset), self.master_rank());
        let (now, is_best) = (Stamp::from(turn.now), self.is_best_ranked(offset));
        let election = &mut self.election;
        if rank > election.rank {
            let added = u64::from(rank - election.rank) * 2 * unit;
            election.start = Stamp::new(election.start.ms() + added);
            election.rank = rank;
            turn.out.note(Fact::RankUpdated { rank, added });
        }
        if master_rank > election.master_rank {
            let added = u64::from(master_rank - election.master_rank) * unit;
            election.start = Stamp::new(election.start.ms() + added);
            election.master_rank = master_rank;
            turn.out.log.write(Level::Notice, format_args!(
                "Failed primary rank updated to #{master_rank}, added {added} milliseconds of delay."
            ));
        }
        if is_best && now < election.start {
            election.start = now;
            turn.out.log.write(
                Level::Notice,
                "Myself become the best ranked replica, initiate the election immediately.",
            );
        }
    }

    fn ask_for_votes(&mut self, turn: &mut BusTurn<'_>) {
        self.current_epoch = self.current_epoch.next();
        let epoch = self.current_epoch;
        self.election.epoch = epoch;
        self.election.sent = true;
        self.note_with_text(
            Fact::ElectionStarted { epoch, needed: self.quorum() },
            turn.out,
            |it| {
                format!(
                    "Starting a failover election for epoch {epoch}, node config epoch is {}",
                    it.shown_epoch(PeerIx::MYSELF)
                )
            },
        );
        // Without a delay the request may overtake the FAIL message, so voters must not wait for that.
        let force_ack = self.manual.is_pending() || self.is_best_ranked(turn.beside.offset());
        self.broadcast_auth_request(force_ack, turn);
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
            turn.out.log.write(
                Level::Warning,
                format_args!("configEpoch set to {epoch} after successful failover"),
            );
        }
        self.take_masters_place(turn);
    }

    /// Says what is in the way, but not at every tick.
    fn note_obstacle(&mut self, master: PeerIx, why: CannotWhy, turn: &mut BusTurn<'_>) {
        let now = Stamp::from(turn.now);
        let failed_for = now.since(self.peer(master).fail_time());
        let quiet = turn.config.cluster_node_timeout.0 + NO_LOG_BEFORE;
        let election = &mut self.election;
        let again = election.obstacle == Some(why)
            && now.since(election.obstacle_reported) < self.rules.obstacle_log_period;
        if again {
            return;
        }
        election.obstacle = Some(why);
        if self.peer(master).has_failed()
            && failed_for < quiet
            && !self.rules.logs_obstacles_at_once
        {
            return;
        }
        self.election.obstacle_reported = now;
        turn.out.note(Fact::CannotFailOver { why });
        if self.rules.logs_quorum && matches!(why, CannotWhy::WaitingVotes | CannotWhy::Expired) {
            let (needed, votes) = (self.quorum(), self.election.votes);
            turn.out.log.write(
                Level::Notice,
                format_args!("Needed quorum: {needed}. Number of votes received so far: {votes}"),
            );
        }
    }
}
