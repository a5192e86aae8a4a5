//! The thread that owns the simulation: it lets time pass as the clock says, and does what it is told.
//!
//! One turn: run every event that is due, take what came from the sockets, answer. What comes in one
//! turn comes at one virtual moment, in the order in which it came.
//!
//! Invariant: the world changes by time and by actions, and every action is recorded with its moment until the
//! recording is full. A machine that is too slow for the speed loses speed, never events.

mod control;
mod orders;
mod ports;
mod startup;
mod translation;

use crate::addresses::has_address;
use crate::args::Prints;
use crate::boot::{PortMap, ServePlan};
use crate::clock::PacedClock;
use crate::host::Host;
use crate::programs::Programs;
use crate::record::Record;
use crate::split::{RequestPiece, Splitter};
use bytes::Bytes;
use slotlab::internal::action::{ActionCategory, SimAction};
use slotlab::internal::sim::{EntryExt, EntryKind};
use slotlab::script::{Catch, line};
use slotlab::shapes::spec::ContainerIx;
use slotlab::sim::service::Samples;
use slotlab::sim::{Action, ClientId, Done, Entry, Log, OutsideReply, Refusal, World};
use slotlab::story::Stories;
use slotlab::timeline::Recording;
use slotlab::words::resp::Protocol;
use slotlab::words::{Argv, Reply, Seed, Time};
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

/// A real connection's number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct SocketId(pub(crate) u64);

/// The way back to a real connection. It ends with its last sender.
#[derive(Debug)]
pub(crate) struct ReplyChannel {
    pub(crate) say: UnboundedSender<Bytes>,
    /// How many bytes the socket has not taken yet.
    pub(crate) unsent: Arc<AtomicUsize>,
    /// Ends it at once, whatever waits.
    pub(crate) cut: Arc<Notify>,
    /// Whether it ends with a TCP reset.
    pub(crate) reset: Arc<AtomicBool>,
    /// Its seat is free when both the socket and the world are done with it.
    pub(crate) _seat: Arc<OwnedSemaphorePermit>,
}

/// What the sockets tell.
#[derive(Debug)]
pub(crate) enum SocketEvent {
    /// Somebody connected to a server, or to the control port if `to` is None.
    Opened { socket: SocketId, to: Option<SocketAddrV4>, local: SocketAddr, line: ReplyChannel },
    /// Somebody said something; the permit is given back when it was heard.
    Said { socket: SocketId, bytes: Bytes, permit: OwnedSemaphorePermit },
    /// Somebody's socket took some of what was said to it.
    Took { socket: SocketId, bytes: u64 },
    /// Somebody has gone.
    Closed { socket: SocketId },
    /// Enough.
    Stop,
}

/// How long events may be handled before the sockets are listened to again.
const WAIT_TIMEOUT: Duration = Duration::from_millis(20);
/// How many events are handled between two looks at the wall clock.
const STRIDE: u32 = 256;
/// Later than this, on the wall, the clock waits for the world.
const LATEST: Duration = Duration::from_secs(1);
/// The most messages of a turn.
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
    line: ReplyChannel,
    reader: Reader,
    /// The address that the client connected to.
    local: SocketAddr,
    /// Bytes that address translation removed, and that the world was not told of yet.
    removed_bytes: usize,
}

/// What the world says while it runs.
#[derive(Debug, Default)]
struct Collector {
    answers: BTreeMap<ClientId, Vec<u8>>,
    pending: BTreeMap<ClientId, Vec<PendingReply>>,
    /// The port for nodes that have none; None if addresses are not translated.
    fallback_port: Option<u16>,
    /// Who was hung up on, and whether in the middle of an answer.
    gone: Vec<(ClientId, bool)>,
    /// Those of them whose connection was reset.
    reset: BTreeSet<ClientId>,
    /// What somebody wants to read.
    entries: Vec<Entry>,
    /// What a story may turn on, since the last turn.
    fresh: Vec<Entry>,
    prints: Prints,
    /// A server may have opened or closed its port.
    stirred: bool,
    /// Whether a server has moved since the addresses were last translated.
    has_new_addresses: bool,
    /// What programs print whose end somebody outside waits for.
    programs: Programs,
}

