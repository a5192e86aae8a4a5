//! The simulated cluster: servers, containers, networks and clients in virtual time.
//!
//! A [`World`] holds the whole state of one simulation. Change it by applying an [`Action`], such
//! as killing a server, and by advancing its time. It reports each event as an [`Entry`] to a
//! [`Log`] that you provide.
//!
//! A simulation is deterministic: the same specification, seed and calls give the same result.
//! Events that are due at the same time run in the order in which they were scheduled.
//!
//! Each server knows only what has reached it over the simulated network, so its view
//! ([`World::node`]) can be out of date. For the actual state of the cluster, use [`World::state`],
//! [`World::availability`] and [`World::history`].
//!
//! # Terms
//!
//! - A *container* runs one program, usually a server, and is identified by a [`ContainerIx`]. A
//!   server that runs without Docker also counts as a container.
//! - The *host* is the simulated machine that runs the containers ([`Place::Host`]).
//! - A *direct connection* is a client that your code controls ([`World::open`]).
//! - An *external client* is a real program whose bytes are relayed into the simulation with
//!   [`Action::Dial`] and [`Action::Bytes`], as `slotlab serve` does.

pub mod access;
mod add_server;
mod apply;
pub mod availability;
pub mod client;
mod clock;
mod connection;
mod container;
mod container_record;
mod delivery;
mod deployment;
pub mod docker;
pub mod entry;
mod event_queue;
mod health;
pub mod history;
mod ids;
mod inbox;
mod inner_programs;
mod inspect;
mod join;
pub mod key_census;
mod link_restore;
mod log_cause;
mod nagle;
mod network;
mod new_address;
mod packet;
mod pins;
mod power;
mod prefetch;
mod process;
mod reachability;
mod ready;
mod removal;
mod round;
mod route;
mod runtime;
mod send;
mod serve;
mod socket_buffers;
pub mod terminal;
mod timing;
mod transport;
mod up;
mod wheel;

pub use availability::SlotAvailability;
pub use client::DialState;
pub use entry::{
    Cause, ContainerEvent, Entry, EntryData, EntryKind, EntrySource, ExternalReply, Log,
    PacketEvent, PacketInfo, PacketKind,
};
pub use ids::{ActionResult, ClientId, EntryId, PacketId};
pub use log_cause::find_cause;
pub use slotlab_client_tools::workload;
pub use slotlab_common::model::action::{Action, ClockChange, Place, PlaceSet, Rule, RuleEffect};
pub use slotlab_common::model::refusal::Refusal;
pub use workload::{Application, Load, Report, Write, WriteOutcome};

pub use inspect::{AwaitedInput, ClientView, ContainerState};

use crate::node::cluster::LoadedConf;
use crate::node::io::Outbox;
use crate::node::persistence::Disk;
use client::ActiveClients;
use connection::Connections;
use entry::Trace;
use event_queue::{Event, EventQueue, QueueItem, QueuePosition};
use history::expected_keys::ExpectedKeys;
use history::{ClientConnections, History, SurvivalTracker};
use link_restore::LinkRestore;
use network::NetworkState;
use runtime::{Runtime, ServingState};
use slotlab_common::model::pins::Pins;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::{ServerEvent, Spec};
use slotlab_common::primitives::{NodeId, Rng, Seed, Time};
use socket_buffers::SocketBuffers;
use std::any::Any;
use std::collections::BTreeMap;
use std::sync::Arc;

