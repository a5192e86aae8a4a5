//! What the stage needs to know of one server: the truth about its process, and what it believes.
//!
//! The two never mix: `state` is truth, `belief` is belief.

use crate::app::simulation::run::Run;
use crate::app::simulation::run::log_index::until;
use crate::node::Node;
use crate::node::cluster::PeerIx;
use crate::shapes::message::Flags;
use crate::shapes::spec::ContainerIx;
use crate::shapes::{Epoch, Fact};
use crate::sim::service::{Silence, SlotAnswer};
use crate::sim::{ContainerState, Group, Place, Verdict, What, World};
use crate::words::order::Gather;
use crate::words::{NodeId, SlotSet, Time};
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
    /// Whether rules of the network cut it off from everybody.
    pub isolated: bool,
    /// What it believes of itself, while it runs.
    pub me: Option<PeerBelief>,
    /// Whom it suspects or holds to have failed.
    pub doubts: Vec<PeerBelief>,
    /// What it believes of everybody.
    pub belief: Belief<'a>,
    /// What the others believe of it, while it does not answer: the newest of it ([`Members::new`]).
    pub theirs: Option<PeerBelief>,
    /// Whether it is a replica that follows its master's stream: it has a copy.
    pub linked: bool,
    /// What it believed of itself last, while it does not run: its files say that.
    pub last: Option<PeerBelief>,
    /// Its attempt to become master, if there is one.
    pub candidate: Option<Candidate>,
}

