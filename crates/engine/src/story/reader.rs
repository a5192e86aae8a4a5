//! Reads a history as it grows and tells its failures apart.
//!
//! Entries come in their order; a sample of what clients get comes after all entries of its moment. Where
//! somebody acts again at the last moment that was read, its sample is another one and is read again.

use super::house::{House, Suspicion};
use super::{ChapterKind, Fault, Story, StoryOutcome};
use crate::internal::action::{ActionCategory, SimAction};
use crate::internal::event::LogEvent;
use crate::internal::sim::{EntryExt, EntryKind};
use crate::shapes::fact::CannotWhy;
use crate::shapes::fact::ReplicaWhy;
use crate::shapes::spec::ContainerIx;
use crate::shapes::{Config, Fact};
use crate::sim::entry::POWER_LOSS_EXIT_CODE;
use crate::sim::history::History;
use crate::sim::{Entry, EntryId, Life, Service, Who, World, WriteOutcome};
use crate::timeline::Timeline;
use crate::words::{Millis, NodeId, Slot, Time};
use std::sync::Arc;

/// The stories of a history. A clone reads on separately and shares what is told.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Stories {
    pub(super) list: Vec<Arc<Story>>,
    pub(super) house: House,
    /// The last entry that was read.
    heard: Option<EntryId>,
    /// The last entry that changed a rule of the network.
    pub(super) ruled: Option<(Time, EntryId)>,
    /// The last sample that was read.
    pub(super) seen: Option<Arc<(Time, Service)>>,
    /// The first one there was. Who falls in its very moment is heard of before it is read: only there it says
    /// which slots are gone.
    pub(super) first: Option<Arc<Service>>,
    /// When an application last wrote something.
    pub(super) wrote: Option<Time>,
    /// The index of the first change in the history of operations that was not read.
    pub(super) next_change: u64,
    /// When some slots stopped taking writes and when all took them again, alternately.
    pub(super) outage_edges: Vec<Time>,
}

/// An entry, as chapters need it.
#[derive(Clone, Copy)]
pub(super) struct Sign {
    pub(super) at: Time,
    pub(super) entry: EntryId,
}

