//! Runs simulated applications in the world: manages their connections and timers, and records their calls in the
//! history.

pub mod keys;
mod process;
pub mod traffic;

use super::{ClientEvent, ClientKind};
use crate::node::io::ConnId;
use crate::sim::World;
use crate::sim::access::MAX_RECORDED_ATTEMPTS;
use crate::sim::entry::{EntryKind, EntrySource, Log, Trace};
use crate::sim::event_queue::Event;
use crate::sim::history::{self, AttemptId, OperationId, Outcome, Response};
use crate::sim::ids::{ClientId, EntryId};
use crate::sim::workload::{ApplicationEffect, ApplicationProcess, Write, WriteOutcome};
use process::Process;
use slotlab_client_tools::cli::io::LinkId;
use slotlab_client_tools::client::machine::{CallId, ClientEffect, ClientInput, SendPurpose};
use slotlab_client_tools::client::{ClientState, NodeAddress};
use slotlab_common::model::action::Place;
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::writer::Writer;
use slotlab_common::primitives::{Argv, Time};
use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddrV4;

#[derive(Clone, Debug)]
pub(in crate::sim) struct ApplicationClient {
    process: Process,
    sockets: Vec<Socket>,
    /// The operations of the calls that may still be sent, oldest first.
    operations: VecDeque<(CallId, OperationId)>,
    /// The operation of the call that has not returned.
    current: Option<OperationId>,
    /// The server that last accepted a connection to each address.
    nodes: BTreeMap<NodeAddress, ContainerIx>,
}

#[derive(Clone, Debug)]
struct Socket {
    link: LinkId,
    conn: ConnId,
    address: NodeAddress,
    node: Option<ContainerIx>,
    /// Whether the connection will end with a TCP reset.
    is_reset: bool,
    /// The commands that wait for a reply, with their attempts if they are recorded.
    unanswered: VecDeque<(SendPurpose, Option<AttemptId>)>,
}

impl ApplicationClient {
    /// The process of an application that writes its own keys. `None` for one that adds or requests the user's keys.
    pub(in crate::sim) fn writer(&self) -> Option<&ApplicationProcess> {
        if let Process::Writer(process) = &self.process { Some(process) } else { None }
    }

    fn operation(&self, call: CallId) -> Option<OperationId> {
        let index = self.operations.binary_search_by_key(&call, |(call, _)| *call).ok()?;
        Some(self.operations[index].1)
    }
}

impl World {
    /// The state of an application; `None` if it has ended or is another kind of client.
    pub fn application(&self, id: ClientId) -> Option<ClientState> {
        let client = self.clients.all.get(&id)?;
        let ClientKind::Application(application) = &client.kind else { return None };
        Some(application.writer()?.state(client.place, &|address| self.node_at(id, address)))
    }

    /// The applications that have not ended, oldest first. Some may have made all their calls.
    pub fn applications(&self) -> impl DoubleEndedIterator<Item = ClientState> {
        self.clients.all.keys().filter_map(|id| self.application(*id))
    }

    #[inline(never)]
    pub(in crate::sim) fn start_application(
        &mut self,
        at: Place,
        spec: ApplicationSpec,
        entry: EntryId,
        log: &mut dyn Log,
    ) -> ClientId {
        let seeds = self.seed_addresses(at, &spec.seeds);
        let process = ApplicationProcess::new(spec, self.clients.next_id(), &seeds, self.seed);
        self.add_application(at, Process::Writer(Box::new(process)), &mut Trace::after(entry, log))
    }

    #[inline(never)]
    pub(in crate::sim) fn start_writer(
        &mut self,
        at: Place,
        writer: Writer,
        entry: EntryId,
        log: &mut dyn Log,
    ) -> ClientId {
        let seeds = self.seed_addresses(at, &writer.nodes);
        let process = ApplicationProcess::of_writer(writer, self.clients.next_id(), &seeds);
        self.add_application(at, Process::Writer(Box::new(process)), &mut Trace::after(entry, log))
    }

