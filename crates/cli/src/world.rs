//! The thread that owns the simulation in `slotlab serve`. It advances simulated time with the clock, and handles the
//! events from the sockets.
//!
//! Each turn of its loop runs the simulation events that are due, handles the socket events, and sends the replies.
//! Socket events of one turn happen at the same simulated time, in the order in which they arrived.
//!
//! The world changes only through time and actions, and every action is recorded with its time until the recording is
//! full. On a machine that is too slow for the chosen speed, the simulation slows down but never skips events.

mod commands;
mod control;
mod ports;
mod startup;
mod translation;

use crate::addresses::has_address;
use crate::args::PrintMode;
use crate::boot::{PortMap, ServePlan};
use crate::clock::PacedClock;
use crate::host::Host;
use crate::programs::Programs;
use crate::record::Recorder;
use crate::split::{RequestPiece, Splitter};
use bytes::Bytes;
use slotlab_common::model::action::ActionCategory;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Reply, Seed, Time};
use slotlab_engine::script::{PacketWait, line};
use slotlab_engine::sim::availability::AvailabilitySamples;
use slotlab_engine::sim::{
    Action, ActionResult, ClientId, Entry, EntryKind, ExternalReply, Log, Refusal, World,
};
use slotlab_engine::story::Stories;
use slotlab_engine::timeline::Recording;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::net::{SocketAddr, SocketAddrV4};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender};
use std::time::{Duration, Instant};
use tokio::sync::mpsc::UnboundedSender;
use tokio::sync::{Notify, OwnedSemaphorePermit};
use translation::PendingReply;

/// Identifies a real connection.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct SocketId(pub(crate) u64);

/// The simulation's handle for sending replies to a real connection. Dropping it closes the connection.
#[derive(Debug)]
pub(crate) struct ReplyChannel {
    pub(crate) sender: UnboundedSender<Bytes>,
    /// The number of queued bytes that have not been written to the socket yet.
    pub(crate) unsent_bytes: Arc<AtomicUsize>,
    /// Closes the connection at once, discarding the queued bytes.
    pub(crate) abort: Arc<Notify>,
    /// Whether the connection is closed with a TCP reset.
    pub(crate) is_reset: Arc<AtomicBool>,
    /// The connection's share of the connection limit. It is released when both the socket task and the simulation have
    /// dropped it.
    pub(crate) _permit: Arc<OwnedSemaphorePermit>,
}

/// A message from the socket tasks to the simulation thread.
#[derive(Debug)]
pub(crate) enum SocketEvent {
    /// A client connected to the server at `to`, or to the control port if `to` is `None`.
    Opened { socket: SocketId, to: Option<SocketAddrV4>, local: SocketAddr, line: ReplyChannel },
    /// A client sent bytes. The permit is dropped once they are handled, which allows another read.
    Received { socket: SocketId, bytes: Bytes, permit: OwnedSemaphorePermit },
    /// This many reply bytes were written to the socket.
    Written { socket: SocketId, bytes: u64 },
    /// The connection was closed.
    Closed { socket: SocketId },
    /// Stop the simulation.
    Stop,
}

/// The longest real time spent on simulation events, or on socket events, before switching to the other kind.
const TIME_SLICE: Duration = Duration::from_millis(20);
/// The number of events handled between two readings of the wall clock.
const EVENTS_PER_CLOCK_CHECK: u32 = 256;
/// If the simulation falls behind by more than this much real time, the clock is set back to it.
const MAX_LAG: Duration = Duration::from_secs(1);
/// The maximum number of socket events in one turn.
const MAX_MESSAGES: usize = 4096;

/// Reads the requests of a connection.
#[derive(Debug)]
enum Reader {
    Server(Splitter),
    Control(control::ControlReader),
}

/// One real connection.
#[derive(Debug)]
struct RealConnection {
    client: ClientId,
    replies: ReplyChannel,
    reader: Reader,
    /// The address that the client connected to.
    local: SocketAddr,
    /// Bytes that address translation removed from replies, and that have not been reported to the world as written
    /// yet.
    removed_bytes: usize,
}

/// Collects the replies and log entries that the world produces while it runs.
#[derive(Debug, Default)]
struct Collector {
    replies: BTreeMap<ClientId, Vec<u8>>,
    pending: BTreeMap<ClientId, Vec<PendingReply>>,
    /// The port for nodes that have none; None if addresses are not translated.
    fallback_port: Option<u16>,
    /// The clients that the world has disconnected, each with whether that happened in the middle of a reply.
    disconnected: Vec<(ClientId, bool)>,
    /// The disconnected clients whose connection was reset.
    reset: BTreeSet<ClientId>,
    /// The log entries that are waiting to be printed.
    entries: Vec<Entry>,
    /// The entries that may belong to a failure's story, and that `Stories` has not read yet.
    story_entries: Vec<Entry>,
    print_mode: PrintMode,
    /// Whether a server may have opened or closed its port.
    ports_may_have_changed: bool,
    /// Whether a server has moved since the addresses were last translated.
    has_new_addresses: bool,
    /// The output of the programs that real clients wait for.
    programs: Programs,
}

