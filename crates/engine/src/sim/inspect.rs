//! The truth, for those who look: containers, packets in flight, clients. Changes nothing.

use super::World;
use super::client::ClientKind;
use super::entry::PacketNote;
use super::ids::ClientId;
use super::runtime::{Mode, RuntimeState};
use crate::cli::io::Request;
use crate::node::Node;
use crate::shapes::action::{Place, Rule};
use crate::shapes::spec::{ContainerIx, Latency};
use crate::shapes::{Message, NodeLine, Spec};
use crate::words::order::Arrange;
use crate::words::{NodeId, Time};
use std::collections::VecDeque;

/// What a container does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ContainerState {
    /// Compose has not made it yet.
    Absent,
    /// Made, never started.
    Created,
    /// Docker starts it, now or after a back-off.
    Starting,
    /// A server reads its files.
    Loading,
    /// It runs.
    Running,
    /// A server sleeps in a command until this moment.
    Asleep(Time),
    /// Frozen.
    Paused,
    /// Ended with this code.
    Exited(i32),
}

/// A client as one sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientView<'a> {
    /// Which.
    pub id: ClientId,
    /// Where it runs.
    pub place: Place,
    /// Whether it is `redis-cli` (and not a bare connection).
    pub is_program: bool,
    /// The prompt at which it waits for a line.
    pub prompt: Option<&'a str>,
    /// Whether it waits for messages that nobody asked for.
    pub listens: bool,
    /// Whether it is an application that keeps writing.
    pub writes: bool,
    /// Whether its server closed the connection: it finds out with its next command.
    pub cut: bool,
    /// The host and port of the node that a `redis-cli` talks to, connected or not.
    pub address: Option<(&'a str, i32)>,
}

