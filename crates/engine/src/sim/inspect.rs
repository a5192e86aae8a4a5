//! Queries about the actual state of containers, packets and clients.

mod prediction;

use super::World;
use super::client::ClientKind;
use super::entry::PacketInfo;
use super::ids::ClientId;
use super::runtime::{Mode, RuntimeState};
use crate::node::Node;
use slotlab_client_tools::cli::io::Request;
use slotlab_common::model::action::{Place, Rule};
use slotlab_common::model::spec::{ContainerIx, Latency};
use slotlab_common::model::{Message, NodeLine, Spec};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{NodeId, Time};
use std::collections::VecDeque;

/// The state of a container, as returned by [`World::state`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ContainerState {
    /// The container has not been created, or was removed.
    Absent,
    /// The container was created but has not been started.
    Created,
    /// Docker is starting the container, or waiting to restart it.
    Starting,
    /// The server is loading its files and does not accept connections yet.
    Loading,
    /// The container's program is running.
    Running,
    /// The server is blocked until this time, for example by `DEBUG SLEEP`.
    Asleep(Time),
    /// The server is paused, as by `SIGSTOP`.
    Paused,
    /// The container's program exited with this code.
    Exited(i32),
}

/// The kind of input that a client waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AwaitedInput {
    /// A command of `redis-cli`, or the rest of a shell's command.
    Command,
    /// A command of a shell inside a container.
    ShellCommand,
    /// The `yes` that accepts what `redis-cli --cluster` proposes.
    Confirmation,
    /// Any other input, such as the answer to a question.
    Answer,
}

/// The state of a client, as returned by [`World::clients`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientView<'a> {
    /// The client's ID.
    pub id: ClientId,
    /// Where the client runs.
    pub place: Place,
    /// Whether it is a simulated program (`redis-cli`, a shell script or a workload), as opposed to
    /// a direct connection, an external client or a client of the page's Keys panel.
    pub is_program: bool,
    /// The prompt, if the client is waiting for input. It is empty if the client has already
    /// printed its question.
    pub prompt: Option<&'a str>,
    /// The kind of input that it waits for, if any.
    pub awaits: Option<AwaitedInput>,
    /// Whether the client is waiting for pushed messages, as after `SUBSCRIBE`.
    pub is_listening: bool,
    /// Whether the client writes continuously, as an [`Application`](super::Application) does.
    pub is_writing: bool,
    /// Whether a connection was closed while the client waits for input. It notices on its next
    /// command.
    pub is_disconnected: bool,
    /// The host and port of the node that a `redis-cli` talks to, connected or not.
    pub address: Option<(&'a str, i32)>,
}