/// What a server believes of every node it knows. With a thousand nodes there are a million lines, of which a page
/// shows a few: they are read where they are.
#[derive(Clone, Debug, Default)]
pub enum Belief<'a> {
    /// Nothing: it does not run.
    #[default]
    None,
    /// The live table of a running node.
    Of(/** The node. */ &'a Node, /** The current time. */ Time),
    /// An explicit list of entries.
    Told(Vec<PeerBelief>),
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

/// What a node believes of one node.
#[derive(Clone, PartialEq, Debug)]
pub struct PeerBelief {
    /// Of whom.
    pub id: NodeId,
    /// Its flags.
    pub flags: Flags,
    /// How many masters it knows to miss this one, itself included if it is one.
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
    pub fn answers(&self) -> bool {
        self.state == ProcessState::Up
    }
    /// Its line about a node.
    pub fn line(&self, id: NodeId) -> Option<PeerBelief> {
        match &self.belief {
            Belief::None => None,
            Belief::Of(node, now) => line(node, *now, node.cluster().find(&id)?),
            Belief::Told(lines) => lines.iter().find(|line| line.id == id).cloned(),
        }
    }
    /// Its line about itself.
    pub fn myself(&self) -> Option<&PeerBelief> {
        self.me.as_ref()
    }
    /// All its lines; none while it does not run.
    pub fn lines(&self) -> Vec<PeerBelief> {
        match &self.belief {
            Belief::None => Vec::new(),
            Belief::Of(node, now) => {
                node.cluster().peers().filter_map(|(ix, _)| line(node, *now, ix)).collect()
            }
            Belief::Told(lines) => lines.clone(),
        }
    }
    /// Whether it knows anybody but itself.
    pub fn has_met(&self) -> bool {
        match &self.belief {
            Belief::None => false,
            Belief::Of(node, _) => {
                node.cluster().peers().filter(|(_, peer)| !peer.in_handshake()).nth(1).is_some()
            }
            Belief::Told(lines) => 1 < lines.len(),
        }
    }
    /// Whether it was told to meet another node, and its first handshake is under way.
    pub(crate) fn is_joining(&self) -> bool {
        self.is_alone() && matches!(self.belief, Belief::Of(node, _) if 1 < node.cluster().known())
    }
    /// Whether it runs, and knows only itself.
    pub fn is_alone(&self) -> bool {
        !matches!(self.belief, Belief::None) && !self.has_met()
    }
}

/// What a node believes of one that it knows; nothing of a handshake.
fn line(node: &Node, now: Time, ix: PeerIx) -> Option<PeerBelief> {
    let cluster = node.cluster();
    let peer = cluster.peer(ix);
    let reports = || {
        let own = u32::from(!cluster.me().slots().is_empty());
        let timeout = node.config().cluster_node_timeout;
        cluster.failure_reports(now, ix, timeout) as u32 + own
    };
    (!peer.in_handshake()).then(|| PeerBelief {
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

/// All servers of the lab; whom anybody suspects or holds to have failed; and the first place of each id.
#[derive(Clone, Debug, Default)]
pub struct Members<'a>(pub Vec<Member<'a>>, BTreeSet<NodeId>, BTreeMap<NodeId, usize>);

/// What the others think of a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Opinions {
    /// How many suspect it.
    pub pfail: u32,
    /// The only master that does, by its place.
    pub only: Option<usize>,
    /// How many hold that it failed.
    pub fail: u32,
    /// How many have an opinion at all.
    pub of: u32,
    /// How many masters with slots miss it, as far as one node has heard: only they count towards FAIL,
    pub masters: u32,
    /// and so many of them must agree.
    pub needed: u32,
}

impl<'a> Members<'a> {
    /// The servers that the page shows, as they are now.
    pub fn of(run: &'a Run) -> Members<'a> {
        let servers = run.shown_servers().iter().enumerate();
        Members::new(servers.map(|(place, &ix)| member(run, run.shown_name(place), ix)).collect())
    }
    /// The same with the removed servers.
    pub(crate) fn all(run: &'a Run) -> Members<'a> {
        let servers = run.servers().iter().enumerate();
        Members::new(servers.map(|(place, &ix)| member(run, run.name(place), ix)).collect())
    }
    /// These servers, with what they know of those among them that do not answer.
    pub fn new(members: Vec<Member<'a>>) -> Members<'a> {
        let doubted = members.iter().flat_map(|member| member.doubts.iter().map(|line| line.id));
        let doubted = doubted.gather();
        let places = members.iter().enumerate().rev();
        let places = places.filter_map(|(place, member)| Some((member.id?, place))).gather();
        let mut members = Members(members, doubted, places);
        for place in 0..members.0.len() {
            if !members.0[place].answers() {
                members.0[place].theirs = members.newest_peer_entry(place);
            }
        }
        members
    }
    /// Whether anybody suspects this node, or holds that it failed.
    pub fn is_doubted(&self, id: NodeId) -> bool {
        self.1.contains(&id)
    }
    /// The entry with the highest config epoch that a responding server has for this one.
    fn newest_peer_entry(&self, place: usize) -> Option<PeerBelief> {
        let about = &self.0[place];
        let others = self.0.iter().filter(|other| other.answers() && other.ix != about.ix);
        others.filter_map(|other| other.line(about.id?)).max_by_key(|line| line.config_epoch)
    }
    /// The member in this container.
    pub fn get(&self, ix: ContainerIx) -> Option<&Member<'a>> {
        self.0.iter().find(|member| member.ix == ix)
    }
    /// The place in the list of the member with this id.
    pub fn place(&self, id: NodeId) -> Option<usize> {
        self.2.get(&id).copied()
    }
    /// A node's name; the first digits of its id if it is nobody's here.
    pub fn name(&self, id: NodeId) -> String {
        match self.place(id) {
            Some(place) => self.0[place].name.clone(),
            None => id.to_string()[..8].to_owned(),
        }
    }
    /// The freshest line about a member: its own while it answers, for who is frozen knows nothing new; else the one of a running other with
    /// the highest config epoch, or what its own files say.
    pub fn line<'m>(&self, about: &'m Member<'a>) -> Option<&'m PeerBelief> {
        if matches!(about.state, ProcessState::Up | ProcessState::Loading)
            && let Some(own) = about.myself()
        {
            return Some(own);
        }
        let theirs = about.theirs.as_ref();
        // A replica that died before its first packet told of it is a master without slots to the others.
        let unheard = |line: &&PeerBelief| line.slots.is_empty() && !line.flags.has(Flags::REPLICA);
        let last = about.last.as_ref();
        match (theirs, last) {
            (Some(line), Some(last)) if unheard(&line) && last.flags.has(Flags::REPLICA) => {
                Some(last)
            }
            (theirs, last) => theirs.or(last),
        }
    }
    /// The place of a member's master, as itself or the others hold it.
    pub fn master_of(&self, about: &Member) -> Option<usize> {
        self.place(self.line(about)?.master?)
    }
}

fn member<'a>(run: &'a Run, name: &str, ix: ContainerIx) -> Member<'a> {
    let world = run.world();
    let spec = world.spec();
    let container = spec.container(ix).map(|c| c.name.clone()).unwrap_or_default();
    let node = world.node(ix);
    let of = |ix| node.and_then(|node| line(node, world.now(), ix));
    Member {
        ix,
        container,
        name: name.to_owned(),
        port: node.map(|n| n.config().port).unwrap_or_default(),
        cluster_ok: node.map(|n| n.cluster().state_ok()),
        id: node.map(|n| n.cluster().myself()).or(run.last_id(ix)),
        state: state(world, ix),
        isolated: is_isolated(world, ix),
        me: of(PeerIx::MYSELF),
        doubts: node.into_iter().flat_map(|node| node.cluster().missed()).filter_map(of).collect(),
        belief: node.map_or(Belief::None, |node| Belief::Of(node, world.now())),
        theirs: None,
        linked: node.is_some_and(|node| node.replication().link_is_up()),
        last: world.last_belief(ix).filter(|_| node.is_none()).map(|line| PeerBelief {
            id: line.id,
            flags: line.flags,
            reports: 0,
            master: line.master,
            config_epoch: line.config_epoch,
            slots: Arc::new(line.slots),
        }),
        candidate: candidate(run, ix),
    }
}

fn state(world: &World, ix: ContainerIx) -> ProcessState {
    match world.state(ix) {
        // It works through what has piled up, or waits for its disk.
        ContainerState::Asleep(_)
            if world.answer_beside(ix) != SlotAnswer::Silent(Silence::Busy) =>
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

/// Whether a rule drops what goes between it and everybody else.
fn is_isolated(world: &World, ix: ContainerIx) -> bool {
    let here = Place::Container(ix);
    let alone = |group: &Group| matches!(group, Group::These(places) if *places == [here]);
    world.rules().any(|rule| {
        rule.verdict == Verdict::Drop && (alone(&rule.from) || alone(&rule.to)) && rule.both_ways
    })
}

/// Its running election, as its own facts tell.
fn candidate(run: &Run, ix: ContainerIx) -> Option<Candidate> {
    let log = run.log();
    let mine = until(run.index().of(ix), log.len());
    let timeout = run.world().node(ix)?.config().voting_time().micros();
    let mut heard = None;
    for &place in mine.iter().rev().take(64) {
        match &log[place].what {
            What::Fact(Fact::VoteReceived { votes, .. }) => heard = heard.or(Some(*votes)),
            // Whoever has too few votes by then gives up. In Redis: `auth_timeout`.
            What::Fact(Fact::ElectionStarted { .. })
                if timeout < run.world().now().micros_since(log[place].at) =>
            {
                return None;
            }
            What::Fact(Fact::ElectionStarted { epoch, needed }) => {
                let votes = heard.unwrap_or(0);
                return Some(Candidate { epoch: epoch.0, votes, needed: *needed });
            }
            What::Fact(
                Fact::ElectionWon { .. } | Fact::Promoted { .. } | Fact::BecameReplica { .. },
            )
            | What::Life(_) => return None,
            _ => {}
        }
    }
    None
}
