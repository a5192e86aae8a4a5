//! Incrementally reads the log and the samples of slot availability, and splits them into one story per failure.
//!
//! Entries are read in order, and each sample after all entries with the same time. If a new action is applied at the
//! last time that was read, that time's sample changes and is read again.

use super::server_states::{ServerStates, Suspicion};
use super::{ChapterKind, Fault, Story, StoryOutcome};
use crate::sim::history::History;
use crate::sim::{
    Action, ContainerEvent, Entry, EntryId, EntryKind, EntrySource, SlotAvailability, World,
    WriteOutcome,
};
use crate::timeline::Timeline;
use slotlab_common::model::action::ActionCategory;
use slotlab_common::model::server_event::NoFailoverReason;
use slotlab_common::model::server_event::ReplicaReason;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::{Config, ServerEvent};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, NodeId, Slot, Time};
use std::sync::Arc;

/// The failure stories of a simulation. A clone continues reading independently, and shares unchanged stories.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Stories {
    pub(super) list: Vec<Arc<Story>>,
    pub(super) servers: ServerStates,
    /// The last entry that was read.
    last_entry: Option<EntryId>,
    /// The last entry that changed a rule of the network.
    pub(super) last_rule_change: Option<(Time, EntryId)>,
    /// The last sample that was read.
    pub(super) last_sample: Option<Arc<(Time, SlotAvailability)>>,
    /// The first sample. It gives the slots of a server that fails at that very time, since entries are read before the
    /// sample.
    pub(super) first_sample: Option<Arc<SlotAvailability>>,
    /// When an application last wrote something.
    pub(super) last_write: Option<Time>,
    /// The index of the first change in the history of operations that was not read.
    pub(super) next_change: u64,
    /// When some slots stopped taking writes and when all took them again, alternately.
    pub(super) outage_edges: Vec<Time>,
}

/// The time and ID of the log entry that a chapter refers to.
#[derive(Clone, Copy)]
pub(super) struct EntryRef {
    pub(super) at: Time,
    pub(super) entry: EntryId,
}