impl Log for Collector {
    fn entry(&mut self, entry: Entry) {
        let is_cluster_event = match &entry.kind {
            EntryKind::Container(_) | EntryKind::Server(_) | EntryKind::KeysAdded { .. } => true,
            EntryKind::Action(action) => action.is_fault(),
            _ => false,
        };
        self.ports_may_have_changed |= is_cluster_event;
        self.has_new_addresses |= matches!(entry.action(), Some(Action::NewAddress(_)));
        self.programs.collect_output(&entry);
        if is_cluster_event || matches!(entry.kind, EntryKind::Write(_)) {
            self.story_entries.push(entry.clone());
        }
        let is_printed = match (self.print_mode, &entry.kind) {
            (PrintMode::Nothing, _) | (PrintMode::Events, EntryKind::Logged(_)) => false,
            (PrintMode::Logs, kind) => matches!(kind, EntryKind::Logged(_)),
            // Printing every command of every client would be too much.
            (PrintMode::Events, EntryKind::Action(action)) => {
                action.category() != ActionCategory::Connection
            }
            (PrintMode::Events, _) => true,
        };
        if is_printed {
            self.entries.push(entry);
        }
    }
    fn answer(&mut self, ExternalReply { to, reply, protocol, .. }: ExternalReply<'_>) {
        let output = self.replies.entry(to).or_default();
        if self.fallback_port.is_some() && has_address(reply) {
            let pending = PendingReply { offset: output.len(), reply: reply.clone(), protocol };
            self.pending.entry(to).or_default().push(pending);
        } else {
            reply.encode_into(protocol, output);
        }
    }
    fn connection_reset(&mut self, client: ClientId) {
        self.reset.insert(client);
    }
    fn hung_up(&mut self, client: ClientId, is_mid_reply: bool) {
        self.disconnected.push((client, is_mid_reply));
    }
}

impl Collector {
    /// Queues a reply that comes from Slotlab and not from a server. It must be the same in RESP2 and RESP3.
    fn queue_reply(&mut self, client: ClientId, reply: &Reply) {
        reply.encode_into(Protocol::Resp2, self.replies.entry(client).or_default());
    }
}

/// The simulated world, with its clock, its recording and the real connections to it.
#[derive(Debug)]
pub(crate) struct Simulation {
    pub(crate) world: World,
    pub(crate) clock: PacedClock,
    pub(crate) recorder: Recorder,
    pub(crate) host: Host,
    collector: Collector,
    /// The history of which slots were served, since `Stories` last read it.
    service_history: AvailabilitySamples,
    stories: Stories,
    connections: BTreeMap<SocketId, RealConnection>,
    sockets: BTreeMap<ClientId, SocketId>,
    ports: Vec<(PortMap, bool)>,
    /// See [`ServePlan::bind`].
    bind: std::net::IpAddr,
    /// See [`ServePlan::assigned_ports`].
    assigned_ports: BTreeMap<ContainerIx, u16>,
    /// Whether address translation begins when a node leaves the address that is served.
    pub(crate) translates_new_addresses: bool,
    port_changes: UnboundedSender<PortChange>,
    /// The clients that wait for a packet, each with the packet to catch and a deadline.
    packet_waiters: Vec<(ClientId, PacketWait, Time)>,
}

impl Simulation {
    /// Builds the world of `plan`, and joins its servers if that is planned.
    pub(crate) fn boot(
        plan: &ServePlan,
        seed: Seed,
        speed: f64,
        print_mode: PrintMode,
        port_changes: UnboundedSender<PortChange>,
    ) -> Result<Simulation, String> {
        let hosts = plan.hosts.iter().map(|host| host.servers.clone()).collect();
        let world = World::new(&plan.spec, seed).with_hosts(hosts);
        let mut simulation = Simulation {
            clock: PacedClock::start(world.now(), speed),
            recorder: Recorder::new(&plan.spec, seed),
            host: Host::default(),
            world,
            collector: Collector {
                print_mode,
                entries: Vec::new(),
                ports_may_have_changed: true,
                ..Collector::default()
            },
            service_history: AvailabilitySamples::default(),
            stories: Stories::default(),
            connections: BTreeMap::new(),
            sockets: BTreeMap::new(),
            ports: plan.port_maps.iter().map(|&port_map| (port_map, false)).collect(),
            bind: plan.bind,
            assigned_ports: plan.assigned_ports.clone(),
            translates_new_addresses: false,
            port_changes,
            packet_waiters: Vec::new(),
        };
        if let Some(create) = &plan.create {
            simulation.join(create)?;
        }
        simulation.clock = PacedClock::start(simulation.world.now(), speed);
        Ok(simulation)
    }