/// One simulation: its servers, network, clients and virtual clock.
///
/// | To | Use |
/// |---|---|
/// | Create a cluster | [`ready`](Self::ready), [`new`](Self::new) |
/// | Advance time | [`run_until`](Self::run_until), [`step_event`](Self::step_event) |
/// | Inject a fault or start a client | [`apply`](Self::apply) |
/// | Send Redis commands | [`open`](Self::open), then [`call`](Self::call) or [`send`](Self::send) |
/// | Look at a server | [`find`](Self::find), [`state`](Self::state), [`node`](Self::node) |
/// | See which slots accept writes | [`availability`](Self::availability) |
/// | Find lost writes | [`history`](Self::history), [`survival`](Self::survival) |
///
/// A world does not keep its log. Where a method takes a [`Log`], pass a `&mut Vec<Entry>` to
/// collect the entries, or `&mut ()` to discard them.
///
/// A clone is an independent snapshot that shares unchanged data with the original.
///
/// # Cluster health
///
/// | Method | Servers checked | Condition |
/// |---|---|---|
/// | [`is_ok_for`](Self::is_ok_for) | Those given | Each is running and has `cluster_state:ok` |
/// | [`has_formed`](Self::has_formed) | Those given | `is_ok_for`, and each owns slots or is a replica |
/// | [`is_fully_synced`](Self::is_fully_synced) | Those given | `has_formed`, and each replica's link is up |
/// | [`is_settled`](Self::is_settled) | All running | Each has `cluster_state:ok`, each replica's link is up, and all agree on the topology |
///
/// All four read the servers' own views, and a paused server counts with its last view. They can
/// therefore stay true after a fault until a server detects it, whereas [`availability`](Self::availability)
/// changes at once.
#[derive(Clone, Debug)]
pub struct World {
    spec: Arc<Spec>,
    seed: Seed,
    now: Time,
    event_queue: EventQueue,
    containers: Vec<Runtime>,
    /// The files of stopped servers, by data directory.
    disks: BTreeMap<String, Disk>,
    /// The parsed [`Spec::shared_nodes_conf`], cached on first use. The inner `None` means that it cannot be parsed.
    shared_conf: Option<Option<Arc<LoadedConf>>>,
    /// Progress of restoring the bus links of servers that were already running before the simulation began.
    link_restore: Option<LinkRestore>,
    network: NetworkState,
    /// The addresses that each server has left by [`Action::new_address`].
    address_changes: Arc<BTreeMap<ContainerIx, Vec<new_address::AddressChange>>>,
    socket_buffers: SocketBuffers,
    connections: Connections,
    clients: ActiveClients,
    /// The number of log entries so far.
    entry_count: u64,
    /// The number of replies sent to external clients so far.
    external_reply_count: u64,
    /// How many server processes were started.
    process_count: u32,
    /// How many events were handled.
    events_handled: u64,
    /// Every node ID that a server has ever had, with its container.
    ids: Arc<BTreeMap<NodeId, ContainerIx>>,
    /// The random outcomes that a transcript fixes.
    pins: Option<Arc<Pins>>,
    /// The last slot claims of servers whose process is gone. They stay valid until another node claims the slots.
    stopped_claims: Arc<BTreeMap<NodeId, (ContainerIx, ServingState)>>,
    /// A counter that increases whenever slot availability may have changed.
    availability_revision: u64,
    /// The number of event loop iterations finished by all processes. The output of one iteration counts as a single
    /// `write` per socket.
    rounds: u64,
    /// The outbox that all nodes share. Between iterations it is empty, except for the table of node cards that gossip
    /// entries refer to.
    outbox: Outbox,
    /// The servers of each host, if the lab names them. Nothing that is simulated depends on it.
    hosts: Option<Arc<[Vec<ContainerIx>]>>,
    /// Data that a higher layer passes along with the world. Nothing that is simulated depends on it.
    annotation: Option<Arc<dyn Any + Send + Sync>>,
    /// Shell state that persists between command lines.
    terminal: Arc<terminal::TerminalState>,
    /// The exit code of the last `redis-cli` that the user ran without a shell. It is the next line's `$?`.
    last_exit_code: Option<i32>,
    /// How often a script has changed the spec.
    spec_revision: u64,
    /// The history of client operations, and the state used to build it. Nothing that is simulated depends on these
    /// fields.
    history: History,
    client_connections: ClientConnections,
    tracker: SurvivalTracker,
    expected_keys: ExpectedKeys,
}