impl Stories {
    /// All stories, in the order in which they began.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &Story> + ExactSizeIterator {
        self.list.iter().map(|story| &**story)
    }

    /// The stories to show, with their indices. A server without slots that fails at the same time as a master, as in a
    /// shared power loss or partition, gets no story of its own.
    pub fn visible(&self) -> impl Iterator<Item = (usize, &Story)> {
        let masters = self.all().filter(|it| !it.slots.is_empty());
        let mut master_failures: Vec<Time> = masters.map(|it| it.began).collect();
        master_failures.arrange(Ord::cmp);
        let is_shown = move |(_, story): &(usize, &Story)| {
            !story.slots.is_empty() || master_failures.binary_search(&story.began).is_err()
        };
        self.all().enumerate().filter(is_shown)
    }

    /// Whether no story has been added or changed since `earlier` was cloned from these.
    pub fn is_unchanged_since(&self, earlier: &Stories) -> bool {
        self.list.len() == earlier.list.len()
            && self.list.iter().zip(&earlier.list).all(|(a, b)| Arc::ptr_eq(a, b))
    }

    /// Reads the entries and samples that were added since the last call. `world` maps node IDs to containers.
    pub fn read(&mut self, world: &World, log: &[Entry], samples: &[(Time, SlotAvailability)]) {
        self.read_with(world, world.history(), log, samples);
    }

    /// Reads the cursor's branch up to its horizon, wherever the cursor is.
    pub fn read_branch(&mut self, timeline: &Timeline) {
        let branch = timeline.current_branch();
        let (history, samples) = (timeline.history_of(branch), timeline.availability_of(branch));
        self.read_with(timeline.world(), history, timeline.whole_log(), samples);
    }

    fn read_with(
        &mut self,
        world: &World,
        history: &History,
        log: &[Entry],
        samples: &[(Time, SlotAvailability)],
    ) {
        // If the last sample is gone, because an action was undone at the same time, start over.
        let still_exists = |last: &Arc<(Time, SlotAvailability)>| {
            samples.binary_search_by_key(&last.0, |s| s.0).is_ok()
        };
        if !self.last_sample.as_ref().is_none_or(still_exists) {
            *self = Stories::default();
        }
        if let (None, Some((_, first))) = (&self.first_sample, samples.first()) {
            self.first_sample = Some(Arc::new(first.clone()));
        }
        let first_unread = log.partition_point(|entry| Some(entry.id) <= self.last_entry);
        let mut entries = log[first_unread..].iter().peekable();
        let last_read = self.last_sample.clone();
        let first = last_read.as_ref().map_or(0, |last| samples.partition_point(|s| s.0 < last.0));
        for sample in samples[first..].iter().filter(|sample| last_read.as_deref() != Some(*sample))
        {
            while let Some(entry) = entries.next_if(|entry| entry.at <= sample.0) {
                self.read_entry(world, history, entry);
            }
            self.count_writes(history, sample.0);
            self.add_sample(world, sample);
        }
        for entry in entries {
            self.read_entry(world, history, entry);
        }
        self.count_writes(history, Time(u64::MAX));
    }

    /// Reads the next log entry.
    pub fn add_entry(&mut self, world: &World, entry: &Entry) {
        self.read_entry(world, world.history(), entry);
    }

    fn read_entry(&mut self, world: &World, history: &History, entry: &Entry) {
        self.count_writes(history, entry.at);
        self.last_entry = Some(entry.id);
        let cause = EntryRef { at: entry.at, entry: entry.id };
        match (&entry.kind, entry.source) {
            (EntryKind::Action(action), _) => return self.read_action(world, action, cause),
            (EntryKind::Container(event), EntrySource::Container(ix)) => {
                self.read_container_event(ix, *event, cause)
            }
            (EntryKind::Server(fact), EntrySource::Container(ix)) => {
                self.read_server_event(world, ix, fact, cause)
            }
            (EntryKind::Write(write), _) if write.outcome != WriteOutcome::Lost => {
                self.last_write = Some(entry.at);
                return;
            }
            (EntryKind::KeysAdded { .. } | EntryKind::Container(_) | EntryKind::Server(_), _)
            | (EntryKind::Logged(_) | EntryKind::Output(_) | EntryKind::Ended(_), _)
            | (EntryKind::Reply(_) | EntryKind::NoReply(_), _)
            | (EntryKind::Load(_) | EntryKind::Write(_), _) => return,
        }
        self.reassess_outcomes(world, entry.at);
    }

    fn read_action(&mut self, world: &World, action: &Action, cause: EntryRef) {
        match action.category() {
            ActionCategory::NetworkRule => self.last_rule_change = Some((cause.at, cause.entry)),
            ActionCategory::Container => {
                if let Action::NewAddress(fault) = action
                    && fault.keeps_disk
                {
                    self.note_new_addresses(world, &fault.nodes);
                }
            }
            // The effects of other actions have entries of their own.
            ActionCategory::Delivery
            | ActionCategory::Command
            | ActionCategory::Workload
            | ActionCategory::Connection
            | ActionCategory::Terminal => {}
        }
    }

    /// Reads the next sample of slot availability. Call it after all entries with the same time.
    pub fn add_sample(&mut self, world: &World, sample: &(Time, SlotAvailability)) {
        let (at, availability) = sample;
        let before = self.last_sample.replace(Arc::new(sample.clone()));
        let cause = EntryRef { at: *at, entry: self.last_entry.unwrap_or(EntryId(0)) };
        self.outage_edges.pop_if(|last| last == at);
        if (availability.up() < u32::from(Slot::COUNT)) != (self.outage_edges.len() % 2 == 1) {
            self.outage_edges.push(*at);
        }
        self.note_cut_off(availability, before.as_deref(), cause);
        self.note_unresponsive(availability, before.as_deref(), cause);
        self.update_outages(world, availability, cause);
        self.reassess_outcomes(world, *at);
    }

    fn update_outages(&mut self, world: &World, availability: &SlotAvailability, cause: EntryRef) {
        for story in
            self.list.iter_mut().filter(|story| !story.is_complete && !story.slots.is_empty())
        {
            // A master that finds no peer serves only until the node timeout.
            let is_temporary = self.servers.get(story.node).has_stale_addresses
                || story.is_election_due(cause.at, &self.servers, availability, world);
            Arc::make_mut(story).apply_sample(availability, is_temporary, cause);
        }
    }

    /// Marks nodes as having stale addresses if all members move. Otherwise they find each other through a member whose
    /// announced address stays.
    #[inline(never)]
    fn note_new_addresses(&mut self, world: &World, nodes: &[ContainerIx]) {
        let latest =
            self.last_sample.as_ref().map(|latest| &latest.1).or(self.first_sample.as_deref());
        let masters = latest.map(SlotAvailability::owners).unwrap_or_default();
        let is_member = |ix: &ContainerIx| {
            let server = self.servers.get(*ix);
            server.up && (masters.contains(ix) || server.master.is_some())
        };
        let moves = |ix| nodes.contains(&ix) && !world.announces_fixed_address(ix);
        if 1 < masters.len() && world.container_ixs().filter(is_member).all(moves) {
            nodes.iter().for_each(|ix| self.servers.get_mut(*ix).has_stale_addresses = true);
        }
    }

    fn note_peer_found(&mut self, world: &World, ix: ContainerIx, cause: EntryRef) {
        if std::mem::take(&mut self.servers.get_mut(ix).has_stale_addresses)
            && let Some(sample) = self.last_sample.clone()
        {
            self.update_outages(world, &sample.1, cause);
        }
    }

    /// Clears a `FAIL` flag and rechecks the outages. Without `cluster-require-full-coverage` this does not change
    /// availability, so no new sample follows.
    fn clear_fail(&mut self, world: &World, peer: ContainerIx, by: ContainerIx, cause: EntryRef) {
        if self.servers.get_mut(peer).failed_by.take_if(|it| *it == by).is_some()
            && let Some(sample) = self.last_sample.clone()
        {
            self.update_outages(world, &sample.1, cause);
        }
    }

    /// Reassesses, for each open story, whether a replica can take over.
    fn reassess_outcomes(&mut self, world: &World, at: Time) {
        let Some(sample) = self.last_sample.clone() else { return };
        for story in self.list.iter_mut().filter(|story| !story.is_complete) {
            if let Some(outcome) = story.reassess(at, &self.servers, &sample.1, world) {
                Arc::make_mut(story).set_outcome(outcome, at);
            }
        }
    }

    fn read_container_event(&mut self, ix: ContainerIx, event: ContainerEvent, cause: EntryRef) {
        let server = self.servers.get_mut(ix);
        match event {
            ContainerEvent::Ready => {
                (server.up, server.paused, server.will_restart) = (true, false, false);
                (server.is_synced, server.is_data_too_old, server.link_down_since) =
                    (false, false, None);
                self.note_return(ix, cause);
            }
            ContainerEvent::Exited(_) | ContainerEvent::PowerLost => {
                (server.up, server.paused, server.will_restart) = (false, false, false);
                self.servers.note_exit(ix);
                let is_graceful = matches!(event, ContainerEvent::Exited(0 | 143));
                let fault = if is_graceful { Fault::Stopped } else { Fault::Died };
                self.begin(ix, fault, cause);
            }
            ContainerEvent::RestartPlanned { .. }
            | ContainerEvent::NewAddressAssigned { .. }
            | ContainerEvent::Starting
            | ContainerEvent::Started => server.will_restart = true,
            ContainerEvent::Paused => {
                server.paused = true;
                self.begin(ix, Fault::Paused, cause);
            }
            ContainerEvent::Resumed => {
                server.paused = false;
                self.note_return(ix, cause);
            }
            // Without its files a replica starts as another node, so it will not be back.
            ContainerEvent::DiskLost => {
                if let Some(story) = self.open_story(ix) {
                    story.is_complete = story.slots.is_empty();
                }
            }
            ContainerEvent::Created => server.has_stale_addresses = false,
            ContainerEvent::NoNetworkToJoin
            | ContainerEvent::AddressInUse
            | ContainerEvent::PortAllocated { .. }
            | ContainerEvent::NetworkLost
            | ContainerEvent::Removed => {}
        }
    }

    fn read_server_event(
        &mut self,
        world: &World,
        ix: ContainerIx,
        event: &ServerEvent,
        cause: EntryRef,
    ) {
        let container_of = |id: &NodeId| world.container_of_any_id(*id);
        self.servers.find_master(world, ix);
        match event {
            ServerEvent::SyncStarted { master } => {
                self.servers.set_master(world, ix, Some(*master))
            }
            ServerEvent::Forgotten { peer } => self.servers.forget_node(world, ix, *peer),
            ServerEvent::SyncDone { .. } => {
                let server = self.servers.get_mut(ix);
                (server.is_synced, server.is_data_too_old, server.link_down_since) =
                    (true, false, None);
            }
            ServerEvent::MasterLinkDown { .. } => {
                self.servers.get_mut(ix).link_down_since.get_or_insert(cause.at);
            }
            ServerEvent::BecameReplica { master, why } => {
                let server = self.servers.get_mut(ix);
                (server.is_synced, server.is_data_too_old) = (false, false);
                self.servers.set_master(world, ix, Some(*master));
                self.note_demotion(ix, cause);
                if let (ReplicaReason::Migrated, Some(master)) = (why, container_of(master)) {
                    self.note_migration(ix, master, cause);
                }
            }
            ServerEvent::Pfail { peer } => {
                if let Some(peer) = container_of(peer).filter(|_| self.servers.is_active(ix)) {
                    let timeout = config(world, ix).map_or(Millis(0), |it| it.cluster_node_timeout);
                    let EntryRef { at, entry } = cause;
                    self.note_pfail(peer, Suspicion { by: ix, at, entry, timeout });
                }
            }
            ServerEvent::PfailCleared { peer } | ServerEvent::FailCleared { peer, .. } => {
                if let Some(peer) = container_of(peer) {
                    self.servers.clear_suspicion(peer, ix);
                    self.clear_fail(world, peer, ix, cause);
                }
            }
            ServerEvent::FailureReported { peer, by } => {
                if let (Some(peer), Some(by)) = (container_of(peer), container_of(by)) {
                    self.servers.add_report(peer, ix, by);
                }
            }
            ServerEvent::Fail { peer, reports, .. } => {
                if let Some(peer) = container_of(peer) {
                    self.note_fail(peer, ix, *reports, config(world, ix), cause);
                }
            }
            ServerEvent::CannotFailOver { why: NoFailoverReason::DataTooOld } => {
                self.servers.get_mut(ix).is_data_too_old = true;
            }
            ServerEvent::ManualRequested { mode } => self.note_manual_failover(ix, *mode, cause),
            ServerEvent::AddressChanged { .. } | ServerEvent::NodeJoined { .. } => {
                self.note_peer_found(world, ix, cause)
            }
            ServerEvent::ManualTimedOut => self.note_manual_timeout(ix, cause),
            ServerEvent::Promoted { .. } => self.note_promotion(world, ix, cause),
            _ => self.vote(world, ix, event, cause),
        }
    }

    fn note_promotion(&mut self, world: &World, ix: ContainerIx, cause: EntryRef) {
        if let Some(story) = self.open_story_of_master(ix) {
            story.set_outcome(StoryOutcome::TookOver { by: ix, at: cause.at }, cause.at);
            story.add(ChapterKind::Promoted, ix, cause);
        }
        self.servers.set_master(world, ix, None);
    }
}

/// A server's current configuration, or the one in its spec if it is not running.
pub(super) fn config(world: &World, ix: ContainerIx) -> Option<&Config> {
    let initial = &world.server(ix)?.config;
    Some(world.node(ix).map_or(initial, |node| node.config()))
}