impl World {
    /// The state of a container. An unknown index gives [`ContainerState::Absent`].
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
    /// Whether a container is starting, loading, running, blocked or paused. For whether its server
    /// accepts writes, use [`World::slot_status`].
    pub fn is_up(&self, ix: ContainerIx) -> bool {
        let runtime = self.containers.get(usize::from(ix.0));
        runtime.is_some_and(|it| it.is_up() || matches!(it.state, RuntimeState::Starting))
    }
    /// Whether a container runs without a network, because the container whose network it shares was stopped.
    pub fn has_lost_network(&self, ix: ContainerIx) -> bool {
        let is_running = self.containers.get(usize::from(ix.0)).is_some_and(|it| it.is_up());
        is_running && !self.is_connected(self.namespace_ref(Place::Container(ix)))
    }
    /// The `myself` line of the `nodes.conf` that a stopped server left on disk, if there is one.
    /// For a running server, use [`World::node`].
    pub fn last_myself_line(&self, ix: ContainerIx) -> Option<NodeLine> {
        let server = self.server(ix)?;
        let conf = self.own_nodes_conf(server, self.disks.get(&server.disk)?.nodes_conf.clone())?;
        let myself = conf.lines().find(|line| line.contains("myself"))?;
        myself.parse().ok()
    }
    /// The server in a container, even if it is paused.
    ///
    /// Returns `None` if the server is stopped or still loading, or the container runs another
    /// program.
    pub fn node(&self, ix: ContainerIx) -> Option<&Node> {
        match &self.containers.get(usize::from(ix.0))?.state {
            RuntimeState::Serving(process) => Some(&process.node),
            _ => None,
        }
    }
    /// Every server that [`World::node`] returns, with its container, in index order.
    pub fn nodes(&self) -> impl Iterator<Item = (ContainerIx, &Node)> {
        let indices = (0..self.containers.len()).map(|n| ContainerIx(n as u16));
        indices.filter_map(|ix| Some((ix, self.node(ix)?)))
    }
    /// The indices of all containers, including those that are stopped or are not servers.
    pub fn container_ixs(&self) -> impl Iterator<Item = ContainerIx> + use<> {
        (0..self.containers.len()).map(|n| ContainerIx(n as u16))
    }
    /// Finds a container by its name, or else by its Compose service name. The servers of
    /// [`World::ready`] have their ports as service names, such as `"7001"`.
    pub fn find(&self, name: &str) -> Option<ContainerIx> {
        let spec: &Spec = &self.spec;
        spec.find(name)
    }
    /// The node ID of a container's server. For a stopped server, the ID that it last started with.
    pub fn node_id(&self, ix: ContainerIx) -> Option<NodeId> {
        let live = self.node(ix).map(|node| node.cluster().myself());
        live.or_else(|| self.containers.get(usize::from(ix.0))?.node_id)
    }
    /// The container whose [`World::node_id`] is `id`.
    pub fn container_of(&self, id: NodeId) -> Option<ContainerIx> {
        self.container_ixs().find(|&ix| self.node_id(ix) == Some(id))
    }
    /// Like [`World::container_of`], but also finds former IDs. A server gets a new ID after
    /// `CLUSTER RESET HARD` or the loss of its `nodes.conf`.
    pub fn container_of_any_id(&self, id: NodeId) -> Option<ContainerIx> {
        self.ids.get(&id).copied()
    }
    /// A display name for a node: the [`World::name`] of its container, or the first eight
    /// characters of `id` if no container has that ID.
    pub fn name_of(&self, id: NodeId) -> String {
        match self.container_of(id) {
            Some(ix) => self.name(ix).to_owned(),
            None => id.to_string()[..8].to_owned(),
        }
    }
    /// The service name of a container, or `"?"` for an unknown index.
    pub fn name(&self, ix: ContainerIx) -> &str {
        self.spec.container(ix).map_or("?", |container| &container.service)
    }
    /// The packets in flight, ordered by ID. Cluster bus packets come with their message.
    pub fn packets(&self) -> Vec<(PacketInfo, Option<&Message>)> {
        let mut all: Vec<_> = self
            .network
            .packets
            .iter()
            .map(|packet| (self.describe(packet), packet.payload.message()))
            .collect();
        all.arrange_by(|(info, _)| info.id);
        all
    }
    /// Turns the recording of packets for [`World::recent_packets`] on or off, and clears what was
    /// recorded.
    pub fn watch_packets(&mut self, watch: bool) {
        self.network.recent_packets = watch.then(VecDeque::new);
    }
    /// The last 256 packets that were delivered or dropped, oldest first. Empty unless
    /// [`World::watch_packets`] is on.
    pub fn recent_packets(&self) -> impl DoubleEndedIterator<Item = &PacketInfo> {
        self.network.recent_packets.iter().flatten()
    }
    /// How many packets were sent since the start.
    pub fn packets_sent(&self) -> u64 {
        self.network.packets.sent()
    }
    /// The client that a container last started as its own program, such as a
    /// `redis-cli --cluster create` job.
    pub fn job_of(&self, ix: ContainerIx) -> Option<ClientId> {
        self.containers.get(usize::from(ix.0))?.job
    }
    /// A rough measure of a snapshot's size, based on how many nodes each node knows.
    pub fn snapshot_cost(&self) -> u64 {
        let views: usize = self.nodes().map(|(_, node)| 20 + node.cluster().known_count()).sum();
        views as u64
    }
    /// The active network rules in order of precedence, which is newest first.
    pub fn rules(&self) -> impl Iterator<Item = &Rule> {
        self.network.rules.iter()
    }
    /// The current one-way latency of the network.
    pub fn latency(&self) -> Latency {
        self.network.latency
    }
    /// How far a container's clock is ahead of [`World::now`], in microseconds. Negative if it is
    /// behind.
    pub fn clock_offset(&self, ix: ContainerIx) -> i64 {
        let reading_us = self.clock(ix).0 as i64;
        reading_us - self.now.0 as i64
    }
    /// The clients that have not ended. A shell script shows the state of the program that it is
    /// waiting for.
    pub fn clients(&self) -> impl Iterator<Item = ClientView<'_>> {
        self.clients.all.iter().map(|(&id, outer)| {
            let client = self.clients.all.get(&self.clients.innermost(id)).unwrap_or(outer);
            let view = ClientView {
                id,
                place: client.place,
                is_program: matches!(client.kind, ClientKind::Program(_) | ClientKind::Script(_)),
                prompt: None,
                awaits: None,
                is_listening: false,
                is_writing: false,
                is_disconnected: false,
                address: None,
            };
            match &client.kind {
                ClientKind::Direct(_) | ClientKind::External(_) => view,
                ClientKind::Application(it) => it.writer().map_or(view, |it| ClientView {
                    is_program: true,
                    is_writing: !it.is_finished(),
                    ..view
                }),
                ClientKind::Script(job) => {
                    ClientView { prompt: job.prompt(), awaits: job.awaited_input(), ..view }
                }
                ClientKind::Program(program) => ClientView {
                    prompt: match &program.pending_request {
                        Some(Request::ReadLine { prompt }) => Some(prompt.as_str()),
                        // The program has already printed its question.
                        Some(Request::ReadBytes { .. }) => Some(""),
                        _ => None,
                    },
                    awaits: program.awaited_input(),
                    is_listening: matches!(program.pending_request, Some(Request::Listen { .. })),
                    is_disconnected: program.is_disconnected(),
                    address: program.address(),
                    ..view
                },
            }
        })
    }
}
