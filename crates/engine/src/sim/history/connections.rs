//! Matches the requests and replies on client connections, and the nodes' journals, to operations in the history.
//!
//! A program sends one request at a time and reports its own results (`client::program::operations`). Other clients may
//! pipeline, and their replies are matched in order.

use super::record::AttemptId;
use super::{ClientKind, Response};
use crate::node::io::ConnId;
use crate::node::journal::JournalEvent;
use crate::sim::World;
use crate::sim::connection::EndpointOwner;
use crate::sim::ids::{ClientId, Pid};
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Argv, Reply};
use std::collections::VecDeque;
use std::mem::take;
use triomphe::Arc;

/// Records of closed connections are pruned when their total exceeds twice the count after the last pruning, plus this.
const PRUNE_SLACK: usize = 16;

/// The requests in progress on one connection. It outlives the client's endpoint, because a frozen node may still
/// execute an abandoned request.
#[derive(Clone, Debug)]
struct ClientConnection {
    /// The client's endpoint.
    conn: ConnId,
    client: ClientId,
    is_external: bool,
    is_closed: bool,
    /// The requests of a direct client or an application that the node has not read.
    unread: VecDeque<Option<AttemptId>>,
    /// The request that the node processes, or processed last.
    executing: Option<AttemptId>,
    /// The requests of a direct or external client that wait for a reply.
    unanswered: VecDeque<AttemptId>,
}

/// The connections that clients have opened, by ascending id.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct ClientConnections {
    all: Arc<Vec<ClientConnection>>,
    len_after_pruning: usize,
}

impl ClientConnections {
    fn get_mut(&mut self, conn: ConnId) -> Option<&mut ClientConnection> {
        let index = self.all.binary_search_by_key(&conn, |it| it.conn).ok()?;
        Arc::make_mut(&mut self.all).get_mut(index)
    }

    /// Registers a request that an application sends. `attempt` is `None` if it is not recorded.
    pub(in crate::sim) fn add_unread(&mut self, conn: ConnId, attempt: Option<AttemptId>) {
        if let Some(connection) = self.get_mut(conn) {
            connection.unread.push_back(attempt);
        }
    }

    /// Registers a request that a program sends. `attempt` is `None` if it is not recorded.
    pub(in crate::sim) fn set_executing(&mut self, conn: ConnId, attempt: Option<AttemptId>) {
        if let Some(connection) = self.get_mut(conn) {
            connection.executing = attempt;
        }
    }
}

impl World {
    pub(in crate::sim) fn record_connection(&mut self, conn: ConnId, client: ClientId) {
        let is_external = self.is_external(EndpointOwner::Client(client));
        let ClientConnections { all, len_after_pruning } = &mut self.client_connections;
        let all = Arc::make_mut(all);
        if 2 * *len_after_pruning + PRUNE_SLACK < all.len() {
            all.retain(|it| self.connections.get(it.conn).is_some() || !it.unanswered.is_empty());
            *len_after_pruning = all.len();
        }
        all.push(ClientConnection {
            conn,
            client,
            is_external,
            is_closed: false,
            unread: VecDeque::new(),
            executing: None,
            unanswered: VecDeque::new(),
        });
    }

    /// The node that accepted a connection.
    pub(in crate::sim) fn accepting_node(&self, conn: ConnId) -> Option<ContainerIx> {
        match self.connections.get(conn)?.places[1] {
            Place::Container(ix) => Some(ix),
            Place::Host => None,
        }
    }

    pub(in crate::sim) fn record_direct_request(
        &mut self,
        (client, conn): (ClientId, ConnId),
        node: ContainerIx,
        argv: Argv,
    ) {
        let Some(operation) = self.begin_operation((client, ClientKind::Direct), argv, false)
        else {
            return;
        };
        let Some(attempt) = self.begin_attempt(operation, Some(node), self.now) else { return };
        let Some(connection) = self.client_connections.get_mut(conn) else { return };
        connection.unread.push_back(Some(attempt));
        connection.unanswered.push_back(attempt);
    }

    /// Records a reply or push message that has arrived at a client.
    pub(in crate::sim) fn record_reply(&mut self, conn: ConnId, reply: &Reply) {
        let Some(connection) = self.client_connections.get_mut(conn) else { return };
        let (client, oldest) = (connection.client, connection.unanswered.front().copied());
        if let Reply::Push(items) = reply {
            self.record_push(client, self.accepting_node(conn), items);
            // `SUBSCRIBE` and similar commands are answered by a push that begins with the command's name.
            let Some(operation) = oldest.and_then(|it| self.history.get(it.operation)) else {
                return;
            };
            let name = &operation.command[0];
            if !matches!(items.first(), Some(Reply::Bulk(kind)) if kind.eq_ignore_ascii_case(name))
            {
                return;
            }
        }
        let Some(oldest) = oldest else { return };
        self.end_only_attempt(oldest, Response::of(reply));
        if let Some(connection) = self.client_connections.get_mut(conn) {
            connection.unanswered.pop_front();
        }
    }

