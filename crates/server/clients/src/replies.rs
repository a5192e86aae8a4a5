//! Sends replies to clients, and finds the clients to close because they are idle or over their output buffer limit.
//!
//! Such clients are returned to the caller instead of being closed here, because a client may be a replica, which the
//! event loop must handle. In Redis: `addReply`, `closeClientOnOutputBufferLimitReached` (networking.c), `clientsCron`
//! (server.c).

use super::{ClientContext, ClientLineContext, ClientType, Clients};
use slotlab_common::model::config::ClientClass;
use slotlab_common::model::stream::ClientData;
use slotlab_common::model::{Config, ServerEvent};
use slotlab_common::primitives::{Reply, Time};
use slotlab_context::io::{ConnId, Outbox};
use slotlab_context::log::Level::Warning;

/// How a client is to be closed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CloseMode {
    /// Close it after its pending replies have been sent.
    AfterReplies(ConnId),
    /// Close it at once, discarding the replies not yet written to the kernel.
    Immediately(ConnId),
}

impl Clients {
    /// Answers a client, in its protocol.
    pub fn reply(&mut self, conn: ConnId, reply: Reply, cx: &mut ClientContext<'_>) {
        let Some(client) = self.by_conn.get(&conn) else { return };
        self.stats.count_error(&reply);
        if client.suppresses_replies() && !matches!(reply, Reply::Push(_)) {
            return;
        }
        match &mut self.execution {
            Some(execution) if client.executing_count.is_some() => {
                execution.push_reply(client.protocol, reply);
            }
            _ => self.send_reply(conn, reply, cx),
        }
    }

    /// Sends a reply, or adds it to the client's incomplete `EXEC` array.
    pub(super) fn send_reply(&mut self, conn: ConnId, reply: Reply, cx: &mut ClientContext<'_>) {
        let Some(client) = self.by_conn.get_mut(&conn) else { return };
        self.stats.count_reply_bytes(reply.encoded_len(client.protocol));
        let reply = match client.incomplete_array.take() {
            None => reply,
            Some(array) => match array.with(reply) {
                Ok(whole) => whole,
                Err(array) => return client.incomplete_array = Some(array),
            },
        };
        self.buffer_reply(conn, reply, cx);
    }

    /// Whether a client is in `MONITOR` mode.
    pub fn is_monitor(&self, conn: ConnId) -> bool {
        self.monitors.contains(&conn)
    }

    /// Sends a line to all `MONITOR` clients.
    pub fn feed_monitors(&mut self, line: Option<Reply>, cx: &mut ClientContext<'_>) {
        let Some(line) = line else { return };
        for conn in self.monitors.clone() {
            self.reply(conn, line.clone(), cx);
        }
    }

    /// Buffers a reply, to be written at the end of this iteration or behind the output that is already waiting.
    fn buffer_reply(&mut self, conn: ConnId, reply: Reply, cx: &mut ClientContext<'_>) {
        let Some(client) = self.by_conn.get_mut(&conn) else { return };
        if client.output.close_asap {
            return;
        }
        let grew = client.output.buffer.add(&reply, client.protocol);
        let data = ClientData::Reply { reply, protocol: client.protocol };
        if client.output.has_unsent() {
            client.output.unsent.push_back(data);
        } else {
            if !std::mem::replace(&mut client.output.wrote_this_round, true) {
                self.replied_this_round.push(conn);
            }
            cx.out.send_client(conn, data);
        }
        if grew {
            self.check_output(conn, cx);
        }
    }

    /// Marks a client for closing if it is over its output buffer limit.
    pub fn check_output(&mut self, conn: ConnId, cx: &mut ClientContext<'_>) {
        if self.is_over_limit(conn, cx) {
            self.note_over_limit(conn, "scheduled to be closed ASAP", cx);
            if let Some(client) = self.get_mut(conn) {
                client.output.close_asap = true;
            }
            self.pending_close.push(conn);
        }
    }

    #[inline]
    fn is_over_limit(&mut self, conn: ConnId, cx: &ClientContext<'_>) -> bool {
        let client_type = self.type_of(conn, cx.others);

        let class = match client_type {
            ClientType::Normal | ClientType::Master => ClientClass::Normal,
            ClientType::Replica => ClientClass::Replica,
            ClientType::Pubsub => ClientClass::Pubsub,
        };
        let (bytes, min_hard_limit) = match class {
            ClientClass::Replica => (cx.others.unsent(conn).1, cx.config.repl_backlog_size),
            ClientClass::Normal | ClientClass::Pubsub => {
                (self.get(conn).map_or(0, |client| client.output.buffer.memory()), 0)
            }
        };
        let limit = cx.config.client_output_limits.of(class);
        let Some(client) = self.get_mut(conn) else { return false };
        let has_no_output = class != ClientClass::Replica && bytes == 0;
        !(has_no_output || client.output.close_asap)
            && client.output.exceeds_limit(bytes, limit, min_hard_limit, cx.now)
    }