    /// Turns on address translation, so that replies name ports of this process.
    pub(crate) fn translate_addresses(&mut self, fallback_port: u16) {
        self.collector.fallback_port = Some(fallback_port);
    }

    /// Runs the main loop until `SocketEvent::Stop`, and returns the recording and the final world.
    pub(crate) fn run(mut self, messages: &Receiver<SocketEvent>) -> (Recorder, World) {
        loop {
            let first = match self.time_to_next_event() {
                Some(wait) => messages.recv_timeout(wait),
                None => messages.recv().map_err(|_| RecvTimeoutError::Disconnected),
            };
            self.advance();
            let first = match first {
                Ok(message) => Some(message),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => Some(SocketEvent::Stop),
            };
            let began = Instant::now();
            for message in first.into_iter().chain(messages.try_iter().take(MAX_MESSAGES)) {
                if let SocketEvent::Stop = message {
                    self.run_due_events();
                    return (self.recorder, self.world);
                }
                self.handle_socket_event(message);
                // A client that sends endlessly must not delay the replies, or its own disconnection.
                if TIME_SLICE < began.elapsed() {
                    break;
                }
            }
            self.flush_output();
        }
    }

    /// The real time until the next simulation event is due, or `None` if there is none.
    fn time_to_next_event(&self) -> Option<Duration> {
        if self.collector.ports_may_have_changed {
            return Some(Duration::ZERO);
        }
        self.clock.real_time_until(self.world.next_event_time()?)
    }

    /// Runs the simulation events that are due, for at most about `TIME_SLICE` of real time.
    fn advance(&mut self) {
        let due = self.clock.now();
        let began = Instant::now();
        let mut handled = 0;
        while self.world.step_event(due, &mut self.collector) {
            self.service_history.sample(&self.world);
            handled += 1;
            if !self.packet_waiters.is_empty() {
                self.poll_packet_waiters();
            }
            if handled % EVENTS_PER_CLOCK_CHECK == 0 && TIME_SLICE < began.elapsed() {
                let lag_s = due.micros_since(self.world.now()) as f64 / 1e6 / self.clock.speed();
                if MAX_LAG.as_secs_f64() < lag_s {
                    self.clock = PacedClock::start(self.world.now(), self.clock.speed());
                }
                return;
            }
        }
        self.world.run_until(due, &mut self.collector);
    }

    fn handle_socket_event(&mut self, message: SocketEvent) {
        match message {
            SocketEvent::Opened { socket, to, local, line } => {
                let (client, reader) = match to.map(|to| self.apply_action(&Action::Dial { to })) {
                    None => (control::client_id(socket), Reader::Control(Default::default())),
                    Some(Ok(ActionResult { client: Some(client), .. })) => {
                        (client, Reader::Server(Splitter::default()))
                    }
                    Some(_) => return,
                };
                let connection =
                    RealConnection { client, replies: line, reader, local, removed_bytes: 0 };
                self.connections.insert(socket, connection);
                self.sockets.insert(client, socket);
            }
            SocketEvent::Received { socket, bytes, permit } => {
                let Some(connection) = self.connections.get_mut(&socket) else { return };
                let client = connection.client;
                let Reader::Server(splitter) = &mut connection.reader else {
                    return self.read_control(socket, &bytes);
                };
                for piece in splitter.split(bytes) {
                    match piece {
                        // If the world has disconnected this client, its socket is closed at the end of the turn.
                        RequestPiece::Passthrough(bytes) => {
                            _ = self.apply_action(&Action::Bytes { client, bytes })
                        }
                        RequestPiece::Command(argv) => self.run_command(client, &argv),
                    }
                }
                drop(permit);
            }
            SocketEvent::Written { socket, bytes } => {
                if let Some(&RealConnection { client, reader: Reader::Server(_), .. }) =
                    self.connections.get(&socket)
                {
                    // The world may already have disconnected the client.
                    _ = self.apply_action(&Action::BytesAccepted { client, bytes });
                }
            }
            SocketEvent::Closed { socket } => {
                // Send its pending replies first.
                self.flush_output();
                self.close_connection(socket);
            }
            SocketEvent::Stop => {}
        }
    }

    /// Removes a connection that the real client has closed.
    fn close_connection(&mut self, socket: SocketId) {
        if let Some(connection) = self.connections.remove(&socket) {
            self.sockets.remove(&connection.client);
            if let Reader::Server(_) = connection.reader {
                // The world may have closed it at the same time.
                _ = self.apply_action(&Action::CloseClient(connection.client));
            }
        }
    }