    fn seed_addresses(&self, at: Place, seeds: &[ContainerIx]) -> Vec<SocketAddrV4> {
        seeds.iter().map(|node| self.entry_address(at, *node)).collect()
    }

    fn add_application(&mut self, at: Place, process: Process, trace: &mut Trace<'_>) -> ClientId {
        let application = ApplicationClient {
            process,
            sockets: Vec::new(),
            operations: VecDeque::new(),
            current: None,
            nodes: BTreeMap::new(),
        };
        let client = self.clients.add(at, ClientKind::Application(Box::new(application)));
        self.step_application(client, ApplicationProcess::START, trace);
        client
    }

    /// Gives applications the new address of a seed node, as DNS would.
    pub(in crate::sim) fn redirect_writers(&mut self, node: ContainerIx) {
        let clients: Vec<_> = self.clients.all.iter().map(|(id, it)| (*id, it.place)).collect();
        for (client, place) in clients {
            let address = self.entry_address(place, node);
            if let Some(application) = self.application_mut(client) {
                application.process.set_address(node, address);
                application.nodes.retain(|_, known| *known != node);
            }
        }
    }

    pub(super) fn application_mut(&mut self, client: ClientId) -> Option<&mut ApplicationClient> {
        let kind = &mut self.clients.all.get_mut(&client)?.kind;
        if let ClientKind::Application(application) = kind { Some(application) } else { None }
    }

    /// Makes an application see the end of this connection as a reset.
    pub(super) fn reset_socket(&mut self, client: ClientId, conn: ConnId) {
        let socket = self.application_mut(client).and_then(|it| {
            it.sockets.iter_mut().find(|it| it.conn.connection() == conn.connection())
        });
        if let Some(socket) = socket {
            socket.is_reset = true;
        }
    }

    #[inline(never)]
    pub(super) fn handle_application_event(
        &mut self,
        client: ClientId,
        conn: ConnId,
        event: ClientEvent<'_>,
        trace: &mut Trace<'_>,
    ) {
        let node = self.accepting_node(conn);
        let is_conn_gone = self.connections.get(conn).is_none();
        let Some(ApplicationClient { sockets, nodes, .. }) = self.application_mut(client) else {
            return;
        };
        let Some(index) = sockets.iter().position(|socket| socket.conn == conn) else { return };
        let socket = &mut sockets[index];
        let link = socket.link;
        let input = match event {
            ClientEvent::Stream => return,
            ClientEvent::Connected => {
                socket.node = node;
                nodes.extend(node.map(|node| (socket.address.clone(), node)));
                ClientInput::Connected(link)
            }
            ClientEvent::Failed(error) => {
                sockets.remove(index);
                ClientInput::ConnectFailed(link, error.to_owned())
            }
            ClientEvent::Reply(reply, _) => {
                if let Some((purpose, Some(attempt))) = socket.unanswered.pop_front() {
                    self.record_response(purpose, attempt, Response::of(&reply));
                }
                ClientInput::Reply(link, reply)
            }
            ClientEvent::Closed => {
                let (is_reset, unanswered) =
                    (socket.is_reset, std::mem::take(&mut socket.unanswered));
                // If the server's endpoint is still open, keep the socket, because closing it must send a packet.
                if is_conn_gone {
                    sockets.remove(index);
                }
                self.record_no_reply(unanswered);
                if is_reset { ClientInput::Reset(link) } else { ClientInput::Closed(link) }
            }
        };
        self.step_application(client, input, trace);
    }