    /// Ends all unanswered requests of a closed connection with `response`.
    pub(in crate::sim) fn record_disconnect(&mut self, conn: ConnId, response: &Response) {
        let Some(connection) = self.client_connections.get_mut(conn) else { return };
        connection.is_closed = true;
        for attempt in take(&mut connection.unanswered) {
            self.end_only_attempt(attempt, response.clone());
        }
    }

    pub(in crate::sim) fn end_only_attempt(&mut self, attempt: AttemptId, response: Response) {
        self.end_attempt(attempt, response);
        self.end_operation(attempt.operation, None);
    }

    /// Moves a process's journal into the history, after each of its event loop iterations.
    #[inline]
    pub(in crate::sim) fn read_journal(&mut self, pid: Pid) {
        if self.process_mut(pid).is_some_and(|process| process.node.keyspace().has_changes()) {
            self.read_key_changes(pid);
        }
        if let Some(process) = self.process_mut(pid)
            && !process.node.journal.events.is_empty()
        {
            let mut events = take(&mut process.node_mut().journal.events);
            events.drain(..).for_each(|event| self.record_event(pid.ix, event));
            if let Some(process) = self.process_mut(pid) {
                process.node_mut().journal.events = events;
            }
        }
    }

    fn read_key_changes(&mut self, pid: Pid) {
        let Some(changes) =
            self.process_mut(pid).and_then(|it| it.node_mut().key_changes().replace(Vec::new()))
        else {
            return;
        };
        self.tracker.follow_owners();
        changes.into_iter().for_each(|change| self.track_key_change(pid.ix, change));
    }

    fn record_event(&mut self, node: ContainerIx, event: JournalEvent) {
        match event {
            JournalEvent::Request { conn, argv, transaction } => {
                let Some(attempt) = self.record_read(node, conn.other(), argv) else { return };
                let Some(transaction) = transaction else { return };
                self.record_in_transaction(attempt.operation, transaction);
            }
            JournalEvent::ReplySuppressed { conn } => {
                let Some(connection) = self.client_connections.get_mut(conn.other()) else {
                    return;
                };
                let Some(executing) = connection.executing else { return };
                let Some(index) = connection.unanswered.iter().rposition(|it| *it == executing)
                else {
                    return;
                };
                connection.unanswered.remove(index);
                self.end_only_attempt(executing, Response::NoReply);
            }
            JournalEvent::Applied { conn, id, commands } => {
                let Some(connection) = self.client_connections.get_mut(conn.other()) else {
                    // The only writes that servers send to each other are those of MIGRATE.
                    self.track_restore(conn, id, &commands);
                    return;
                };
                let Some(attempt) = connection.executing else { return };
                if self.record_applied(attempt, id, commands) {
                    self.track_write(node, attempt);
                }
            }
            JournalEvent::KeysMigrated { keys } => {
                keys.iter().for_each(|key| self.expected_keys.mark_moved(self.now, key, node));
                self.history.record_key_moves(self.now, keys.len());
                self.track_migration(&keys);
            }
            JournalEvent::SlotsImported { slots, id } => {
                self.track_imported_keys(node, &slots);
                self.track_import(&slots, id);
            }
        }
    }

    /// Finds the attempt for a request that a node begins to process. An external client's operation is created here,
    /// since until now it was only bytes.
    fn record_read(&mut self, node: ContainerIx, conn: ConnId, argv: Argv) -> Option<AttemptId> {
        let connection = self.client_connections.get_mut(conn).filter(|_| !argv.is_empty())?;
        if !connection.is_external {
            connection.executing = connection.unread.pop_front().unwrap_or(connection.executing);
            return connection.executing;
        }
        let client = connection.client;
        let operation = self.begin_operation((client, ClientKind::External), argv, false)?;
        let attempt = self.begin_attempt(operation, Some(node), self.now)?;
        let connection = self.client_connections.get_mut(conn)?;
        connection.executing = Some(attempt);
        if connection.is_closed {
            self.end_only_attempt(attempt, Response::NoReply);
        } else {
            connection.unanswered.push_back(attempt);
        }
        Some(attempt)
    }
}
