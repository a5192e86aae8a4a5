//! Collects the per-server data that the stage draws: the real state of each process, and its view of the cluster.
//!
//! The two are kept apart: `state` is what is true, and `node_table` is what the node itself believes.

use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::{Epoch, ServerEvent};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{NodeId, SlotSet, Time};
use slotlab_engine::node::Node;
use slotlab_engine::node::cluster::PeerIx;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_engine::sim::{ContainerState, EntryKind, Place, PlaceSet, RuleEffect, World};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// One server of the lab.
#[derive(Clone, Debug)]
pub struct Member<'a> {
    /// Its container.
    pub ix: ContainerIx,
    /// The container's name.
    pub container: String,
    /// Its name on the stage: its port, or the container's where ports repeat.
    pub name: String,
    /// Its client port.
    pub port: u16,
    /// Whether it sees the cluster as ok, while it runs.
    pub cluster_ok: Option<bool>,
    /// Its id, also while it is down; None before its first start.
    pub id: Option<NodeId>,
    /// Its process.
    pub state: ProcessState,
    /// Whether network rules cut it off from all other nodes.
    pub is_isolated: bool,
    /// Its node table entry for itself, while it runs.
    pub own_entry: Option<NodeTableEntry>,
    /// Its entries for the nodes that it flags as PFAIL or FAIL.
    pub failing_peers: Vec<NodeTableEntry>,
    /// Its whole node table.
    pub node_table: NodeTable<'a>,
    /// While it does not respond: the newest entry that the other nodes have for it. Set by [`Members::new`].
    pub entry_from_peers: Option<NodeTableEntry>,
    /// Whether it is a replica whose link to its master is up.
    pub is_link_up: bool,
    /// While it is down: its last entry for itself, as saved in its files.
    pub saved_entry: Option<NodeTableEntry>,
    /// Its attempt to become master, if there is one.
    pub candidate: Option<Candidate>,
}

/// A server's node table. A thousand nodes have a million entries, of which the page shows a few, so they are read in
/// place instead of being copied.
#[derive(Clone, Debug, Default)]
pub enum NodeTable<'a> {
    /// No table, because the server is not running.
    #[default]
    None,
    /// The live table of a running node.
    Live(/** The node. */ &'a Node, /** The current time. */ Time),
    /// An explicit list of entries.
    Entries(Vec<NodeTableEntry>),
}

/// Whether a process runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProcessState {
    /// No process.
    Off,
    /// It reads its files.
    Loading,
    /// It runs.
    Up,
    /// It is frozen.
    Paused,
}

/// One entry of a node table: how one node sees another, or itself.
#[derive(Clone, PartialEq, Debug)]
pub struct NodeTableEntry {
    /// The ID of the node that the entry describes.
    pub id: NodeId,
    /// Its flags.
    pub flags: Flags,
    /// The number of masters known to report this node as failing, including the observer if it is a master.
    pub reports: u32,
    /// Its master.
    pub master: Option<NodeId>,
    /// Its config epoch.
    pub config_epoch: Epoch,
    /// Its slots.
    pub slots: Arc<SlotSet>,
}

/// A replica that asks for votes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Candidate {
    /// The epoch of its election.
    pub epoch: u64,
    /// Votes counted.
    pub votes: u32,
    /// Votes needed.
    pub needed: u32,
}

impl Member<'_> {
    /// Whether its process answers.
    pub fn is_responsive(&self) -> bool {
        self.state == ProcessState::Up
    }
    /// Its node table entry for a node.
    pub fn entry_for(&self, id: NodeId) -> Option<NodeTableEntry> {
        match &self.node_table {
            NodeTable::None => None,
            NodeTable::Live(node, now) => table_entry(node, *now, node.cluster().find(&id)?),
            NodeTable::Entries(lines) => lines.iter().find(|line| line.id == id).cloned(),
        }
    }
    /// Its node table entry for itself.
    pub fn own_entry(&self) -> Option<&NodeTableEntry> {
        self.own_entry.as_ref()
    }
    /// All its node table entries; empty while it is not running.
    pub fn entries(&self) -> Vec<NodeTableEntry> {
        match &self.node_table {
            NodeTable::None => Vec::new(),
            NodeTable::Live(node, now) => {
                node.cluster().peers().filter_map(|(ix, _)| table_entry(node, *now, ix)).collect()
            }
            NodeTable::Entries(lines) => lines.clone(),
        }
    }
    /// Whether it knows any other node.
    pub(crate) fn has_met(&self) -> bool {
        match &self.node_table {
            NodeTable::None => false,
            NodeTable::Live(node, _) => {
                node.cluster().peers().filter(|(_, peer)| !peer.in_handshake()).nth(1).is_some()
            }
            NodeTable::Entries(lines) => 1 < lines.len(),
        }
    }
    /// Whether it has received CLUSTER MEET and its first handshake is under way.
    pub(crate) fn is_joining(&self) -> bool {
        self.is_alone()
            && matches!(self.node_table, NodeTable::Live(node, _) if 1 < node.cluster().known_count())
    }
    /// Whether it runs, and knows only itself.
    pub fn is_alone(&self) -> bool {
        !matches!(self.node_table, NodeTable::None) && !self.has_met()
    }
}