impl Log for Collector {
    fn entry(&mut self, entry: Entry) {
        let is_news = match entry.kind() {
            EntryKind::Life(_) | EntryKind::Fact(_) | EntryKind::Event(_) => true,
            EntryKind::Action(action) => action.is_fault(),
            _ => false,
        };
        self.stirred |= is_news;
        self.has_new_addresses |= matches!(entry.action(), Some(SimAction::NewAddress(_)));
        self.programs.hear(&entry);
        if is_news || matches!(entry.kind(), EntryKind::Write(_)) {
            self.fresh.push(entry.clone());
        }
        let told = match (self.prints, entry.kind()) {
            (Prints::Nothing, _) | (Prints::Facts, EntryKind::Logged(_)) => false,
            (Prints::Logs, kind) => matches!(kind, EntryKind::Logged(_)),
            // Each command of each client would be too much.
            (Prints::Facts, EntryKind::Action(action)) => {
                action.category() != ActionCategory::Connection
            }
            (Prints::Facts, _) => true,
        };
        if told {
            self.entries.push(entry);
        }
    }
    fn answer(&mut self, OutsideReply { to, reply, protocol, .. }: OutsideReply<'_>) {
        let output = self.answers.entry(to).or_default();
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
    fn hung_up(&mut self, client: ClientId, cut: bool) {
        self.gone.push((client, cut));
    }
}

impl Collector {
    /// An answer that no server gave. It looks the same in both protocols.
    fn tell(&mut self, client: ClientId, reply: &Reply) {
        reply.encode_into(Protocol::Resp2, self.answers.entry(client).or_default());
    }
}

/// The simulation and all that hangs on it.
#[derive(Debug)]
pub(crate) struct Simulation {
    pub(crate) world: World,
    pub(crate) clock: PacedClock,
    pub(crate) record: Record,
    pub(crate) host: Host,
    ears: Collector,
    /// What clients get, since the last turn.
    services: Samples,
    stories: Stories,
    talks: BTreeMap<SocketId, RealConnection>,
    sockets: BTreeMap<ClientId, SocketId>,
    doors: Vec<(PortMap, bool)>,
    /// See [`ServePlan::kept_ports`].
    kept_ports: BTreeMap<ContainerIx, u16>,
    /// Whether address translation begins when a node leaves the address that is served.
    pub(crate) translates_new_addresses: bool,
    port_changes: UnboundedSender<PortChange>,
    /// Who waits for which packet, and until when.
    catches: Vec<(ClientId, Catch, Time)>,
}

impl Simulation {
    /// Builds the world of `plan`, and joins its servers if that is planned.
    pub(crate) fn boot(
        plan: &ServePlan,
        seed: Seed,
        speed: f64,
        prints: Prints,
        port_changes: UnboundedSender<PortChange>,
    ) -> Result<Simulation, String> {
        let hosts = plan.hosts.iter().map(|host| host.servers.clone()).collect();
        let world = World::new(&plan.spec, seed).with_hosts(hosts);
        let mut simulation = Simulation {
            clock: PacedClock::start(world.now(), speed),
            record: Record::new(&plan.spec, seed),
            host: Host::default(),
            world,
            ears: Collector { prints, entries: Vec::new(), stirred: true, ..Collector::default() },
            services: Samples::default(),
            stories: Stories::default(),
            talks: BTreeMap::new(),
            sockets: BTreeMap::new(),
            doors: plan.doorways.iter().map(|&doorway| (doorway, false)).collect(),
            kept_ports: plan.kept_ports.clone(),
            translates_new_addresses: false,
            port_changes,
            catches: Vec::new(),
        };
        if let Some(create) = &plan.create {
            simulation.join(create)?;
        }
        simulation.clock = PacedClock::start(simulation.world.now(), speed);
        Ok(simulation)
    }

