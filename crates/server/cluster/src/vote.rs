//! The master's side of an election: decides whether to grant a replica's request for a failover vote.
//!
//! Invariants: at most one vote per epoch, which is saved to disk; at most one vote for the replicas of one master
//! within two node timeouts. A denial sends no reply, so the replica only sees that votes are missing.
//! In Redis: `clusterSendFailoverAuthIfNeeded`. Spec: failover 3.

use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::{Body, Header};
use slotlab_common::model::server_event::Denial;
use slotlab_common::primitives::Millis;

/// The minimum time between two votes for replicas of the same master, in node timeouts.
const VOTE_INTERVAL_TIMEOUTS: u64 = 2;

impl Cluster {
    /// Handles a replica's vote request: grants the vote, or records why not.
    pub(super) fn on_auth_request(
        &mut self,
        candidate: PeerIx,
        request: &Header,
        cx: &mut BusContext<'_>,
    ) {
        let stamp = Stamp::from(cx.now);
        let timeout = cx.config.cluster_node_timeout;
        match self.check_vote_request(stamp, candidate, request, timeout) {
            Ok(failed_master) => {
                let epoch = self.current_epoch;
                debug_assert!(self.last_vote_epoch != epoch, "one vote an epoch");
                self.last_vote_epoch = epoch;
                self.voted.insert(failed_master, stamp);
                self.save_and_fsync();
                self.send_plain(candidate, Body::AuthAck, cx);
                cx.out.record_event(ServerEvent::Voted { candidate: request.sender, epoch });
            }
            Err(why) => {
                cx.out.record_event(ServerEvent::VoteDenied { candidate: request.sender, why })
            }
        }
    }

    /// Checks a vote request without changing anything. Returns the master that the candidate would replace, or the
    /// reason for denial.
    fn check_vote_request(
        &self,
        now: Stamp,
        candidate: PeerIx,
        request: &Header,
        timeout: Millis,
    ) -> Result<PeerIx, Denial> {
        self.may_vote()?;
        let current = self.current_epoch;
        if request.current_epoch < current {
            return Err(Denial::StaleEpoch { asked: request.current_epoch, current });
        }
        if self.last_vote_epoch == current {
            return Err(Denial::AlreadyVoted { epoch: current });
        }
        let failed_master = self.failed_master_of(candidate, request.force_ack)?;
        let voted = self.voted.get(&failed_master).copied().unwrap_or(Stamp::NEVER);
        let ms_since_vote = now.since(voted);
        if ms_since_vote < VOTE_INTERVAL_TIMEOUTS * timeout.0 && !self.rules.elections_reset {
            return Err(Denial::VotedRecently {
                wait: VOTE_INTERVAL_TIMEOUTS * timeout.0 - ms_since_vote,
            });
        }
        match self.newer_claim(request) {
            Some(denial) => Err(denial),
            None => Ok(failed_master),
        }
    }

    fn may_vote(&self) -> Result<(), Denial> {
        match (self.me().is_replica(), self.me().slots().is_empty()) {
            (true, _) => Err(Denial::VoterIsReplica),
            (false, true) => Err(Denial::NoSlots),
            (false, false) => Ok(()),
        }
    }

    fn failed_master_of(&self, candidate: PeerIx, force_ack: bool) -> Result<PeerIx, Denial> {
        let candidate = self.peer(candidate);
        if candidate.is_master() {
            return Err(Denial::CandidateIsMaster);
        }
        let master = candidate.master().ok_or(Denial::MasterUnknown)?;
        if !self.peer(master).has_failed() && !force_ack {
            return Err(Denial::MasterIsUp);
        }
        Ok(master)
    }

    /// A denial for the first requested slot whose owner has a greater config epoch than the candidate.
    fn newer_claim(&self, request: &Header) -> Option<Denial> {
        request.slots.iter().filter(|&slot| !self.slots.is_unclaimed(slot)).find_map(|slot| {
            let have = self.peer(self.owner(slot)?).config_epoch();
            let asked = request.config_epoch;
            (have > asked).then_some(Denial::NewerClaim { slot, have, asked })
        })
    }
}