/// The world's own RNG streams. Container streams start at `CONTAINERS_STREAM`.
const NETWORK_STREAM: u64 = 1;
const DOCKER_STREAM: u64 = 2;
const CONTAINERS_STREAM: u64 = 1000;

/// Asserts that a world is `Send`, so that it can move to a Web Worker or to a thread that searches for faults.
const _: fn() = || {
    fn is_send<T: Send>() {}
    is_send::<World>();
};

impl World {
    /// Creates a simulation of `spec` at the time `spec.start`.
    ///
    /// No server is running yet. The containers start as time advances, as they do after
    /// `docker compose up`. For a cluster that is already formed, use [`World::ready`].
    pub fn new(spec: &Spec, seed: Seed) -> World {
        let spec = Arc::new(spec.clone());
        let stream = |ix: usize| Rng::new(seed, CONTAINERS_STREAM + ix as u64);
        let mut world = World {
            now: spec.start,
            event_queue: EventQueue::default(),
            containers: (0..spec.containers.len()).map(|ix| Runtime::new(stream(ix))).collect(),
            disks: BTreeMap::new(),
            shared_conf: None,
            link_restore: None,
            network: NetworkState::new(&spec, Rng::new(seed, NETWORK_STREAM)),
            address_changes: Arc::default(),
            socket_buffers: SocketBuffers::default(),
            connections: Connections::default(),
            clients: ActiveClients::default(),
            entry_count: 0,
            external_reply_count: 0,
            process_count: 0,
            events_handled: 0,
            ids: Arc::default(),
            pins: None,
            stopped_claims: Arc::default(),
            availability_revision: 0,
            rounds: 0,
            outbox: Outbox::default(),
            hosts: None,
            annotation: None,
            terminal: Arc::default(),
            last_exit_code: None,
            spec_revision: 0,
            history: History::default(),
            client_connections: ClientConnections::default(),
            tracker: SurvivalTracker::default(),
            expected_keys: ExpectedKeys::default(),
            spec,
            seed,
        };
        let spec = world.spec.clone();
        for (_, server) in spec.servers() {
            let shared = || spec.shared_nodes_conf.clone().filter(|_| server.node_id.is_some());
            let nodes_conf = server.nodes_conf.as_deref().map(Arc::from).or_else(shared);
            if nodes_conf.is_some() {
                world.disks.insert(server.disk.clone(), Disk { nodes_conf, ..Disk::default() });
            }
        }
        world.register_down_servers();
        world.compose_up(Rng::new(seed, DOCKER_STREAM));
        world
    }
    /// The current virtual time.
    pub fn now(&self) -> Time {
        self.now
    }
    /// The specification of the containers and networks, including any that were added since the
    /// start.
    pub fn spec(&self) -> &Spec {
        &self.spec
    }
    /// The seed that the world was created with.
    pub fn seed(&self) -> Seed {
        self.seed
    }
    /// Reseeds all RNG streams. Each new stream also depends on the old one, so that no node ID is generated twice.
    pub(crate) fn reseed(&mut self, Seed(seed): Seed) {
        let reseed = |rng: &mut Rng| *rng = Rng::new(Seed(rng.next_u64()), seed);
        reseed(&mut self.network.rng);
        for container in &mut self.containers {
            reseed(&mut container.rng);
            if let runtime::RuntimeState::Serving(process) = &mut container.state {
                reseed(&mut process.node_mut().rng);
            }
        }
    }
    /// Stores `key`, with itself as the value, directly in a running server's keyspace.
    pub(crate) fn insert_probe(&mut self, ix: ContainerIx, key: &bytes::Bytes) {
        if let Some(process) = self.process_mut(self.pid(ix)) {
            let value = slotlab_keyspace::Value::Text(key.clone().into());
            process.node_mut().keyspace.put(key, value, None);
        }
    }
    /// Attaches data that [`World::annotation`] returns.
    pub fn annotate(&mut self, data: Arc<dyn Any + Send + Sync>) {
        self.annotation = Some(data);
    }
    /// The attached data, if it has this type.
    pub fn annotation<T: Any>(&self) -> Option<&T> {
        self.annotation.as_ref()?.downcast_ref()
    }
    /// The time of the next scheduled event, or `None` if there is none.
    pub fn next_event_time(&self) -> Option<Time> {
        self.event_queue.next_time()
    }
    /// The number of timer and packet events processed so far. Most events write no log entry.
    pub fn events_handled(&self) -> u64 {
        self.events_handled
    }