    /// From now on replies name ports of this process.
    pub(crate) fn translate_addresses(&mut self, fallback_port: u16) {
        self.ears.fallback_port = Some(fallback_port);
    }

    /// Takes turns until it is told to stop; then gives back what there is.
    pub(crate) fn run(mut self, messages: &Receiver<SocketEvent>) -> (Record, World) {
        loop {
            let first = match self.wait() {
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
                    self.settle();
                    return (self.record, self.world);
                }
                self.hear(message);
                // Who talks without end must not keep the world from hanging up on it.
                if WAIT_TIMEOUT < began.elapsed() {
                    break;
                }
            }
            self.speak();
        }
    }

    /// How long nothing will happen by itself; None: for ever.
    fn wait(&self) -> Option<Duration> {
        if self.ears.stirred {
            return Some(Duration::ZERO);
        }
        self.clock.until(self.world.next_event_time()?)
    }

    /// Runs what is due, as far as there is time for it.
    fn advance(&mut self) {
        let due = self.clock.now();
        let began = Instant::now();
        let mut handled = 0;
        while self.world.step_event(due, &mut self.ears) {
            self.services.look(&self.world);
            handled += 1;
            if !self.catches.is_empty() {
                self.catch();
            }
            if handled % STRIDE == 0 && WAIT_TIMEOUT < began.elapsed() {
                let late = due.micros_since(self.world.now()) as f64 / 1e6 / self.clock.speed();
                if LATEST.as_secs_f64() < late {
                    self.clock = PacedClock::start(self.world.now(), self.clock.speed());
                }
                return;
            }
        }
        self.world.run_until(due, &mut self.ears);
    }

    fn hear(&mut self, message: SocketEvent) {
        match message {
            SocketEvent::Opened { socket, to, local, line } => {
                let (client, reader) = match to.map(|to| self.act(&Action::Dial { to })) {
                    None => (control::client_id(socket), Reader::Control(Default::default())),
                    Some(Ok(Done { client: Some(client), .. })) => {
                        (client, Reader::Server(Splitter::default()))
                    }
                    Some(_) => return,
                };
                let talk = RealConnection { client, line, reader, local, removed_bytes: 0 };
                self.talks.insert(socket, talk);
                self.sockets.insert(client, socket);
            }
            SocketEvent::Said { socket, bytes, permit } => {
                let Some(talk) = self.talks.get_mut(&socket) else { return };
                let client = talk.client;
                let Reader::Server(splitter) = &mut talk.reader else {
                    return self.read_control(socket, &bytes);
                };
                for piece in splitter.split(bytes) {
                    match piece {
                        // A client that the world has hung up on is told so at the turn's end.
                        RequestPiece::Through(bytes) => {
                            _ = self.act(&Action::Bytes { client, bytes })
                        }
                        RequestPiece::Order(argv) => self.order(client, &argv),
                    }
                }
                drop(permit);
            }
            SocketEvent::Took { socket, bytes } => {
                if let Some(&RealConnection { client, reader: Reader::Server(_), .. }) =
                    self.talks.get(&socket)
                {
                    // It may have been hung up on.
                    _ = self.act(&Action::Took { client, bytes });
                }
            }
            SocketEvent::Closed { socket } => {
                // What it was still told goes out before.
                self.speak();
                self.drop_talk(socket);
            }
            SocketEvent::Stop => {}
        }
    }

    /// A connection ends from outside.
    fn drop_talk(&mut self, socket: SocketId) {
        if let Some(talk) = self.talks.remove(&socket) {
            self.sockets.remove(&talk.client);
            if let Reader::Server(_) = talk.reader {
                // It may be closed on both sides at once.
                _ = self.act(&Action::CloseClient(talk.client));
            }
        }
    }

