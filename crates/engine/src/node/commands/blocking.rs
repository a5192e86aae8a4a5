//! Times out, redirects and unblocks clients that wait for a key, for replicas or for a pause to end.
//!
//! A blocked client's later requests are queued. As in Redis, deadlines are checked in `before_sleep` and on cron
//! ticks, so a timeout may be up to 100 ms late. [`super::ready`] serves the clients whose keys have changed. In Redis:
//! blocked.c, `handleBlockedClientsTimeout`, `clusterRedirectBlockedClientIfNeeded`.

use crate::node::Node;
use crate::node::clients::{Blocked, Clients, CloseMode, CommandStatus};
use crate::node::io::{ConnId, Outbox};
use crate::node::route::{Query, Route};
use slotlab_common::primitives::{Reply, Time};

impl Node {
    /// Replies to a blocked client, then processes the requests that it has sent since.
    pub(in crate::node) fn unblock(
        &mut self,
        now: Time,
        conn: ConnId,
        reply: Reply,
        out: &mut Outbox,
    ) {
        let Some(client) = self.clients.get_mut(conn) else { return };
        let (Some(blocked), command) = (client.blocked.take(), client.last_command) else { return };
        if self.profile.rules().counts_blocked_at_end && !matches!(blocked, Blocked::Migration) {
            let status = if reply.as_error().is_some() {
                CommandStatus::Failed
            } else {
                CommandStatus::Done
            };
            self.clients.stats.count_call(command, status);
        }
        self.remove_wait(conn);
        self.reply(now, conn, reply, out);
        if let Some(client) = self.clients.get_mut(conn) {
            client.reply_mode.next();
        }
        self.process_waiting(now, conn, out);
    }

    #[inline]
    pub(in crate::node) fn clients_cron(&mut self, now: Time, out: &mut Outbox) {
        for _ in 0..self.clients.due_for_cron(&self.config) {
            match self.in_clients(now, out, Clients::cron_next_client) {
                None => {}
                Some(CloseMode::AfterReplies(conn)) => self.disconnect(now, conn, out),
                Some(CloseMode::Immediately(conn)) => self.close_at_once(now, conn, out),
            }
        }
        self.clients.limit_tracked_keys(self.config.tracking_table_max_keys, &mut self.rng);
        if self.config.cluster_enabled && self.clients.has_blocked() {
            self.redirect_blocked(now, out);
        }
    }

    pub(in crate::node) fn clients_before_sleep(&mut self, now: Time, out: &mut Outbox) {
        if self.clients.has_blocked() {
            let paused = self.writes_are_paused(now);
            let is_due = |blocked: &Blocked| match blocked {
                Blocked::Keys { until, .. } | Blocked::Replicas { until, .. } => {
                    until.is_some_and(|until| until <= now)
                }
                Blocked::Paused { .. } => !paused,
                Blocked::Migration => false,
            };
            for conn in self.clients.blocked(is_due) {
                self.end_of_wait(now, conn, out);
            }
            self.serve_waits(now, out);
            self.serve_replica_waits(now, out);
        }
        if !self.clients.ready.is_empty() {
            self.serve_ready_keys(now, out);
        }
        if self.clients.tracked_keys.may_have_invalidations() {
            self.in_clients(now, out, |clients, cx| {
                clients.send_invalidations(cx);
                clients.broadcast_changes(cx);
            });
        }
    }

    /// Ends a client's wait because it timed out, the pause ended or the client was unblocked.
    pub(super) fn end_of_wait(&mut self, now: Time, conn: ConnId, out: &mut Outbox) {
        let blocked = self.clients.get(conn).and_then(|client| client.blocked.clone());
        match blocked {
            // A timeout is always a null array, whatever the command's usual reply (`replyToBlockedClientOnTimeout`).
            Some(Blocked::Keys { .. }) => self.unblock(now, conn, Reply::NilArray, out),
            Some(Blocked::Replicas { .. }) if self.waits.has(conn) => {
                self.end_replica_wait(now, conn, out)
            }
            Some(Blocked::Replicas { offset, .. }) => {
                let count = self.replication.acked_count(offset);
                self.unblock(now, conn, Reply::Int(i64::from(count)), out);
            }
            Some(Blocked::Paused { argv }) => {
                if let Some(client) = self.clients.get_mut(conn) {
                    client.blocked = None;
                }
                self.process(now, conn, argv, out);
                self.process_waiting(now, conn, out);
            }
            Some(Blocked::Migration) | None => {}
        }
    }

    /// Answers every WAIT that has enough acknowledgements. In Redis: `processClientsWaitingReplicas`.
    fn serve_waits(&mut self, now: Time, out: &mut Outbox) {
        let mut served = Vec::new();
        for (conn, client) in self.clients.iter() {
            if let Some(Blocked::Replicas { wanted, offset, .. }) = client.blocked {
                let count = i64::from(self.replication.acked_count(offset));
                if wanted <= count {
                    served.push((conn, count));
                }
            }
        }
        for (conn, count) in served {
            self.unblock(now, conn, Reply::Int(count), out);
        }
    }

    /// Unblocks, with a redirection or `CLUSTERDOWN`, the clients that wait for keys which this node does not serve.
    fn redirect_blocked(&mut self, now: Time, out: &mut Outbox) {
        let mut redirects = Vec::new();
        for (conn, client) in self.clients.iter() {
            let Some(Blocked::Keys { keys, operation, .. }) = &client.blocked else { continue };
            let writes = operation.writes();
            let query = Query {
                keys: keys.iter().take(1).collect(),
                asking: true,
                readonly: client.readonly,
                writes,
                is_write_command: writes,
                ..Query::default()
            };
            let route = if self.cluster.state_ok() { self.route(now, &query) } else { Route::Down };
            if matches!(route, Route::Down | Route::NotServed | Route::Moved { .. }) {
                redirects.push((conn, route));
            }
        }
        for (conn, route) in redirects {
            self.unblock(now, conn, Reply::error(route.to_string()), out);
        }
    }
}
