//! Client connections to the simulated servers.
//!
//! [`World::open`] opens a direct connection, and an [`Action`](super::Action) starts a program
//! such as `redis-cli`. The client's end of each connection belongs to exactly one client.

pub mod application;
mod external;
mod program;

use super::World;
use super::connection::EndpointOwner;
use super::entry::{EntryKind, EntrySource, Log, Trace};
use super::history::Response;
use super::ids::{ClientId, EntryId};
use super::packet::Payload;
use super::terminal::ScriptJob;
use super::transport::Dial;
use crate::node::io::{ConnId, Port};
use application::ApplicationClient;
use application::keys::KeyWriters;
use application::traffic::RunningTraffic;
use external::ExternalClient;
use program::ClientProgram;
use slotlab_client_tools::cli::CONNECTION_REFUSED;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Millis, Reply};
use std::collections::{BTreeMap, VecDeque};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddrV4};

/// The system's error for a host name that cannot be resolved.
pub const UNKNOWN_HOST: &str = "Name or service not known";

/// An event that a client receives on a connection.
#[derive(Clone, Debug)]
pub(in crate::sim) enum ClientEvent<'a> {
    Connected,
    Failed(&'a str),
    Reply(Reply, Protocol),
    /// The replication stream, which only servers understand.
    Stream,
    Closed,
}

/// The state of a direct connection, as returned by [`World::dial_state`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DialState {
    /// The TCP handshake has not finished. Commands are queued until it does.
    Opening,
    /// The connection is established.
    Open,
    /// The connection was refused, closed or reset.
    Closed,
}

/// A direct connection: one that the caller drives, with no simulated program behind it.
#[derive(Clone, Debug)]
pub(in crate::sim) struct DirectConnection {
    pub(in crate::sim) conn: ConnId,
    node: ContainerIx,
    pub(in crate::sim) state: DialState,
    /// Commands queued until the connection is open.
    queued: Vec<Argv>,
    pub(in crate::sim) replies: VecDeque<(Reply, Protocol)>,
    /// Whether the connection is for a single command: the first reply is logged and ends the client.
    is_one_shot: bool,
}

#[derive(Clone, Debug)]
pub(in crate::sim) enum ClientKind {
    Direct(DirectConnection),
    Program(Box<ClientProgram>),
    Application(Box<ApplicationClient>),
    External(ExternalClient),
    Script(Box<ScriptJob>),
}

#[derive(Clone, Debug)]
pub(in crate::sim) struct ActiveClient {
    pub(in crate::sim) place: Place,
    pub(in crate::sim) kind: ClientKind,
}

/// All clients that have not ended.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct ActiveClients {
    pub(in crate::sim) all: BTreeMap<ClientId, ActiveClient>,
    /// Maps a client to the script that started it, which receives its output and exit code.
    pub(in crate::sim) parents: BTreeMap<ClientId, ClientId>,
    key_writers: KeyWriters,
    traffic: Option<RunningTraffic>,
    next: u32,
}

impl ActiveClients {
    pub(in crate::sim) fn is_open(&self, client: ClientId) -> bool {
        self.all.contains_key(&client)
    }
    /// The container whose main program is this client, if any.
    pub(in crate::sim) fn owner(&self, client: ClientId) -> Option<ContainerIx> {
        match &self.all.get(&client)?.kind {
            ClientKind::Program(program) => program.owner,
            ClientKind::Direct(_)
            | ClientKind::External(_)
            | ClientKind::Script(_)
            | ClientKind::Application(_) => None,
        }
    }

    /// The most deeply nested program that a script is waiting for, or the client itself if there is none.
    pub(in crate::sim) fn innermost(&self, client: ClientId) -> ClientId {
        let child = self.parents.iter().find(|(_, parent)| **parent == client);
        child.map_or(client, |(child, _)| self.innermost(*child))
    }

    /// The ID that the next client will get.
    pub(in crate::sim) fn next_id(&self) -> u32 {
        self.next
    }
    pub(in crate::sim) fn add(&mut self, place: Place, kind: ClientKind) -> ClientId {
        let id = ClientId(self.next);
        self.next += 1;
        self.all.insert(id, ActiveClient { place, kind });
        id
    }
}

