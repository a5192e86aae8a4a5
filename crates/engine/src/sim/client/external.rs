//! Connections of external clients: real programs on real sockets, whose bytes are relayed into the simulation.
//!
//! They connect from the simulated host. Each chunk read from a socket is an [`Action`](crate::sim::Action), so a run
//! with external clients is determined by its spec, seed and actions like any other. Replies go to [`Log::answer`] and
//! are not stored.
//!
//! Invariants: their packets have no simulated latency and use no network randomness, since the real packets already
//! took time. Network rules apply to them as usual. The output that their sockets have not accepted is limited as by a
//! kernel buffer; only the rest of a partly sent reply may exceed the limit, and the node counts that as unwritten.
//!
//! The real sockets are in the `serve` crate. External clients never get the replication stream.

use crate::node::io::{ConnId, Port};
use crate::sim::World;
use crate::sim::client::{ClientEvent, ClientKind};
use crate::sim::connection::EndpointOwner;
use crate::sim::entry::{ExternalReply, Log, Trace};
use crate::sim::ids::{ClientId, EntryId};
use crate::sim::packet::Payload;
use crate::sim::route::NetworkRoute;
use crate::sim::socket_buffers::buffered_len;
use crate::sim::transport::Dial;
use bytes::Bytes;
use slotlab_common::model::action::{Place, RuleEffect};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::stream::ClientData;
use std::net::SocketAddrV4;

/// The connection of an external client.
#[derive(Clone, Debug)]
pub(in crate::sim) struct ExternalClient {
    pub(in crate::sim) conn: ConnId,
    open: bool,
    /// Data that the client sent before the connection was open.
    queued: Vec<Bytes>,
    /// The number of reply bytes that the real socket has not accepted yet.
    unread: u64,
    /// Whether a reply that did not fit has already been forwarded in full, so that the node's retry must not send it
    /// again.
    has_partial_reply: bool,
    /// Whether the end of the connection will be a TCP reset.
    is_reset: bool,
}

/// The number of unaccepted reply bytes above which the node must wait. The real kernel buffers some more.
const SEND_BUFFER_BYTES: u64 = 64 * 1024;

impl World {
    /// Opens a connection from the host to `to`.
    pub(in crate::sim) fn dial_external(
        &mut self,
        to: SocketAddrV4,
        because: EntryId,
        log: &mut dyn Log,
    ) -> ClientId {
        let conn = self.connections.allocate_id();
        let place = Place::Host;
        let external = ExternalClient {
            conn,
            open: false,
            queued: Vec::new(),
            unread: 0,
            has_partial_reply: false,
            is_reset: false,
        };
        let client = self.clients.add(place, ClientKind::External(external));
        let end = EndpointOwner::Client(client);
        let because = Some(because);
        self.dial(&Dial { conn, end, place, source: None, to, port: Port::Client }, because, log);
        client
    }

    /// Sends an external client's bytes to its server, or queues them until the connection is open.
    pub(in crate::sim) fn send_external_bytes(
        &mut self,
        client: ClientId,
        bytes: Bytes,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        let Some(external) = self.external_mut(client) else { return };
        if !external.open {
            return external.queued.push(bytes);
        }
        let to = external.conn.other();
        self.transmit(to, Payload::from(ClientData::Bytes(bytes)), because, log);
    }

    /// Whether an address leads from the host to a listening server, ignoring network rules.
    pub fn is_served(&self, at: SocketAddrV4) -> bool {
        self.listener_for_host(at).is_some()
    }

    /// Whether a network rule refuses the host's connections to the server at an address.
    pub fn rejects_host(&self, at: SocketAddrV4) -> bool {
        let rule_effect =
            |ix| self.network.verdict(Place::Host, Place::Container(ix), Port::Client);
        matches!(
            self.listener_for_host(at).map(rule_effect),
            Some(RuleEffect::Reject | RuleEffect::Reset)
        )
    }

    fn listener_for_host(&self, address: SocketAddrV4) -> Option<ContainerIx> {
        match self.route(self.namespace_ref(Place::Host), None, address) {
            NetworkRoute::Reachable { namespace, address, .. } => {
                self.listener(namespace, address).map(|(ix, _)| ix)
            }
            NetworkRoute::NoRoute | NetworkRoute::Unreachable | NetworkRoute::Dropped => None,
        }
    }