    /// Processes every event up to and including `until`, then sets the clock to `until`.
    ///
    /// Entries are written to `log`. Does nothing if `until` is in the past.
    pub fn run_until(&mut self, until: Time, log: &mut dyn Log) {
        while self.step_event(until, log) {}
        self.now = self.now.max(until);
    }
    /// Advances the clock to the next event and processes it, if it is due at or before `until`.
    ///
    /// Returns `false`, and leaves the clock unchanged, if there is no such event.
    pub fn step_event(&mut self, until: Time, log: &mut dyn Log) -> bool {
        let Some((QueuePosition { at, seq }, next)) = self.event_queue.take(until) else {
            return false;
        };
        assert!(self.now <= at, "simulated time never runs backwards");
        self.now = at;
        self.events_handled += 1;
        match next {
            QueueItem::Arrival(slot) => self.deliver(slot, seq, log),
            QueueItem::Event(event) => self.handle(event, log),
        }
        self.check_survival(log);
        true
    }

    #[inline(never)]
    fn handle(&mut self, event: Event, log: &mut dyn Log) {
        self.prefetch_next_to_wake();
        match event {
            Event::Cron(pid) => self.cron_due(pid, log),
            Event::Wake(pid) => self.wake_process(pid, log),
            Event::RestoreLinks { ix } => self.restore_links(ix),
            Event::Ready(pid) => self.server_ready(pid, log),
            Event::KillStopped(pid) => self.kill_stopped(pid, log),
            Event::StartWaiting => self.start_waiting(log),
            Event::HealthCheck(pid) => self.health_check(pid),
            Event::StartJob(pid) => self.start_container_job(pid, log),
            Event::Create { ix } => self.create(ix, log),
            Event::Start(pid) => self.start_due(pid, log),
            Event::Started(pid) => self.container_started(pid, log),
            Event::Retransmit { to, attempt } => self.retransmit(to, attempt, log),
            Event::Acknowledged { to } => self.uncork(to, log),
            Event::SendBufferSpace { to } => self.check_send_space(to, log),
            Event::Unreachable { conn } => self.unreachable(conn, log),
            Event::WakeProgram { client, wake_seq } => self.wake_program(client, wake_seq, log),
        }
    }

    /// Appends an entry to the log and returns its ID.
    fn log_entry(
        &mut self,
        source: EntrySource,
        kind: EntryKind,
        trace: &mut Trace<'_>,
    ) -> EntryId {
        self.entry_count += 1;
        let id = EntryId(self.entry_count);
        let entry = Entry::from(EntryData { id, at: self.now, source, kind, cause: trace.cause });
        match (&entry.kind, entry.source) {
            (EntryKind::Container(_), _) => self.note_claim_change(),
            (EntryKind::Action(_), _) => self.availability_revision += 1,
            (EntryKind::Server(ServerEvent::Forgotten { peer }), _) => {
                self.drop_preserved_claim(*peer)
            }
            (
                EntryKind::Server(ServerEvent::DirtyKeysDeleted { .. }),
                EntrySource::Container(ix),
            ) => self.track_dropped_keys(ix),
            _ => {}
        }
        self.record(&entry);
        trace.log.entry(entry);
        id
    }
}