impl Stories {
    /// All of them, in the order in which they began.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &Story> + ExactSizeIterator {
        self.list.iter().map(|story| &**story)
    }

    /// Those that are told, with their places. Who falls in the moment in which a master does, and had no
    /// slots, is no story beside the master's: one machine lost its power, one line cut off both.
    pub fn told(&self) -> impl Iterator<Item = (usize, &Story)> {
        let is_told = |(_, story): &(usize, &Story)| {
            let beside = |other: &Story| other.began == story.began && !other.slots.is_empty();
            !story.slots.is_empty() || !self.all().any(beside)
        };
        self.all().enumerate().filter(is_told)
    }

    /// Reads what `log` and `services` have more than before; `world` knows who is who.
    pub fn read(&mut self, world: &World, log: &[Entry], services: &[(Time, Service)]) {
        self.read_with(world, world.history(), log, services);
    }

    /// Reads the cursor's branch up to its horizon, wherever the cursor is.
    pub fn read_branch(&mut self, timeline: &Timeline) {
        let branch = timeline.current_branch();
        let (history, services) = (timeline.history_of(branch), timeline.services_of(branch));
        self.read_with(timeline.world(), history, timeline.whole_log(), services);
    }
    #[doc(hidden)]
    pub fn read_lane(&mut self, timeline: &Timeline) {
        self.read_branch(timeline)
    }

    fn read_with(
        &mut self,
        world: &World,
        history: &History,
        log: &[Entry],
        services: &[(Time, Service)],
    ) {
        // What was done and taken back in one moment never was: then all is told anew.
        let is_there =
            |seen: &Arc<(Time, Service)>| services.binary_search_by_key(&seen.0, |s| s.0).is_ok();
        if !self.seen.as_ref().is_none_or(is_there) {
            *self = Stories::default();
        }
        if let (None, Some((_, first))) = (&self.first, services.first()) {
            self.first = Some(Arc::new(first.clone()));
        }
        let fresh = log.partition_point(|entry| Some(entry.id) <= self.heard);
        let mut entries = log[fresh..].iter().peekable();
        let known = self.seen.clone();
        let first = known.as_ref().map_or(0, |seen| services.partition_point(|s| s.0 < seen.0));
        for sample in services[first..].iter().filter(|sample| known.as_deref() != Some(*sample)) {
            while let Some(entry) = entries.next_if(|entry| entry.at <= sample.0) {
                self.read_entry(world, history, entry);
            }
            self.count_writes(history, sample.0);
            self.see(world, sample);
        }
        for entry in entries {
            self.read_entry(world, history, entry);
        }
        self.count_writes(history, Time(u64::MAX));
    }

    /// Takes in the next entry.
    pub fn hear(&mut self, world: &World, entry: &Entry) {
        self.read_entry(world, world.history(), entry);
    }

    fn read_entry(&mut self, world: &World, history: &History, entry: &Entry) {
        self.count_writes(history, entry.at);
        self.heard = Some(entry.id);
        let sign = Sign { at: entry.at, entry: entry.id };
        match (entry.kind(), entry.who) {
            (EntryKind::Action(action), _) => return self.read_action(world, action, sign),
            (EntryKind::Event(event), Who::Container(ix)) => {
                self.read_event(world, ix, event, sign)
            }
            (EntryKind::Life(life), Who::Container(ix)) => self.live(ix, *life, sign),
            (EntryKind::Fact(fact), Who::Container(ix)) => self.learn(world, ix, fact, sign),
            (EntryKind::Write(write), _) if write.came != WriteOutcome::Lost => {
                self.wrote = Some(entry.at);
                return;
            }
            (EntryKind::Event(_) | EntryKind::Life(_) | EntryKind::Fact(_), _)
            | (EntryKind::Logged(_) | EntryKind::Output(_) | EntryKind::Ended(_), _)
            | (EntryKind::Reply(_) | EntryKind::NoReply(_), _)
            | (EntryKind::Load(_) | EntryKind::Write(_), _) => return,
        }
        self.weigh(world, entry.at);
    }

    fn read_event(&mut self, world: &World, ix: ContainerIx, event: &LogEvent, sign: Sign) {
        match *event {
            LogEvent::KeysAdded { .. } => {}
            LogEvent::PowerLost => self.live(ix, Life::Exited(POWER_LOSS_EXIT_CODE), sign),
            LogEvent::NewAddressAssigned { in_ms, .. } => {
                self.live(ix, Life::RestartPlanned { in_ms }, sign);
            }
            LogEvent::DataFileUnreadable { ref text } => {
                self.learn(world, ix, &Fact::Refused { text: text.clone() }, sign);
            }
        }
    }

    fn read_action(&mut self, world: &World, action: &SimAction, sign: Sign) {
        match action.category() {
            ActionCategory::NetworkRule => self.ruled = Some((sign.at, sign.entry)),
            ActionCategory::Container => {
                if let SimAction::NewAddress(fault) = action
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

    /// Takes in what clients get from a moment on, after all entries of that moment.
    pub fn see(&mut self, world: &World, sample: &(Time, Service)) {
        let (at, service) = sample;
        let before = self.seen.replace(Arc::new(sample.clone()));
        let sign = Sign { at: *at, entry: self.heard.unwrap_or(EntryId(0)) };
        self.outage_edges.pop_if(|last| last == at);
        if (service.up() < u32::from(Slot::COUNT)) != (self.outage_edges.len() % 2 == 1) {
            self.outage_edges.push(*at);
        }
        self.note_cut_off(service, before.as_deref(), sign);
        self.note_silence(service, before.as_deref(), sign);
        self.serve(world, service, sign);
        self.weigh(world, *at);
    }

    fn serve(&mut self, world: &World, service: &Service, sign: Sign) {
        for story in self.list.iter_mut().filter(|story| !story.over && !story.slots.is_empty()) {
            // A master that finds no peer serves only until the node timeout.
            let is_temporary = self.house.get(story.of).has_stale_addresses
                || story.is_election_due(sign.at, &self.house, service, world);
            Arc::make_mut(story).serve(service, is_temporary, sign);
        }
    }

    /// Nodes that move find each other through any member whose announced address stays.
    #[inline(never)]
    fn note_new_addresses(&mut self, world: &World, nodes: &[ContainerIx]) {
        let seen = self.seen.as_ref().map(|seen| &seen.1).or(self.first.as_deref());
        let masters = seen.map(Service::owners).unwrap_or_default();
        let is_member = |ix: &ContainerIx| {
            let server = self.house.get(*ix);
            server.up && (masters.contains(ix) || server.follows.is_some())
        };
        let moves = |ix| nodes.contains(&ix) && !world.announces_fixed_address(ix);
        if 1 < masters.len() && world.container_ixs().filter(is_member).all(moves) {
            nodes.iter().for_each(|ix| self.house.get_mut(*ix).has_stale_addresses = true);
        }
    }

    fn note_peer_found(&mut self, world: &World, ix: ContainerIx, sign: Sign) {
        if std::mem::take(&mut self.house.get_mut(ix).has_stale_addresses)
            && let Some(seen) = self.seen.clone()
        {
            self.serve(world, &seen.1, sign);
        }
    }

    /// Without full coverage the end of FAIL changes nothing for clients, so no sample follows it.
    fn clear_fail(&mut self, world: &World, peer: ContainerIx, by: ContainerIx, sign: Sign) {
        if self.house.get_mut(peer).failed_by.take_if(|own| *own == by).is_some()
            && let Some(seen) = self.seen.clone()
        {
            self.serve(world, &seen.1, sign);
        }
    }

    /// Whether somebody can take over may be known now, or look otherwise.
    fn weigh(&mut self, world: &World, at: Time) {
        let Some(seen) = self.seen.clone() else { return };
        for story in self.list.iter_mut().filter(|story| !story.over) {
            if let Some(outcome) = story.weigh(at, &self.house, &seen.1, world) {
                Arc::make_mut(story).ends(outcome, at);
            }
        }
    }

    fn live(&mut self, ix: ContainerIx, life: Life, sign: Sign) {
        let server = self.house.get_mut(ix);
        match life {
            Life::Ready => {
                (server.up, server.paused, server.restarts) = (true, false, false);
                (server.copied, server.too_old, server.alone_since) = (false, false, None);
                self.comes_back(ix, sign);
            }
            Life::Exited(code) => {
                (server.up, server.paused, server.restarts) = (false, false, false);
                self.house.forgets(ix);
                let fault = if [0, 143].contains(&code) { Fault::Stopped } else { Fault::Died };
                self.begin(ix, fault, sign);
            }
            Life::RestartPlanned { .. } | Life::Starting | Life::Started => server.restarts = true,
            Life::Paused => {
                server.paused = true;
                self.begin(ix, Fault::Paused, sign);
            }
            Life::Resumed => {
                server.paused = false;
                self.comes_back(ix, sign);
            }
            // Without its files a replica starts as another node, so it will not be back.
            Life::DiskLost => {
                if let Some(story) = self.about(ix) {
                    story.over = story.slots.is_empty();
                }
            }
            Life::Created => server.has_stale_addresses = false,
            Life::NoNetworkToJoin
            | Life::AddressInUse
            | Life::PortAllocated { .. }
            | Life::LostItsNetwork
            | Life::Removed => {}
        }
    }

    fn learn(&mut self, world: &World, ix: ContainerIx, fact: &Fact, sign: Sign) {
        let who = |id: &NodeId| world.had_id(*id);
        self.house.find_master(world, ix);
        match fact {
            Fact::SyncStarted { master } => self.house.follow(world, ix, Some(*master)),
            Fact::Forgotten { peer } => self.house.leave(world, ix, *peer),
            Fact::SyncDone { .. } => {
                let server = self.house.get_mut(ix);
                (server.copied, server.too_old, server.alone_since) = (true, false, None);
            }
            Fact::MasterLinkDown { .. } => {
                self.house.get_mut(ix).alone_since.get_or_insert(sign.at);
            }
            Fact::BecameReplica { master, why } => {
                let server = self.house.get_mut(ix);
                (server.copied, server.too_old) = (false, false);
                self.house.follow(world, ix, Some(*master));
                self.steps_back(ix, sign);
                if let (ReplicaWhy::Migrated, Some(master)) = (why, who(master)) {
                    self.migrated(ix, master, sign);
                }
            }
            Fact::Pfail { peer } => {
                if let Some(peer) = who(peer).filter(|_| self.house.takes_part(ix)) {
                    let timeout =
                        config(world, ix).map_or(Millis(0), |own| own.cluster_node_timeout);
                    let Sign { at, entry } = sign;
                    self.suspected(peer, Suspicion { by: ix, at, entry, timeout });
                }
            }
            Fact::PfailCleared { peer } | Fact::FailCleared { peer, .. } => {
                if let Some(peer) = who(peer) {
                    self.house.hears_again(peer, ix);
                    self.clear_fail(world, peer, ix, sign);
                }
            }
            Fact::FailureReported { peer, by } => {
                if let (Some(peer), Some(by)) = (who(peer), who(by)) {
                    self.house.reported(peer, ix, by);
                }
            }
            Fact::Fail { peer, reports, .. } => {
                if let Some(peer) = who(peer) {
                    self.agreed(peer, ix, *reports, config(world, ix), sign);
                }
            }
            Fact::CannotFailOver { why: CannotWhy::DataTooOld } => {
                self.house.get_mut(ix).too_old = true;
            }
            Fact::ManualRequested { mode } => self.asked_to_take_over(ix, *mode, sign),
            Fact::AddressChanged { .. } | Fact::NodeJoined { .. } => {
                self.note_peer_found(world, ix, sign)
            }
            Fact::ManualTimedOut => self.gave_up(ix, sign),
            Fact::Promoted { .. } => self.note_promotion(world, ix, sign),
            _ => self.vote(world, ix, fact, sign),
        }
    }

    fn note_promotion(&mut self, world: &World, ix: ContainerIx, sign: Sign) {
        if let Some(story) = self.about_master_of(ix) {
            story.ends(StoryOutcome::TookOver { by: ix, at: sign.at }, sign.at);
            story.add(ChapterKind::Promoted, ix, sign);
        }
        self.house.follow(world, ix, None);
    }
}

/// How a server is configured: as it runs, or as it was started last.
pub(super) fn config(world: &World, ix: ContainerIx) -> Option<&Config> {
    let started = &world.server(ix)?.config;
    Some(world.node(ix).map_or(started, |node| node.config()))
}