    fn order(&mut self, client: ClientId, argv: &Argv) {
        if let Some(reply) = orders::carry_out(self, argv, client) {
            self.ears.tell(client, &reply);
        }
    }

    /// `client` is answered when `catch` has caught something, or at `until`.
    pub(crate) fn wait_for(&mut self, client: ClientId, catch: Catch, until: Time) {
        self.catches.push((client, catch, until));
        self.catch();
    }

    /// Looks for the packets that are waited for.
    fn catch(&mut self) {
        for (client, catch, until) in std::mem::take(&mut self.catches) {
            match catch.in_flight(&self.world) {
                Some((action, said)) => {
                    let done = self.act(&action);
                    let refused = |why: Refusal| orders::error(&why.to_string());
                    let reply = done.map_or_else(refused, |_| orders::lines(&said));
                    self.ears.tell(client, &reply);
                }
                None if until < self.world.now() => {
                    self.ears.tell(client, &orders::error("no such packet within a minute"));
                }
                None => self.catches.push((client, catch, until)),
            }
        }
    }

    /// Does and records an action, and what follows from it at this moment.
    pub(crate) fn act(&mut self, action: &Action) -> Result<Done, Refusal> {
        let done = self.record.act(&mut self.world, action, &mut self.ears);
        self.services.look(&self.world);
        if std::mem::take(&mut self.ears.has_new_addresses) {
            self.translate_new_addresses();
        }
        done
    }

    /// The failures so far.
    pub(crate) fn stories(&mut self) -> &Stories {
        let fresh = std::mem::take(&mut self.ears.fresh);
        self.stories.read(&self.world, &fresh, &self.services.list);
        // The last one is what changes next.
        let last = self.services.list.len().saturating_sub(1);
        self.services.list.drain(..last);
        &self.stories
    }

    /// The run so far. All that is due now is done, as it is where somebody plays it again.
    pub(crate) fn recording(&mut self) -> Recording {
        self.settle();
        self.record.until(&self.world)
    }

    fn settle(&mut self) {
        let now = self.world.now();
        self.world.run_until(now, &mut self.ears);
    }

    /// Tells the sockets what the world said, and opens and closes doors.
    fn speak(&mut self) {
        if std::mem::take(&mut self.ears.stirred) {
            // A client that has the reply to a fault must find the ports as the fault left them.
            _ = self.turn_doors().recv();
            self.stories();
        }
        self.translate_replies();
        for (from, printed) in self.ears.programs.take_replies(&self.world) {
            self.ears.tell(from, &Reply::bulk(printed));
        }
        for (client, said) in std::mem::take(&mut self.ears.answers) {
            let Some(&socket) = self.sockets.get(&client) else { continue };
            let Some(talk) = self.talks.get(&socket) else { continue };
            talk.line.unsent.fetch_add(said.len(), Ordering::Relaxed);
            // Who has gone does not listen.
            _ = talk.line.say.send(said.into());
        }
        for (client, cut) in std::mem::take(&mut self.ears.gone) {
            let is_reset = self.ears.reset.remove(&client);
            // A line that stops the server of its own connection still gets its reply.
            if self.ears.programs.owes_reply(client) {
                self.ears.gone.push((client, false));
                continue;
            }
            let Some(socket) = self.sockets.remove(&client) else { continue };
            let Some(talk) = self.talks.remove(&socket) else { continue };
            talk.line.reset.store(is_reset, Ordering::Release);
            if cut {
                talk.line.cut.notify_one();
            }
        }
        for entry in std::mem::take(&mut self.ears.entries) {
            // Whoever read it may have gone (`slotlab serve ... | head`): the servers stay.
            if writeln!(io::stdout(), "{}", line(&self.world, &entry)).is_err() {
                self.ears.prints = Prints::Nothing;
            }
        }
    }
}

/// What the world wants of a door: which, whether it is open, and a sender to drop when it is so.
pub(crate) type PortChange = (PortMap, bool, Sender<()>);