    /// Passes an input to an application and performs its effects. `None` if the client is not an application, or has
    /// ended.
    #[inline(never)]
    pub(super) fn step_application(
        &mut self,
        client: ClientId,
        input: ClientInput,
        trace: &mut Trace<'_>,
    ) {
        let now = self.now;
        self.update_traffic_keys(client);
        let Some(application) = self.application_mut(client) else { return };
        application.process.handle(now, input);
        while let Some(effect) =
            self.application_mut(client).and_then(|it| it.process.next_effect())
        {
            match effect {
                ApplicationEffect::Client(effect) => self.perform_for_client(client, effect, trace),
                ApplicationEffect::Called(call, command, _)
                    if self.key_process_mut(client).is_some() =>
                {
                    self.begin_pipelined_call(client, call, command);
                }
                ApplicationEffect::Called(call, command, nth) => {
                    let id = self.begin_call(client, command, nth);
                    let Some(application) = self.application_mut(client) else { return };
                    application.operations.extend(id.map(|id| (call, id)));
                    application.current = id;
                }
                ApplicationEffect::Returned(write, error) => {
                    let Some(application) = self.application_mut(client) else { return };
                    if let Some(id) = application.current.take() {
                        self.end_call(id, write.as_ref().map(outcome), error);
                    }
                    if let Some(write) = write {
                        self.log_entry(EntrySource::Client(client), EntryKind::Write(write), trace);
                    }
                }
                ApplicationEffect::Exit => {
                    self.report_exit(client, 0, trace);
                    self.end_client(client, trace.log);
                }
            }
        }
        self.end_pipelined_calls(client, trace.log);
        let Some(ApplicationClient { process, operations, .. }) = self.application_mut(client)
        else {
            return;
        };
        while operations.front().is_some_and(|(call, _)| !process.has_call(*call)) {
            operations.pop_front();
        }
    }

    fn perform_for_client(
        &mut self,
        client: ClientId,
        effect: ClientEffect,
        trace: &mut Trace<'_>,
    ) {
        match effect {
            ClientEffect::Connect(link, address) => self.open_socket(client, link, address, trace),
            ClientEffect::Send(link, argv, purpose) => {
                let Some(conn) = self.record_send(client, link, &argv, purpose) else { return };
                self.transmit_request(conn, argv, trace.caused_by(), trace.log);
            }
            ClientEffect::Close(link) => {
                let Some(application) = self.application_mut(client) else { return };
                let sockets = &mut application.sockets;
                let Some(index) = sockets.iter().position(|it| it.link == link) else { return };
                let socket = sockets.remove(index);
                self.record_no_reply(socket.unanswered);
                self.close(socket.conn, trace.caused_by(), trace.log);
            }
            ClientEffect::Timer(wake_seq, after) => {
                self.event_queue.add(self.now + after, Event::WakeProgram { client, wake_seq });
            }
            ClientEffect::Routed(call, address) => {
                self.sample_request(client, call, &address);
                let Some(operation) =
                    self.application_mut(client).and_then(|it| it.operation(call))
                else {
                    return;
                };
                self.record_mapped_node(operation, self.node_at(client, &address));
            }
            ClientEffect::NotSent { call, address, since, error } => {
                let Some(operation) =
                    self.application_mut(client).and_then(|it| it.operation(call))
                else {
                    return;
                };
                self.record_unsent(operation, self.node_at(client, &address), since, error);
            }
        }
    }

    fn open_socket(
        &mut self,
        client: ClientId,
        link: LinkId,
        address: NodeAddress,
        trace: &mut Trace<'_>,
    ) {
        let Some(place) = self.clients.all.get(&client).map(|it| it.place) else { return };
        let now = self.now;
        let dialed = self
            .resolve_for_client(place, &address.host(), address.port())
            .map(|to| self.dial_for_client(client, place, to, trace.caused_by(), trace.log));
        let Some(ApplicationClient { process, sockets, .. }) = self.application_mut(client) else {
            return;
        };
        sockets.retain(|socket| socket.link != link);
        match dialed {
            Ok(conn) => {
                let unanswered = VecDeque::new();
                sockets.push(Socket {
                    link,
                    conn,
                    address,
                    node: None,
                    is_reset: false,
                    unanswered,
                });
            }
            Err(error) => process.handle(now, ClientInput::ConnectFailed(link, error.into())),
        }
    }