impl World {
    /// Opens a direct connection to a server, for use with [`World::call`] and [`World::send`].
    ///
    /// The client runs inside the server's container and ends with it. The connection is
    /// established, or refused, as time advances; commands sent before then are queued.
    ///
    /// Its commands appear in [`World::history`]. They are not actions, so replaying a run's
    /// actions does not repeat them; use [`Action::Command`](super::Action::Command) for that.
    pub fn open(&mut self, node: ContainerIx) -> ClientId {
        self.open_direct(node, false, None, &mut ())
    }
    /// Sends a command on a direct connection without advancing time.
    ///
    /// Advance time, then read the reply with [`World::receive_reply`] or [`World::replies`]. Does
    /// nothing if the connection is closed.
    pub fn send(&mut self, client: ClientId, argv: impl Into<Argv>) {
        self.send_direct(client, argv.into(), None, &mut ());
    }
    /// Takes the oldest unread reply of a direct connection, with its RESP version. Returns `None`
    /// if there is none.
    pub fn receive_reply(&mut self, client: ClientId) -> Option<(Reply, Protocol)> {
        self.direct_mut(client)?.replies.pop_front()
    }
    /// Takes all unread replies of a direct connection, oldest first.
    pub fn replies(&mut self, client: ClientId) -> Vec<Reply> {
        let replies = self.direct_mut(client).map(|p| std::mem::take(&mut p.replies));
        replies.unwrap_or_default().into_iter().map(|(reply, _)| reply).collect()
    }
    /// The state of a direct connection. Any other client counts as [`DialState::Closed`].
    pub fn dial_state(&mut self, client: ClientId) -> DialState {
        self.direct_mut(client).map_or(DialState::Closed, |direct| direct.state)
    }
    /// Closes a direct connection and discards its unread replies.
    pub fn close_direct(&mut self, client: ClientId) {
        self.end_client(client, &mut ());
    }
    /// Sends a command on a direct connection and advances time until a reply arrives.
    ///
    /// A `&str` is split at whitespace, without quoting; build an [`Argv`] for arguments that
    /// contain spaces. `MOVED` and `ASK` are returned as error replies, not followed.
    ///
    /// Returns the oldest unread reply, so read the replies to any earlier commands first. Returns
    /// `None` if the connection closes or no reply arrives within 60 simulated seconds.
    ///
    /// Log entries are discarded during the call. [`World::call_logged`] keeps them.
    pub fn call(&mut self, client: ClientId, argv: impl Into<Argv>) -> Option<Reply> {
        self.call_logged(client, argv, &mut ())
    }
    /// Like [`World::call`], but writes the entries that occur during the call to `log`.
    pub fn call_logged(
        &mut self,
        client: ClientId,
        argv: impl Into<Argv>,
        log: &mut dyn Log,
    ) -> Option<Reply> {
        self.send_direct(client, argv.into(), None, log);
        let deadline = self.now + Millis::from_s(60);
        loop {
            if let Some((reply, _)) = self.receive_reply(client) {
                return Some(reply);
            }
            if self.dial_state(client) == DialState::Closed || !self.step_event(deadline, log) {
                return None;
            }
        }
    }

    fn direct_mut(&mut self, client: ClientId) -> Option<&mut DirectConnection> {
        match &mut self.clients.all.get_mut(&client)?.kind {
            ClientKind::Direct(direct) => Some(direct),
            ClientKind::Program(_)
            | ClientKind::External(_)
            | ClientKind::Script(_)
            | ClientKind::Application(_) => None,
        }
    }

    fn open_direct(
        &mut self,
        node: ContainerIx,
        is_one_shot: bool,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) -> ClientId {
        let conn = self.connections.allocate_id();
        let place = Place::Container(node);
        let direct = DirectConnection {
            conn,
            node,
            state: DialState::Opening,
            queued: Vec::new(),
            replies: VecDeque::new(),
            is_one_shot,
        };
        let client = self.clients.add(place, ClientKind::Direct(direct));
        let end = EndpointOwner::Client(client);
        let to = self.local_address(node);
        self.dial(&Dial { conn, end, place, source: None, to, port: Port::Client }, because, log);
        client
    }