impl World {
    /// What a container does. Absent for an index that is none.
    pub fn state(&self, ix: ContainerIx) -> ContainerState {
        let Some(runtime) = self.containers.get(usize::from(ix.0)) else {
            return ContainerState::Absent;
        };
        match &runtime.state {
            RuntimeState::Absent => ContainerState::Absent,
            RuntimeState::Created => ContainerState::Created,
            RuntimeState::Starting => ContainerState::Starting,
            RuntimeState::Loading => ContainerState::Loading,
            RuntimeState::Serving(process) => match process.mode {
                Mode::Live => ContainerState::Running,
                Mode::Asleep { until, .. } => ContainerState::Asleep(until),
                Mode::Frozen { .. } => ContainerState::Paused,
            },
            RuntimeState::Job(_) | RuntimeState::Idle => ContainerState::Running,
            RuntimeState::Exited(code) => ContainerState::Exited(*code),
        }
    }
    /// Whether a container runs, or starts.
    pub fn is_up(&self, ix: ContainerIx) -> bool {
        let runtime = self.containers.get(usize::from(ix.0));
        runtime.is_some_and(|own| own.is_up() || matches!(own.state, RuntimeState::Starting))
    }
    /// Whether a container runs without a network, because the container whose network it shares was stopped.
    pub fn has_lost_network(&self, ix: ContainerIx) -> bool {
        let runs = self.containers.get(usize::from(ix.0)).is_some_and(|own| own.is_up());
        runs && !self.is_connected(self.standpoint(Place::Container(ix)))
    }
    /// What a server that does not run believed of itself last, as its `nodes.conf` says.
    pub fn last_belief(&self, ix: ContainerIx) -> Option<NodeLine> {
        let server = self.server(ix)?;
        let conf = self.as_found(server, self.disks.get(&server.disk)?.nodes_conf.clone())?;
        let mine = conf.lines().find(|line| line.contains("myself"))?;
        mine.parse().ok()
    }
    /// The server in a container, if one serves there (or is frozen).
    pub fn node(&self, ix: ContainerIx) -> Option<&Node> {
        match &self.containers.get(usize::from(ix.0))?.state {
            RuntimeState::Serving(process) => Some(&process.node),
            _ => None,
        }
    }
    /// All servers that run, with their containers.
    pub fn nodes(&self) -> impl Iterator<Item = (ContainerIx, &Node)> {
        let indices = (0..self.containers.len()).map(|n| ContainerIx(n as u16));
        indices.filter_map(|ix| Some((ix, self.node(ix)?)))
    }
    /// All containers of the spec.
    pub fn container_ixs(&self) -> impl Iterator<Item = ContainerIx> + use<> {
        (0..self.containers.len()).map(|n| ContainerIx(n as u16))
    }
    /// The container with this name, service name, or number.
    pub fn find(&self, name: &str) -> Option<ContainerIx> {
        let spec: &Spec = &self.spec;
        spec.find(name)
    }
    /// The node id of a container's server: as it is, or as it last started.
    pub fn node_id(&self, ix: ContainerIx) -> Option<NodeId> {
        let live = self.node(ix).map(|node| node.cluster().myself());
        live.or_else(|| self.containers.get(usize::from(ix.0))?.node_id)
    }
    /// The container whose server has this node id.
    pub fn container_of(&self, id: NodeId) -> Option<ContainerIx> {
        self.container_ixs().find(|&ix| self.node_id(ix) == Some(id))
    }
    /// The container whose server has or had this node id: one that lost its files, or was reset, has another
    /// one since.
    pub fn had_id(&self, id: NodeId) -> Option<ContainerIx> {
        self.ids.get(&id).copied()
    }
    /// The name of a node for people: its service, or the first digits of an id nobody has.
    pub fn name_of(&self, id: NodeId) -> String {
        match self.container_of(id) {
            Some(ix) => self.name(ix).to_owned(),
            None => id.to_string()[..8].to_owned(),
        }
    }
    /// The name of a container for people: its service.
    pub fn name(&self, ix: ContainerIx) -> &str {
        self.spec.container(ix).map_or("?", |container| &container.service)
    }
    /// Packets in flight, by id.
    pub fn packets(&self) -> Vec<(PacketNote, Option<&Message>)> {
        let mut all: Vec<_> = self
            .network
            .packets
            .iter()
            .map(|packet| (self.describe(packet), packet.payload.message()))
            .collect();
        all.arrange_by(|(note, _)| note.id);
        all
    }
    /// Starts (or stops) remembering the packets that arrived last.
    pub fn watch_packets(&mut self, watch: bool) {
        self.network.arrived = watch.then(VecDeque::new);
    }
    /// The packets that arrived last, oldest first, if they are watched.
    pub fn arrived(&self) -> impl DoubleEndedIterator<Item = &PacketNote> {
        self.network.arrived.iter().flatten()
    }
    /// How many packets were sent since the start.
    pub fn packets_sent(&self) -> u64 {
        self.network.packets.sent()
    }
    /// The `redis-cli` that a container ran last, if it runs one.
    pub fn job_of(&self, ix: ContainerIx) -> Option<ClientId> {
        self.containers.get(usize::from(ix.0))?.job
    }
    /// How much a snapshot of it takes, roughly: views that nodes have of each other, and keys.
    pub fn weight(&self) -> u64 {
        let views: usize = self.nodes().map(|(_, node)| 20 + node.cluster().known()).sum();
        views as u64
    }
    /// The rules of the network, in the order they are asked.
    pub fn rules(&self) -> impl Iterator<Item = &Rule> {
        self.network.rules.iter()
    }
    /// How long packets take now.
    pub fn latency(&self) -> Latency {
        self.network.latency
    }
    /// How far the clock of a container's machine is ahead, in microseconds.
    pub fn clock_error(&self, ix: ContainerIx) -> i64 {
        let shows = self.clock(ix).0 as i64;
        shows - self.now.0 as i64
    }
    /// Clients that have not ended. A script is seen as the program that it waits for.
    pub fn clients(&self) -> impl Iterator<Item = ClientView<'_>> {
        self.clients.all.iter().map(|(&id, own)| {
            let client = self.clients.all.get(&self.clients.innermost(id)).unwrap_or(own);
            let view = ClientView {
                id,
                place: client.place,
                is_program: matches!(client.kind, ClientKind::Program(_) | ClientKind::Script(_)),
                prompt: None,
                listens: false,
                writes: false,
                cut: false,
                address: None,
            };
            match &client.kind {
                ClientKind::Plain(_) | ClientKind::Outside(_) => view,
                ClientKind::Script(job) => ClientView { prompt: job.prompt(), ..view },
                ClientKind::Program(program) => ClientView {
                    prompt: match &program.waiting {
                        Some(Request::ReadLine { prompt }) => Some(prompt.as_str()),
                        // The question was printed.
                        Some(Request::ReadBytes { .. }) => Some(""),
                        _ => None,
                    },
                    listens: matches!(program.waiting, Some(Request::Listen { .. })),
                    writes: World::is_application(program),
                    cut: program.is_cut(),
                    address: program.address(),
                    ..view
                },
            }
        })
    }
}
