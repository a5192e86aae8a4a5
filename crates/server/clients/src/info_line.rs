//! Formats a client as one line, as `CLIENT LIST`, `ACL LOG` and the server log show it.
//!
//! Partly received requests are not shown. In Redis: `catClientInfoString`, `getClientType` (networking.c).

use super::{Client, Clients, Tracking};
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Time};
use slotlab_context::io::ConnId;
use slotlab_context::replica_links::ReplicaLinks;
use slotlab_keyspace::arguments::{is_keyword, text};
use slotlab_keyspace::memory::size_class;

/// A client's type, as in `CLIENT LIST TYPE`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientType {
    /// An ordinary client.
    Normal,
    /// A replica, which has sent `PSYNC`.
    Replica,
    /// A Pub/Sub subscriber.
    Pubsub,
    /// This node's own link to its master.
    Master,
}

impl ClientType {
    /// Parses the `TYPE` argument of `CLIENT KILL` and `CLIENT LIST`.
    pub fn named(word: &[u8]) -> Option<ClientType> {
        const NAMES: [(&str, ClientType); 5] = [
            ("normal", ClientType::Normal),
            ("slave", ClientType::Replica),
            ("replica", ClientType::Replica),
            ("pubsub", ClientType::Pubsub),
            ("master", ClientType::Master),
        ];
        NAMES.iter().find(|(name, _)| is_keyword(word, name)).map(|(_, of_type)| *of_type)
    }
}

/// The context in which a client's line is formatted.
#[derive(Clone, Copy)]
pub struct ClientLineContext<'a> {
    /// The moment that its age and idle time are counted to.
    pub now: Time,
    /// The client and the request that caused the line to be formatted, if any.
    pub request: Option<(ConnId, &'a Argv)>,
    /// Which clients are replicas.
    pub replicas: &'a dyn ReplicaLinks,
}

impl Clients {
    /// The type of the client on an accepted connection.
    pub fn type_of(&self, conn: ConnId, replicas: &dyn ReplicaLinks) -> ClientType {
        if replicas.has(conn) {
            ClientType::Replica
        } else if self.is_subscriber(conn) {
            ClientType::Pubsub
        } else {
            ClientType::Normal
        }
    }

    /// A client's `CLIENT LIST` line, without the trailing newline.
    pub fn describe(
        &self,
        line_cx: ClientLineContext<'_>,
        conn: ConnId,
        client: &Client,
    ) -> String {
        let now = line_cx.now;
        let [channels, patterns, shard_channels] = self.subscriptions.counts(conn);
        let queued = client.transaction.as_ref().map(|queue| queue.commands.len());
        let queued = queued.or(client.executing_count).map_or(-1, |count| count as i64);
        let seconds = |since: Time| now.unix_s().saturating_sub(since.unix_s());
        format!(
            "id={} addr={} laddr={} fd={} name={} age={} idle={} flags={} db=0 sub={channels} \
         psub={patterns} ssub={shard_channels} multi={queued} {} events={} cmd={} user={} \
         redir={} resp={}",
            client.id,
            client.peer,
            client.local,
            8 + client.id,
            text(&client.name),
            seconds(client.since),
            seconds(client.last_interaction),
            self.flags(line_cx, conn, client),
            memory(line_cx, conn, client),
            if client.output.has_unsent() { "rw" } else { "r" },
            client.last_command,
            text(&client.user),
            client.tracking.as_ref().map_or(-1, |tracking| tracking.redirect() as i64),
            if client.protocol == Protocol::Resp3 { 3 } else { 2 },
        )
    }

    /// The `flags` field, with one letter per flag.
    fn flags(&self, line_cx: ClientLineContext<'_>, conn: ConnId, client: &Client) -> String {
        let in_transaction = client.transaction.is_some() || client.executing_count.is_some();
        let tracking = client.tracking.iter().flat_map(Tracking::letters);
        let first = [
            (self.is_monitor(conn), 'O'),
            (line_cx.replicas.has(conn), 'S'),
            (self.is_subscriber(conn), 'P'),
            (in_transaction, 'x'),
            (client.blocked.is_some(), 'b'),
        ];
        let last = [
            (client.watch_broken, 'd'),
            (client.close_after_reply, 'c'),
            (client.output.close_asap, 'A'),
            (client.readonly, 'r'),
            (client.never_evicted, 'e'),
            (client.details.no_touch, 'T'),
        ];
        let letter_if_set = |(is_set, letter): (bool, char)| is_set.then_some(letter);
        let first = first.into_iter().filter_map(letter_if_set);
        let letters: String =
            first.chain(tracking).chain(last.into_iter().filter_map(letter_if_set)).collect();
        if letters.is_empty() { "N".to_owned() } else { letters }
    }
}

/// The memory fields, which cover the running request if it is this client's, and its pending replies.
fn memory(line_cx: ClientLineContext<'_>, conn: ConnId, client: &Client) -> String {
    let own_request = line_cx
        .request
        .filter(|(requester, _)| *requester == conn && client.executing_count.is_none());
    let (qbuf, argv_bytes, pointer_bytes) = own_request.map_or((0, 0, 0), |(_, argv)| {
        let argv_bytes = argv.iter().map(|word| word.len() as u64).sum::<u64>();
        (argv.encoded_len(), argv_bytes, 8 * argv.len() as u64)
    });
    let now = line_cx.now;
    let free = query_buffer_capacity(now, client).saturating_sub(qbuf);
    let buffer = &client.output.buffer;
    let (blocks, unsent) = line_cx.replicas.unsent(conn);
    let (list, omem) = (buffer.list_len() as u64 + blocks, buffer.memory() + unsent);
    let (rbs, rbp, obl) = (buffer.usable, buffer.peak, buffer.filled);
    let query_memory = size_class(qbuf + free + SDS_BYTES);
    let total = CLIENT_BYTES + query_memory + argv_bytes + pointer_bytes + rbs + omem;
    format!(
        "qbuf={qbuf} qbuf-free={free} argv-mem={argv_bytes} multi-mem=0 rbs={rbs} rbp={rbp} obl={obl} \
         oll={list} omem={omem} tot-mem={total}"
    )
}

/// The size of Redis's `client` struct, rounded up to the allocator's size class.
const CLIENT_BYTES: u64 = 768;

/// The overhead of an SDS string in bytes.
const SDS_BYTES: u64 = 4;

/// The capacity of the query buffer: room for one socket read, until the client has been idle for two seconds. In
/// Redis: `clientsCronResizeQueryBuffer`.
fn query_buffer_capacity(now: Time, client: &Client) -> u64 {
    const PIECE: u64 = 20_474;
    let idle = now.unix_s().saturating_sub(client.last_interaction.unix_s());
    match client.has_sent_request {
        false => 4,
        true if 2 < idle => 0,
        true => PIECE,
    }
}