    fn run_command(&mut self, client: ClientId, argv: &Argv) {
        if let Some(reply) = commands::execute(self, argv, client) {
            self.collector.queue_reply(client, &reply);
        }
    }

    /// Replies to `client` when `packet_wait` matches a packet, or with an error at `until`.
    pub(crate) fn wait_for_packet(
        &mut self,
        client: ClientId,
        packet_wait: PacketWait,
        until: Time,
    ) {
        self.packet_waiters.push((client, packet_wait, until));
        self.poll_packet_waiters();
    }

    /// Checks whether an awaited packet is in flight, and replies to the clients whose wait is over.
    fn poll_packet_waiters(&mut self) {
        for (client, packet_wait, until) in std::mem::take(&mut self.packet_waiters) {
            match packet_wait.action_if_in_flight(&self.world) {
                Some((action, text)) => {
                    let result = self.apply_action(&action);
                    let error_reply = |refusal: Refusal| commands::error(&refusal.to_string());
                    let reply = result.map_or_else(error_reply, |_| commands::lines(&text));
                    self.collector.queue_reply(client, &reply);
                }
                None if until < self.world.now() => {
                    self.collector
                        .queue_reply(client, &commands::error("no such packet within a minute"));
                }
                None => self.packet_waiters.push((client, packet_wait, until)),
            }
        }
    }

    /// Applies and records an action, and runs the events that it causes at this moment.
    pub(crate) fn apply_action(&mut self, action: &Action) -> Result<ActionResult, Refusal> {
        let result = self.recorder.apply_action(&mut self.world, action, &mut self.collector);
        self.service_history.sample(&self.world);
        if std::mem::take(&mut self.collector.has_new_addresses) {
            self.translate_new_addresses();
        }
        result
    }

    /// The stories of the failures so far, brought up to date.
    pub(crate) fn stories(&mut self) -> &Stories {
        let new_entries = std::mem::take(&mut self.collector.story_entries);
        self.stories.read(&self.world, &new_entries, &self.service_history.list);
        // Keep the last sample, since the next change is relative to it.
        let last = self.service_history.list.len().saturating_sub(1);
        self.service_history.list.drain(..last);
        &self.stories
    }

    /// The recording so far. Events that are due now are run first, as they will be in a replay.
    pub(crate) fn recording(&mut self) -> Recording {
        self.run_due_events();
        self.recorder.snapshot(&self.world)
    }

    fn run_due_events(&mut self) {
        let now = self.world.now();
        self.world.run_until(now, &mut self.collector);
    }

    /// Opens and closes ports, sends the pending replies, closes disconnected clients, and prints the log.
    fn flush_output(&mut self) {
        if std::mem::take(&mut self.collector.ports_may_have_changed) {
            // A client that has the reply to a fault must find the ports as the fault left them.
            _ = self.sync_ports().recv();
            self.stories();
        }
        self.translate_replies();
        for (from, printed) in self.collector.programs.take_replies(&self.world) {
            self.collector.queue_reply(from, &Reply::bulk(printed));
        }
        for (client, bytes) in std::mem::take(&mut self.collector.replies) {
            let Some(&socket) = self.sockets.get(&client) else { continue };
            let Some(connection) = self.connections.get(&socket) else { continue };
            connection.replies.unsent_bytes.fetch_add(bytes.len(), Ordering::Relaxed);
            // The connection may already be closed.
            _ = connection.replies.sender.send(bytes.into());
        }
        for (client, is_mid_reply) in std::mem::take(&mut self.collector.disconnected) {
            let is_reset = self.collector.reset.remove(&client);
            // A line that stops the server of its own connection still gets its reply.
            if self.collector.programs.has_pending_reply(client) {
                self.collector.disconnected.push((client, false));
                continue;
            }
            let Some(socket) = self.sockets.remove(&client) else { continue };
            let Some(connection) = self.connections.remove(&socket) else { continue };
            connection.replies.is_reset.store(is_reset, Ordering::Release);
            if is_mid_reply {
                connection.replies.abort.notify_one();
            }
        }
        for entry in std::mem::take(&mut self.collector.entries) {
            // The reader may have closed the pipe (`slotlab serve ... | head`). Keep serving without printing.
            if writeln!(io::stdout(), "{}", line(&self.world, &entry)).is_err() {
                self.collector.print_mode = PrintMode::Nothing;
            }
        }
    }
}

/// A request to open or close a port: the port, whether it should be open, and a sender that is dropped when that is
/// done.
pub(crate) type PortChange = (PortMap, bool, Sender<()>);
