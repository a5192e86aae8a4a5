//! Connects a server process to the simulation: passes input to it, and performs the effects that it produces.
//!
//! Invariant: input that arrives while a process is frozen or busy is buffered per socket. `round` handles it once the
//! process reads again. In Redis: `aeProcessEvents`, `debugCommand` (`SLEEP`).

use super::World;
use super::connection::{Connection, EndpointOwner, side};
use super::entry::{Log, PacketKind, Trace};
use super::ids::{EntryId, Pid};
use super::inbox::Pending;
use super::packet::Payload;
use super::runtime::{BlockedIn, Mode, RuntimeState, ServerProcess};
use super::socket_buffers::buffered_len;
use super::transport::Dial;
use crate::node::io::{ConnId, Effect, Input, Outbox, Port};
use slotlab_common::model::Message;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::{ContainerIx, Program, Server};
use slotlab_common::primitives::{Host, HostPort};
use std::net::{IpAddr, Ipv4Addr, SocketAddrV4};
use triomphe::Arc;

impl World {
    /// The server process `pid`, if it is still running.
    #[inline]
    pub(in crate::sim) fn process_mut(&mut self, pid: Pid) -> Option<&mut ServerProcess> {
        self.with_outbox(pid).map(|(process, _)| process)
    }
    /// The server process `pid`, if it is still running, and the outbox for its effects.
    #[inline(always)]
    pub(in crate::sim) fn with_outbox(
        &mut self,
        pid: Pid,
    ) -> Option<(&mut ServerProcess, &mut Outbox)> {
        let runtime = self.containers.get_mut(usize::from(pid.ix.0))?;
        match &mut runtime.state {
            RuntimeState::Serving(process) if runtime.incarnation == pid.incarnation => {
                Some((process, &mut self.outbox))
            }
            _ => None,
        }
    }

    /// The specification of a container's server, or `None` if it is not a server. For the running
    /// server's state, use [`World::node`].
    pub fn server(&self, ix: ContainerIx) -> Option<&Server> {
        match &self.spec.container(ix)?.program {
            Program::Server(server) => Some(server),
            Program::Cli { .. } | Program::Shell(_) | Program::Other { .. } => None,
        }
    }

    /// Passes a payload to a process, or buffers it until the process reads again.
    pub(in crate::sim) fn receive(
        &mut self,
        pid: Pid,
        to: ConnId,
        payload: Payload,
        trace: &mut Trace<'_>,
    ) {
        if self.must_buffer_input(pid) {
            let Some(process) = self.process_mut(pid) else { return };
            let bytes = buffered_len(&payload);
            process.inbox.push(Pending::Packet(to, payload, trace.cause));
            return self.socket_buffers.add_unread(to, bytes);
        }
        if let Some(input) = self.as_input(to, payload, EndpointOwner::Process(pid)) {
            self.step(pid, input, trace);
        }
    }

    /// Passes an input to a process, or buffers it until the process reads again.
    pub(in crate::sim) fn send_input(&mut self, pid: Pid, input: Input, trace: &mut Trace<'_>) {
        if self.must_buffer_input(pid) {
            let Some(process) = self.process_mut(pid) else { return };
            return process.inbox.push(Pending::Input(input, trace.cause));
        }
        self.step(pid, input, trace);
    }

    /// Whether input for a process must be buffered, because it is busy, frozen or has yet to wake up.
    fn must_buffer_input(&mut self, pid: Pid) -> bool {
        let mode = self.process_mut(pid).map(|process| process.mode);
        match mode {
            Some(Mode::Live) => self.wakes_up_later(pid),
            Some(Mode::Asleep { .. } | Mode::Frozen { .. }) => true,
            None => false,
        }
    }

    pub(in crate::sim) fn perform(
        &mut self,
        pid: Pid,
        effect: Effect,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        match effect {
            Effect::SendBus { conn, message } => self.send_bus(pid, conn, message, because, log),
            Effect::SendClient { conn, data } => {
                let payload = Payload::from(data);
                if self.owns_connection(pid, conn)
                    && self.accepts_client_write(conn.other(), &payload)
                {
                    self.transmit(conn.other(), payload, because, log);
                }
            }
            Effect::Close { conn } => {
                if self.owns_connection(pid, conn) {
                    if self
                        .process_mut(pid)
                        .is_some_and(|it| it.inbox.unread().any(|it| it == conn))
                    {
                        self.end_with_reset(conn);
                    }
                    // Before closing, send all the data that the process wrote in this step.
                    let forwarded = self.take_forwarded_count(conn.other());
                    for payload in self.take_refused(conn.other()).into_iter().skip(forwarded) {
                        self.transmit(conn.other(), payload, because, log);
                    }
                    self.close(conn, because, log);
                }
            }
            Effect::Connect { conn, to, port } => {
                if let Some(dial) = self.build_dial(pid, conn, &to, port) {
                    self.dial(&dial, because, log);
                }
            }
            Effect::Sleep(span) => self.sleep_until(pid, self.now + span, BlockedIn::Command),
            Effect::Exit { code } => self.process_ended(pid, code, because, log),
        }
    }

    /// Sends a bus message on a connection, if the process still owns that endpoint.
    #[inline(never)]
    pub(in crate::sim) fn send_bus(
        &mut self,
        pid: Pid,
        conn: ConnId,
        message: Arc<Message>,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        let Some(connection) = self.connection_of(pid, conn) else { return };
        let path = self.send_path(connection, conn.other());
        if self.accepts_bus_write(path.to, &message) {
            self.transmit_packet(path, message, because, log);
        }
    }

    /// Builds the connection attempt that a process requests. `None` for an IPv6 address, which no simulated network
    /// has.
    pub(in crate::sim) fn build_dial(
        &self,
        pid: Pid,
        conn: ConnId,
        to: &HostPort,
        port: Port,
    ) -> Option<Dial> {
        let source = self.node(pid.ix).and_then(|node| match node.config().bind_source_addr {
            Some(IpAddr::V4(ip)) => Some(ip),
            Some(IpAddr::V6(_)) | None => None,
        });
        let place = Place::Container(pid.ix);
        let ip = match to.host() {
            Host::Ip(IpAddr::V4(ip)) => Some(ip),
            Host::Ip(IpAddr::V6(_)) => return None,
            Host::Name(name) => self.resolve(place, name.as_str()),
        };
        // An unresolvable name becomes the broadcast address, which has no route.
        let to = SocketAddrV4::new(ip.unwrap_or(Ipv4Addr::BROADCAST), to.port());
        Some(Dial { conn, end: EndpointOwner::Process(pid), place, source, to, port })
    }

    /// Like [`World::accepts_write`], for a client port. Replies and replication data can block; requests always fit.
    fn accepts_client_write(&mut self, to: ConnId, payload: &Payload) -> bool {
        match payload.kind() {
            PacketKind::Reply | PacketKind::Stream => {
                let is_external = self.connections.get(to).is_some_and(|c| c.is_external);
                if is_external {
                    self.accepts_external_reply(to, payload)
                } else {
                    self.accepts_write(to, payload)
                }
            }
            _ => true,
        }
    }

    fn owns_connection(&self, pid: Pid, conn: ConnId) -> bool {
        self.connection_of(pid, conn).is_some()
    }

    /// The connection with this end, if the process still holds it.
    #[inline(always)]
    fn connection_of(&self, pid: Pid, conn: ConnId) -> Option<&Connection> {
        self.connections.get(conn).filter(|it| it.ends[side(conn)] == EndpointOwner::Process(pid))
    }
}
