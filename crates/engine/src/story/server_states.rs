//! The state of each server as reconstructed from the log: whether it runs, which master it replicates, and whether it
//! is synchronized.
//!
//! The state describes the time up to which the log has been read, not the world's current time.

use super::election_order::{ElectionDelay, OtherReplica};
use crate::sim::{EntryId, World};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, NodeId, Time};
use std::collections::BTreeMap;

/// The state of one server according to the log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct StoryServer {
    /// Whether it is running and accepts connections.
    pub(super) up: bool,
    /// Whether it is paused.
    pub(super) paused: bool,
    /// Whether Docker will restart it automatically.
    pub(super) will_restart: bool,
    /// Whether it got a new address together with all its peers, and has found none of them yet.
    pub(super) has_stale_addresses: bool,
    /// Its master, if it is a replica.
    pub(super) master: Option<ContainerIx>,
    /// Whether it has synchronized since it started or changed masters. Until then it may not be promoted.
    pub(super) is_synced: bool,
    /// When its link to its master went down.
    pub(super) link_down_since: Option<Time>,
    /// Whether it reported that its data is too old for a failover.
    pub(super) is_data_too_old: bool,
    /// The node that marked it FAIL, until that node clears the flag or ends.
    pub(super) failed_by: Option<ContainerIx>,
    /// The delay and rank of the last election that it scheduled.
    pub(super) election_delay: Option<ElectionDelay>,
    /// The epoch and the candidate of its last vote.
    pub(super) last_vote: Option<(u64, ContainerIx)>,
}

/// A node's `PFAIL` flag for a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Suspicion {
    pub(super) by: ContainerIx,
    pub(super) at: Time,
    pub(super) entry: EntryId,
    /// The node timeout after which `by` set the flag.
    pub(super) timeout: Millis,
}

/// The state of all servers according to the log.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct ServerStates {
    servers: BTreeMap<ContainerIx, StoryServer>,
    suspicions: BTreeMap<ContainerIx, Vec<Suspicion>>,
    /// The failure reports about each server, as pairs of receiver and reporting master.
    reports: BTreeMap<ContainerIx, Vec<(ContainerIx, ContainerIx)>>,
    /// Replicas whose master had not started yet when they first tried to synchronize, with the master's node ID.
    unresolved_masters: BTreeMap<ContainerIx, NodeId>,
    /// The servers that network rules separate from a majority of the masters.
    pub(super) cut_off: Vec<ContainerIx>,
}

impl ServerStates {
    pub(super) fn get(&self, ix: ContainerIx) -> StoryServer {
        self.servers.get(&ix).copied().unwrap_or_default()
    }
    pub(super) fn get_mut(&mut self, ix: ContainerIx) -> &mut StoryServer {
        self.servers.entry(ix).or_default()
    }
    /// Records that `ix` now replicates `master`, or is a master if that is `None`.
    pub(super) fn set_master(&mut self, world: &World, ix: ContainerIx, master: Option<NodeId>) {
        let known = master.and_then(|id| world.container_of_any_id(id));
        self.get_mut(ix).master = known;
        self.unresolved_masters.remove(&ix);
        self.unresolved_masters.extend(master.filter(|_| known.is_none()).map(|id| (ix, id)));
    }
    /// Records that `ix` has forgotten a node. A replica forgets its master only in `CLUSTER RESET`, which makes it a
    /// master.
    pub(super) fn forget_node(&mut self, world: &World, ix: ContainerIx, forgotten: NodeId) {
        let master = world.container_of(forgotten);
        self.get_mut(ix).master.take_if(|it| Some(*it) == master);
    }
    /// Tries again to resolve the master of a replica that started before its master did.
    pub(super) fn find_master(&mut self, world: &World, ix: ContainerIx) {
        if let Some(&master) = self.unresolved_masters.get(&ix) {
            self.set_master(world, ix, Some(master));
        }
    }
    /// Whether a server is running, not paused and not partitioned.
    pub(super) fn is_active(&self, ix: ContainerIx) -> bool {
        let server = self.get(ix);
        server.up && !server.paused && !self.cut_off.contains(&ix)
    }
    /// The replicas of a master, in container order.
    pub(super) fn replicas(&self, master: ContainerIx) -> Vec<ContainerIx> {
        let replicas = self.servers.iter().filter(|(_, server)| server.master == Some(master));
        replicas.map(|(ix, _)| *ix).collect()
    }
    /// The other replicas of a candidate's master, each with its election delay if it has scheduled one since `began`.
    pub(super) fn other_replicas(&self, candidate: ContainerIx, began: Time) -> Vec<OtherReplica> {
        let Some(master) = self.get(candidate).master else { return Vec::new() };
        let others = self.replicas(master).into_iter().filter(|ix| *ix != candidate);
        let rival = |node| OtherReplica {
            node,
            election_delay: self.get(node).election_delay.filter(|delay| began <= delay.since),
            is_unavailable: !self.is_active(node),
        };
        others.map(rival).collect()
    }
    pub(super) fn suspects(&mut self, subject: ContainerIx, suspicion: Suspicion) {
        self.suspicions.entry(subject).or_default().push(suspicion);
    }
    pub(super) fn clear_suspicion(&mut self, subject: ContainerIx, by: ContainerIx) {
        if let Some(all) = self.suspicions.get_mut(&subject) {
            all.retain(|suspicion| suspicion.by != by);
        }
        if let Some(all) = self.reports.get_mut(&subject) {
            all.retain(|(_, reporter)| *reporter != by);
        }
    }
    /// Records that the node `to` received a failure report about `subject` from the master `by`.
    pub(super) fn add_report(&mut self, subject: ContainerIx, to: ContainerIx, by: ContainerIx) {
        self.reports.entry(subject).or_default().push((to, by));
    }
    /// The `count` masters whose reports led `marker` to mark `subject` as `FAIL`.
    pub(super) fn agreeing_masters(
        &self,
        subject: ContainerIx,
        marker: ContainerIx,
        count: u32,
        may_report: &dyn Fn(ContainerIx) -> bool,
    ) -> Vec<ContainerIx> {
        let mut masters = Vec::from_iter(may_report(marker).then_some(marker));
        for (to, by) in self.reports.get(&subject).into_iter().flatten().rev() {
            if *to == marker && !masters.contains(by) {
                masters.push(*by);
            }
        }
        // A report expires without a log entry when its sender no longer renews it.
        masters.arrange_by(|ix| *ix != marker && !(may_report(*ix) && self.is_active(*ix)));
        masters.truncate(count as usize);
        masters.arrange(Ord::cmp);
        masters
    }
    /// Discards the `FAIL` flags and failure reports of a server whose process has exited.
    pub(super) fn note_exit(&mut self, exited: ContainerIx) {
        for server in self.servers.values_mut() {
            server.failed_by.take_if(|by| *by == exited);
        }
        for reports in self.reports.values_mut() {
            reports.retain(|(to, by)| *to != exited && *by != exited);
        }
    }
    pub(super) fn first_suspicion(&self, subject: ContainerIx) -> Option<Suspicion> {
        self.suspicions.get(&subject)?.first().copied()
    }
}