    /// Records a command in the history, and returns the connection to send it on.
    fn record_send(
        &mut self,
        client: ClientId,
        link: LinkId,
        argv: &Argv,
        purpose: SendPurpose,
    ) -> Option<ConnId> {
        let application = self.application_mut(client)?;
        let index = application.sockets.iter().position(|socket| socket.link == link)?;
        let Socket { conn, node, .. } = application.sockets[index];
        let operation = match purpose {
            SendPurpose::Call(call) => application.operation(call),
            SendPurpose::Auxiliary => {
                self.begin_operation((client, history::ClientKind::Application), argv.clone(), true)
            }
            SendPurpose::Internal => None,
        };
        let attempt = operation.and_then(|id| self.begin_attempt(id, node, self.now));
        self.application_mut(client)?.sockets[index].unanswered.push_back((purpose, attempt));
        self.client_connections.add_unread(conn, attempt);
        Some(conn)
    }

    fn record_unsent(
        &mut self,
        id: OperationId,
        node: Option<ContainerIx>,
        since: Time,
        error: Option<String>,
    ) {
        let Some(operation) =
            self.history.get(id).filter(|it| it.attempts.len() < MAX_RECORDED_ATTEMPTS)
        else {
            return;
        };
        let Some(attempt) = self.begin_attempt(id, node, since.max(operation.started_at)) else {
            return;
        };
        self.end_attempt(attempt, error.map_or(Response::NoReply, Response::ConnectionFailed));
    }

    fn record_response(&mut self, purpose: SendPurpose, attempt: AttemptId, response: Response) {
        match purpose {
            SendPurpose::Call(_) => self.end_attempt(attempt, response),
            SendPurpose::Auxiliary | SendPurpose::Internal => {
                self.end_only_attempt(attempt, response);
            }
        }
    }

    fn record_no_reply(&mut self, unanswered: VecDeque<(SendPurpose, Option<AttemptId>)>) {
        for (purpose, attempt) in unanswered {
            if let Some(attempt) = attempt {
                self.record_response(purpose, attempt, Response::NoReply);
            }
        }
    }

    /// Records the end of an application, which may be stopped in the middle of a call.
    pub(super) fn record_application_end(&mut self, client: ClientId, log: &mut dyn Log) {
        let Some(application) = self.application_mut(client) else { return };
        for socket in std::mem::take(&mut application.sockets) {
            self.record_no_reply(socket.unanswered);
        }
        self.clients.traffic.take_if(|traffic| traffic.client == client);
        self.record_key_writer_end(client, log);
        let Some(id) = self.application_mut(client).and_then(|it| it.current.take()) else {
            return;
        };
        self.end_interrupted(id);
    }

    /// The server that an address refers to for this application, even if it is not running.
    fn node_at(&self, client: ClientId, address: &NodeAddress) -> Option<ContainerIx> {
        let client = self.clients.all.get(&client)?;
        let ClientKind::Application(application) = &client.kind else { return None };
        application.nodes.get(address).copied().or_else(|| {
            let host = address.host();
            // The name of a stopped container does not resolve.
            let ip = self.resolve(client.place, &host).or_else(|| {
                let namespace = self.spec.namespaces.iter().find(|it| it.names.contains(&host))?;
                Some(namespace.addresses.first()?.1)
            })?;
            self.server_at(client.place, SocketAddrV4::new(ip, address.port()))
        })
    }
}

fn outcome(write: &Write) -> Outcome {
    match write.outcome {
        WriteOutcome::Refused(_) => Outcome::Rejected,
        WriteOutcome::NoAnswer => Outcome::Unknown,
        WriteOutcome::Acknowledged | WriteOutcome::Redirected { .. } | WriteOutcome::Lost => {
            Outcome::Acknowledged
        }
    }
}