    /// The address of a server's client port from inside its own network namespace.
    pub fn local_address(&self, node: ContainerIx) -> SocketAddrV4 {
        let config = self.server(node).map(|server| &server.config);
        let bound = config.and_then(|c| {
            c.bind.iter().find_map(|ip| match ip {
                IpAddr::V4(ip) => Some(*ip),
                IpAddr::V6(_) => None,
            })
        });
        let ip = bound.filter(|ip| !ip.is_unspecified()).unwrap_or(Ipv4Addr::LOCALHOST);
        SocketAddrV4::new(ip, config.map_or(6379, |c| c.port))
    }

    /// The address at which a client in `at` would connect to a server.
    ///
    /// Within the server's network namespace this is [`World::local_address`]. From the host it is the
    /// published port, if there is one. Otherwise it is the container's first IP address.
    pub fn entry_address(&self, at: Place, node: ContainerIx) -> SocketAddrV4 {
        let local = self.local_address(node);
        let namespace_ix = self.spec.container(node).map(|container| container.namespace);
        let namespace_ix =
            namespace_ix.filter(|namespace_ix| *namespace_ix != self.namespace_ref(at).namespace);
        let Some(namespace) =
            namespace_ix.and_then(|ix| self.spec.namespaces.get(usize::from(ix.0)))
        else {
            return local;
        };
        let published = namespace.published.iter().find(|p| p.container_port == local.port());
        match (at, published, namespace.addresses.first()) {
            (Place::Host, Some(publish), _) => {
                SocketAddrV4::new(Ipv4Addr::LOCALHOST, publish.host_port)
            }
            (_, _, Some((_, ip))) => SocketAddrV4::new(*ip, local.port()),
            _ => local,
        }
    }