/// A node's table entry for a peer; `None` during the handshake.
fn table_entry(node: &Node, now: Time, ix: PeerIx) -> Option<NodeTableEntry> {
    let cluster = node.cluster();
    let peer = cluster.peer(ix);
    let reports = || {
        let own_report = u32::from(!cluster.me().slots().is_empty());
        let timeout = node.config().cluster_node_timeout;
        cluster.failure_reports(now, ix, timeout) as u32 + own_report
    };
    (!peer.in_handshake()).then(|| NodeTableEntry {
        id: peer.id(),
        flags: peer.flags(),
        reports: if is_flagged_failing(peer.flags()) { reports() } else { 0 },
        master: peer.master().map(|master| cluster.peer(master).id()),
        config_epoch: cluster.shown_epoch(ix),
        slots: peer.slots().clone(),
    })
}

fn is_flagged_failing(flags: Flags) -> bool {
    flags.has(Flags::PFAIL) || flags.has(Flags::FAIL)
}

/// The servers of the lab, the IDs that any of them flags as PFAIL or FAIL, and the first index of each ID.
#[derive(Clone, Debug, Default)]
pub struct Members<'a>(pub Vec<Member<'a>>, BTreeSet<NodeId>, BTreeMap<NodeId, usize>);

/// The failure flags that the other nodes hold for a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct FailureFlags {
    /// The number of nodes that flag it as PFAIL.
    pub pfail: u32,
    /// The index of the master that flags it as PFAIL, if exactly one does.
    pub sole_reporter: Option<usize>,
    /// The number of nodes that flag it as FAIL.
    pub fail: u32,
    /// The number of observers that have an entry for it.
    pub observers: u32,
    /// The most failure reports from masters with slots that any one node has collected. Only these count towards FAIL.
    pub master_reports: u32,
    /// The number of such masters that must agree for FAIL.
    pub quorum: u32,
}

impl<'a> Members<'a> {
    /// The servers that the page shows, as they are now.
    pub fn of(run: &'a Run) -> Members<'a> {
        let servers = run.shown_servers().iter().enumerate();
        Members::new(servers.map(|(index, &ix)| member(run, run.shown_name(index), ix)).collect())
    }
    /// All servers, including the removed ones.
    pub(crate) fn all(run: &'a Run) -> Members<'a> {
        let servers = run.servers().iter().enumerate();
        Members::new(servers.map(|(index, &ix)| member(run, run.name(index), ix)).collect())
    }
    /// Indexes these servers, and fills in `entry_from_peers` for each one that does not respond.
    pub fn new(members: Vec<Member<'a>>) -> Members<'a> {
        let failing_ids =
            members.iter().flat_map(|member| member.failing_peers.iter().map(|line| line.id));
        let failing_ids = failing_ids.gather();
        let indexes = members.iter().enumerate().rev();
        let indexes = indexes.filter_map(|(index, member)| Some((member.id?, index))).gather();
        let mut members = Members(members, failing_ids, indexes);
        for index in 0..members.0.len() {
            if !members.0[index].is_responsive() {
                members.0[index].entry_from_peers = members.newest_peer_entry(index);
            }
        }
        members
    }
    /// Whether any server flags this node as PFAIL or FAIL.
    pub(crate) fn is_flagged_failing(&self, id: NodeId) -> bool {
        self.1.contains(&id)
    }
    /// The entry with the highest config epoch that a responding server has for this one.
    fn newest_peer_entry(&self, index: usize) -> Option<NodeTableEntry> {
        let about = &self.0[index];
        let others = self.0.iter().filter(|other| other.is_responsive() && other.ix != about.ix);
        others.filter_map(|other| other.entry_for(about.id?)).max_by_key(|line| line.config_epoch)
    }
    /// The member in this container.
    pub fn get(&self, ix: ContainerIx) -> Option<&Member<'a>> {
        self.0.iter().find(|member| member.ix == ix)
    }
    /// The index of the member with this ID.
    pub fn index_of(&self, id: NodeId) -> Option<usize> {
        self.2.get(&id).copied()
    }
    /// A node's name, or the first digits of its ID if it is not a member.
    pub fn name(&self, id: NodeId) -> String {
        match self.index_of(id) {
            Some(index) => self.0[index].name.clone(),
            None => id.to_string()[..8].to_owned(),
        }
    }
    /// The most current entry for a member. That is its own while it is up or loading; a frozen node's own is stale.
    /// Otherwise it is the running nodes' entry with the highest config epoch, or else the one in its own files.
    pub fn current_entry<'m>(&self, about: &'m Member<'a>) -> Option<&'m NodeTableEntry> {
        if matches!(about.state, ProcessState::Up | ProcessState::Loading)
            && let Some(own) = about.own_entry()
        {
            return Some(own);
        }
        let from_peers = about.entry_from_peers.as_ref();
        // If a replica died before announcing its role, the others see it as a master without slots.
        let has_no_role =
            |line: &&NodeTableEntry| line.slots.is_empty() && !line.flags.has(Flags::REPLICA);
        let saved = about.saved_entry.as_ref();
        match (from_peers, saved) {
            (Some(line), Some(saved)) if has_no_role(&line) && saved.flags.has(Flags::REPLICA) => {
                Some(saved)
            }
            (from_peers, saved) => from_peers.or(saved),
        }
    }
    /// The index of a member's master, according to the member's most current entry.
    pub fn master_of(&self, about: &Member) -> Option<usize> {
        self.index_of(self.current_entry(about)?.master?)
    }
}

fn member<'a>(run: &'a Run, name: &str, ix: ContainerIx) -> Member<'a> {
    let world = run.world();
    let spec = world.spec();
    let container = spec.container(ix).map(|c| c.name.clone()).unwrap_or_default();
    let node = world.node(ix);
    let entry_of = |ix| node.and_then(|node| table_entry(node, world.now(), ix));
    Member {
        ix,
        container,
        name: name.to_owned(),
        port: node.map(|n| n.config().port).unwrap_or_default(),
        cluster_ok: node.map(|n| n.cluster().state_ok()),
        id: node.map(|n| n.cluster().myself()).or(run.last_id(ix)),
        state: state(world, ix),
        is_isolated: is_isolated(world, ix),
        own_entry: entry_of(PeerIx::MYSELF),
        failing_peers: node
            .into_iter()
            .flat_map(|node| node.cluster().failing_peers())
            .filter_map(entry_of)
            .collect(),
        node_table: node.map_or(NodeTable::None, |node| NodeTable::Live(node, world.now())),
        entry_from_peers: None,
        is_link_up: node.is_some_and(|node| node.replication().link_is_up()),
        saved_entry: world.last_myself_line(ix).filter(|_| node.is_none()).map(|line| {
            NodeTableEntry {
                id: line.id,
                flags: line.flags,
                reports: 0,
                master: line.master,
                config_epoch: line.config_epoch,
                slots: Arc::new(line.slots),
            }
        }),
        candidate: candidate(run, ix),
    }
}