    /// Marks a connection so that an external client or an application sees its close as a reset. Other clients cannot
    /// tell the difference.
    pub(in crate::sim) fn end_with_reset(&mut self, conn: ConnId) {
        if let Some(external) = self.external_at(conn) {
            external.is_reset = true;
        } else if let Some(EndpointOwner::Client(client)) =
            self.connections.get(conn).map(|it| it.ends[0])
        {
            self.reset_socket(client, conn);
        }
    }

    /// Accounts for a reply to an external client, and returns whether to transmit it now.
    pub(in crate::sim) fn accepts_external_reply(&mut self, to: ConnId, payload: &Payload) -> bool {
        let is_blocked = self.has_refused(to);
        let Some(external) = self.external_at(to) else { return true };
        let bytes = buffered_len(payload);
        if is_blocked || !external.has_partial_reply && SEND_BUFFER_BYTES <= external.unread {
            self.refuse(to, payload.clone(), 0);
            return false;
        }
        let is_retry = external.has_partial_reply;
        external.unread += if is_retry { 0 } else { bytes };
        let excess = external.unread.saturating_sub(SEND_BUFFER_BYTES);
        external.has_partial_reply = excess != 0;
        if excess != 0 {
            self.refuse(to, payload.clone(), bytes.saturating_sub(excess));
        } else {
            self.clear_blocked_write(to);
        }
        !is_retry
    }

    /// Records that an external client's real socket has accepted `bytes` of its replies.
    pub(in crate::sim) fn on_external_accepted(
        &mut self,
        client: ClientId,
        bytes: u64,
        log: &mut dyn Log,
    ) {
        let Some(external) = self.external_mut(client) else { return };
        external.unread = external.unread.saturating_sub(bytes);
        let conn = external.conn;
        if self.has_blocked_sender(conn) {
            self.notify_writable(conn, log);
        }
    }

    /// For a connection that its process is closing: how many of the unaccepted replies (0 or 1) have already been
    /// forwarded.
    pub(in crate::sim) fn take_forwarded_count(&mut self, to: ConnId) -> usize {
        if !self.has_refused(to) {
            return 0;
        }
        let external = self.external_at(to);
        usize::from(
            external.is_some_and(|external| std::mem::take(&mut external.has_partial_reply)),
        )
    }

    fn external_at(&mut self, to: ConnId) -> Option<&mut ExternalClient> {
        match self.connections.get(to)?.ends[0] {
            EndpointOwner::Client(client) => self.external_mut(client),
            EndpointOwner::Unowned | EndpointOwner::Process { .. } => None,
        }
    }

    /// Whether an external client owns this endpoint.
    pub(in crate::sim) fn is_external(&self, end: EndpointOwner) -> bool {
        let EndpointOwner::Client(client) = end else { return false };
        self.clients.all.get(&client).is_some_and(|c| matches!(c.kind, ClientKind::External(_)))
    }

    fn external_mut(&mut self, client: ClientId) -> Option<&mut ExternalClient> {
        match &mut self.clients.all.get_mut(&client)?.kind {
            ClientKind::External(external) => Some(external),
            ClientKind::Direct(_)
            | ClientKind::Program(_)
            | ClientKind::Script(_)
            | ClientKind::Application(_) => None,
        }
    }

    pub(in crate::sim) fn handle_external_event(
        &mut self,
        client: ClientId,
        event: ClientEvent<'_>,
        trace: &mut Trace<'_>,
    ) {
        match event {
            ClientEvent::Connected => {
                let Some(external) = self.external_mut(client) else { return };
                external.open = true;
                let because = trace.caused_by();
                for bytes in std::mem::take(&mut external.queued) {
                    self.send_external_bytes(client, bytes, because, trace.log);
                }
            }
            ClientEvent::Reply(reply, protocol) => {
                self.external_reply_count += 1;
                let (seq, at, after) =
                    (self.external_reply_count, self.now, EntryId(self.entry_count));
                trace.log.answer(ExternalReply {
                    seq,
                    at,
                    after,
                    to: client,
                    reply: &reply,
                    protocol,
                });
            }
            ClientEvent::Failed(_) | ClientEvent::Closed | ClientEvent::Stream => {
                if self.external_mut(client).is_some_and(|it| it.is_reset || !it.open) {
                    trace.log.connection_reset(client);
                }
                let is_mid_reply =
                    self.external_mut(client).is_some_and(|external| external.has_partial_reply);
                trace.log.hung_up(client, is_mid_reply);
                self.end_client(client, trace.log);
            }
        }
    }
}