    /// Resolves a host name as seen from `place`, or returns the system's error message.
    fn resolve_for_client(
        &self,
        place: Place,
        host: &str,
        port: u16,
    ) -> Result<SocketAddrV4, &'static str> {
        match self.resolve(place, host) {
            Some(ip) => Ok(SocketAddrV4::new(ip, port)),
            // No simulated server listens on IPv6.
            None if host.parse::<Ipv6Addr>().is_ok() => Err(CONNECTION_REFUSED),
            None => Err(UNKNOWN_HOST),
        }
    }

    fn dial_for_client(
        &mut self,
        client: ClientId,
        place: Place,
        to: SocketAddrV4,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) -> ConnId {
        let (conn, end) = (self.connections.allocate_id(), EndpointOwner::Client(client));
        self.dial(&Dial { conn, end, place, source: None, to, port: Port::Client }, because, log);
        conn
    }

    fn send_direct(
        &mut self,
        client: ClientId,
        argv: Argv,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        let Some(direct) = self.direct_mut(client) else { return };
        let (conn, node) = (direct.conn, direct.node);
        match direct.state {
            DialState::Opening => direct.queued.push(argv.clone()),
            DialState::Open => self.transmit_request(conn, argv.clone(), because, log),
            DialState::Closed => return,
        }
        self.record_direct_request((client, conn), node, argv);
    }

    fn transmit_request(
        &mut self,
        conn: ConnId,
        argv: Argv,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        self.transmit(conn.other(), Payload::from(ClientData::Request(argv)), because, log);
    }

    /// Sends one command on a new connection. The reply is written to the log.
    pub(in crate::sim) fn send_command(
        &mut self,
        node: ContainerIx,
        argv: &[String],
        entry: EntryId,
        log: &mut dyn Log,
    ) -> ClientId {
        let client = self.open_direct(node, true, Some(entry), log);
        self.send_direct(client, Argv::new(argv.iter().cloned()), Some(entry), log);
        client
    }

    pub(in crate::sim) fn handle_client_event(
        &mut self,
        client: ClientId,
        conn: ConnId,
        event: ClientEvent<'_>,
        trace: &mut Trace<'_>,
    ) {
        match &event {
            ClientEvent::Reply(reply, _) => self.record_reply(conn, reply),
            ClientEvent::Failed(error) => {
                self.record_disconnect(conn, &Response::ConnectionFailed((*error).to_owned()));
            }
            ClientEvent::Closed => self.record_disconnect(conn, &Response::NoReply),
            ClientEvent::Connected | ClientEvent::Stream => {}
        }
        match self.clients.all.get(&client).map(|client| &client.kind) {
            Some(ClientKind::Program(_)) => self.handle_program_event(client, conn, event, trace),
            Some(ClientKind::Application(_)) => {
                self.handle_application_event(client, conn, event, trace)
            }
            Some(ClientKind::Direct(_)) => self.handle_direct_event(client, event, trace),
            Some(ClientKind::External(_)) => self.handle_external_event(client, event, trace),
            Some(ClientKind::Script(_)) | None => self.close(conn, None, trace.log),
        }
    }

    fn handle_direct_event(
        &mut self,
        client: ClientId,
        event: ClientEvent<'_>,
        trace: &mut Trace<'_>,
    ) {
        let Some(direct) = self.direct_mut(client) else { return };
        match event {
            ClientEvent::Connected => {
                direct.state = DialState::Open;
                let (conn, because) = (direct.conn, trace.caused_by());
                for argv in std::mem::take(&mut direct.queued) {
                    self.transmit_request(conn, argv, because, trace.log);
                }
            }
            ClientEvent::Reply(reply, _) if direct.is_one_shot => {
                self.log_entry(EntrySource::Client(client), EntryKind::Reply(reply), trace);
                self.end_client(client, trace.log);
            }
            ClientEvent::Reply(reply, protocol) => direct.replies.push_back((reply, protocol)),
            ClientEvent::Stream => {}
            ClientEvent::Failed(why) => self.end_direct(client, why, trace),
            ClientEvent::Closed => {
                self.end_direct(client, "Server closed the connection", trace);
            }
        }
    }

    fn end_direct(&mut self, client: ClientId, why: &str, trace: &mut Trace<'_>) {
        let Some(direct) = self.direct_mut(client) else { return };
        direct.state = DialState::Closed;
        if direct.is_one_shot {
            self.log_entry(EntrySource::Client(client), EntryKind::NoReply(why.to_string()), trace);
            self.end_client(client, trace.log);
        }
    }

    /// Ends a client and closes its connections.
    pub(in crate::sim) fn end_client(&mut self, client: ClientId, log: &mut dyn Log) {
        self.end_script(client, log);
        self.clients.parents.remove(&client);
        self.record_program_end(client);
        self.record_application_end(client, log);
        let removed = self.clients.all.remove(&client);
        if let Some(
            ClientKind::Direct(DirectConnection { conn, .. })
            | ClientKind::External(ExternalClient { conn, .. }),
        ) = removed.as_ref().map(|client| &client.kind)
        {
            self.record_disconnect(*conn, &Response::NoReply);
        }
        if let Some(ActiveClient { kind: ClientKind::External(external), .. }) = removed {
            return self.close(external.conn, None, log);
        }
        for conn in self.connections.ends(|end| end == EndpointOwner::Client(client)) {
            self.close(conn, None, log);
        }
    }

    /// Ends all clients that run in `place`, because it has stopped. Programs exit with 137, as after `SIGKILL`.
    pub(in crate::sim) fn end_clients_in(&mut self, place: Place, log: &mut dyn Log) {
        let in_place = self.clients.all.iter().filter(|(_, client)| client.place == place);
        let ids: Vec<ClientId> = in_place.map(|(id, _)| *id).collect();
        for client in ids {
            if let Some(
                ClientKind::Program(_) | ClientKind::Script(_) | ClientKind::Application(_),
            ) = self.clients.all.get(&client).map(|c| &c.kind)
            {
                self.report_exit(client, 137, &mut Trace::of(None, log));
            }
            self.end_client(client, log);
        }
    }
}