    fn note_over_limit(&mut self, conn: ConnId, action: &str, cx: &mut ClientContext<'_>) {
        let Some(client) = self.get(conn) else { return };
        let client_type = self.type_of(conn, cx.others);
        let (class, bytes) = match client_type {
            ClientType::Normal | ClientType::Master => {
                (ClientClass::Normal, client.output.buffer.memory())
            }
            ClientType::Replica => (ClientClass::Replica, cx.others.unsent(conn).1),
            ClientType::Pubsub => (ClientClass::Pubsub, client.output.buffer.memory()),
        };
        let address = client.peer.to_string();
        let line_cx = ClientLineContext { now: cx.now, request: None, replicas: cx.others };
        let line = self.describe(line_cx, conn, client);
        let text = format!("Client {line} {action} for overcoming of output buffer limits.");
        cx.out.log.write(Warning, text);
        self.stats.over_output_limit += 1;
        cx.out.record_event(ServerEvent::ClientOverLimit { class, address, bytes });
    }

    /// In Redis: `clientsCronHandleTimeout`.
    fn is_idle_too_long(&self, conn: ConnId, cx: &ClientContext<'_>) -> bool {
        let limit = cx.config.idle_timeout;
        let Some(client) = self.get(conn).filter(|_| limit != 0) else { return false };
        let is_exempt = client.blocked.is_some()
            || self.is_monitor(conn)
            || cx.others.has(conn)
            || self.is_subscriber(conn);
        !is_exempt && limit < cx.now.unix_s().saturating_sub(client.last_interaction.unix_s())
    }

    /// How many clients one cron tick checks, so that each is checked about once a second.
    pub fn due_for_cron(&self, config: &Config) -> usize {
        const AT_LEAST: usize = 5;
        let client_count = self.cron_order.len();
        (client_count / config.hz.max(1) as usize).max(AT_LEAST).min(client_count)
    }

    /// Runs the cron checks on the next client: idle timeout, buffer resizing and output limit. Returns it if it must
    /// be closed.
    pub fn cron_next_client(&mut self, cx: &mut ClientContext<'_>) -> Option<CloseMode> {
        let conn = self.cron_order.pop_back()?;
        self.cron_order.push_front(conn);
        if self.is_idle_too_long(conn, cx) {
            return Some(CloseMode::AfterReplies(conn));
        }
        let change = self.get_mut(conn)?.output.buffer.resize(cx.now);
        self.stats.reply_buffer_shrinks += u64::from(change.is_lt());
        self.stats.reply_buffer_expands += u64::from(change.is_gt());
        if !self.is_over_limit(conn, cx) {
            return None;
        }
        self.note_over_limit(conn, "closed", cx);
        Some(CloseMode::Immediately(conn))
    }

    /// Marks this iteration's replies as written to the kernel. Returns the clients to close for exceeding a limit.
    #[inline]
    pub fn end_round(&mut self, now: Time) -> Vec<ConnId> {
        self.stats.count_written();
        for conn in std::mem::take(&mut self.replied_this_round) {
            let Some(client) = self.get_mut(conn) else { continue };
            client.last_interaction = now;
            client.output.flush();
        }
        std::mem::take(&mut self.pending_close)
    }
    /// Whether [`Clients::end_round`] would do anything. It would not in most iterations, which only handle bus
    /// packets.
    #[inline]
    pub fn has_round_work(&self) -> bool {
        self.stats.has_unwritten()
            || !self.replied_this_round.is_empty()
            || !self.pending_close.is_empty()
    }

    /// Takes back data that the kernel did not accept: the last `bytes` of `unsent`.
    pub fn requeue_unsent(&mut self, conn: ConnId, unsent: Vec<ClientData>, bytes: u64) {
        if let Some(client) = self.get_mut(conn) {
            client.output.requeue_unsent(unsent, bytes);
        }
    }

    /// Writes a client's waiting output now that its socket is writable. What the kernel does not accept is returned
    /// later.
    pub fn writable(&mut self, now: Time, conn: ConnId, out: &mut Outbox) {
        let Some(client) = self.get_mut(conn) else { return };
        client.last_interaction = now;
        for data in std::mem::take(&mut client.output.unsent) {
            out.send_client(conn, data);
        }
        client.output.flush();
    }
}