fn state(world: &World, ix: ContainerIx) -> ProcessState {
    match world.state(ix) {
        // The server is working through a backlog or waiting for its disk.
        ContainerState::Asleep(_)
            if world.local_slot_status(ix) != SlotStatus::Silent(NoReplyReason::Busy) =>
        {
            ProcessState::Up
        }
        ContainerState::Absent
        | ContainerState::Created
        | ContainerState::Starting
        | ContainerState::Exited(_) => ProcessState::Off,
        ContainerState::Loading => ProcessState::Loading,
        ContainerState::Running => ProcessState::Up,
        ContainerState::Asleep(_) | ContainerState::Paused => ProcessState::Paused,
    }
}

/// Whether a rule drops all traffic between this container and the rest.
fn is_isolated(world: &World, ix: ContainerIx) -> bool {
    let here = Place::Container(ix);
    let is_only_it =
        |group: &PlaceSet| matches!(group, PlaceSet::Only(places) if *places == [here]);
    world.rules().any(|rule| {
        rule.verdict == RuleEffect::Drop
            && (is_only_it(&rule.from) || is_only_it(&rule.to))
            && rule.both_ways
    })
}

/// The election that this server has under way, reconstructed from its log entries.
fn candidate(run: &Run, ix: ContainerIx) -> Option<Candidate> {
    let log = run.log();
    let entries = until(run.index().of(ix), log.len());
    let timeout = run.world().node(ix)?.config().election_timeout().micros();
    let mut latest_votes = None;
    for &index in entries.iter().rev().take(64) {
        match &log[index].kind {
            EntryKind::Server(ServerEvent::VoteReceived { votes, .. }) => {
                latest_votes = latest_votes.or(Some(*votes))
            }
            // A candidate gives up if it has too few votes by then. In Redis: `auth_timeout`.
            EntryKind::Server(ServerEvent::ElectionStarted { .. })
                if timeout < run.world().now().micros_since(log[index].at) =>
            {
                return None;
            }
            EntryKind::Server(ServerEvent::ElectionStarted { epoch, needed }) => {
                let votes = latest_votes.unwrap_or(0);
                return Some(Candidate { epoch: epoch.0, votes, needed: *needed });
            }
            EntryKind::Server(
                ServerEvent::ElectionWon { .. }
                | ServerEvent::Promoted { .. }
                | ServerEvent::BecameReplica { .. },
            )
            | EntryKind::Container(_) => return None,
            _ => {}
        }
    }
    None
}
