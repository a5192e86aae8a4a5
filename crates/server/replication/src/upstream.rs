//! The replica's side of the link to its master: connects, performs the handshake, and receives the replication stream.
//!
//! Invariants: there is at most one connection; the processed offset is kept for a partial resynchronization until a
//! full one begins. In Redis: `connectWithMaster`, `syncWithMaster`, `slaveTryPartialResynchronization`,
//! `replicationHandleMasterDisconnection`. Spec: replication 4.

use super::link::{ConnectReason, HandshakeStep, MasterLink};
use super::log::log_master_lost;
use super::{Replication, SyncContext};
use bytes::Bytes;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::stream::{ClientData, Dataset, ReplData};
use slotlab_common::primitives::{Argv, ReplId, Reply, Time};
use slotlab_context::io::{ConnId, Outbox, Port};
use slotlab_context::log::Level::{Notice, Warning};

/// Data from the master that the caller must apply to the keyspace.
pub enum FromMaster {
    /// All keys, in a full synchronisation.
    Dataset(Dataset),
    /// Writes from the stream, in their order.
    Commands(Vec<Argv>),
}

impl Replication {
    /// Opens the connection to the master and records `ServerEvent::SyncStarted`.
    pub(super) fn connect_to_master(&mut self, reason: ConnectReason, cx: &mut SyncContext<'_>) {
        self.open_link(reason, cx);
        cx.out.record_event(ServerEvent::SyncStarted { master: cx.others.master });
    }

    /// Opens the connection. In Redis: `connectWithMaster`.
    pub(super) fn open_link(&mut self, reason: ConnectReason, cx: &mut SyncContext<'_>) {
        self.log_connecting(reason, cx.out);
        let Some(up) = &mut self.upstream else { return };
        self.stats.count_attempt();
        let conn = cx.out.connect(up.master, Port::Client);
        up.link = MasterLink::Connecting { conn, since: cx.now };
    }

    /// The connection to the master is up: the handshake begins, with a PING.
    pub fn link_connected(&mut self, conn: ConnId, cx: &mut SyncContext<'_>) {
        cx.out.log.write(Notice, "Non blocking connect for SYNC fired the event.");
        self.send_handshake_step(conn, HandshakeStep::Ping, cx);
    }

    /// Handles a failed attempt to connect. The next cron run retries.
    pub fn link_failed(&mut self, why: &str, out: &mut Outbox) {
        out.log.write(Warning, format_args!("Error condition on socket for SYNC: {why}"));
        if let Some(up) = &mut self.upstream {
            up.link = MasterLink::Waiting;
        }
    }

    /// Handles the loss of the connection. It reconnects at once if the handshake was complete; otherwise the cron
    /// does.
    pub fn link_closed(&mut self, cx: &mut SyncContext<'_>) {
        let Some(up) = &mut self.upstream else { return };
        match std::mem::replace(&mut up.link, MasterLink::Waiting) {
            MasterLink::Waiting | MasterLink::Connecting { .. } => {}
            MasterLink::Handshake { .. } => {
                cx.out.log.write(Warning, "Failed to read response from the server: Success");
                let text = "Master did not respond to command during SYNC handshake";
                cx.out.log.write(Warning, text);
            }
            MasterLink::Transfer { .. } => {
                cx.out.log.write(Warning, "I/O error trying to sync with MASTER: connection lost");
                self.connect_to_master(ConnectReason::AfterFailure, cx);
            }
            MasterLink::Connected { .. } => {
                up.down_since = Some(cx.now);
                cx.out.record_event(ServerEvent::MasterLinkDown { offset: self.history.offset });
                self.stats.link_down(cx.now);
                log_master_lost(cx.out);
                self.connect_to_master(ConnectReason::Reconnect, cx);
            }
        }
    }

    /// Handles data received from the master, and returns what must be applied to the keyspace.
    pub fn link_data(
        &mut self,
        conn: ConnId,
        data: ClientData,
        cx: &mut SyncContext<'_>,
    ) -> Option<FromMaster> {
        let up = self.upstream.as_mut().filter(|up| up.link.conn() == Some(conn))?;
        match &mut up.link {
            MasterLink::Handshake { last_received, .. }
            | MasterLink::Transfer { last_received, .. }
            | MasterLink::Connected { last_received, .. } => *last_received = cx.now,
            MasterLink::Waiting | MasterLink::Connecting { .. } => {}
        }
        match data {
            ClientData::Reply { reply, .. } => self.handle_handshake_reply(conn, &reply, cx),
            ClientData::Stream(data) => return self.stream_data(conn, data, cx),
            ClientData::Request(_) | ClientData::Bytes(_) => {}
        }
        None
    }

    fn stream_data(
        &mut self,
        conn: ConnId,
        data: ReplData,
        cx: &mut SyncContext<'_>,
    ) -> Option<FromMaster> {
        match data {
            ReplData::Newline => {}
            ReplData::FullResync { replid, offset } => {
                self.transfer_announced(conn, replid, offset, cx);
            }
            ReplData::Continue { replid } => self.resume_stream(conn, replid, cx),
            ReplData::Dataset(dataset) => return Some(FromMaster::Dataset(dataset)),
            ReplData::Commands { commands, bytes } => {
                self.stats.input_bytes += bytes;
                return Some(FromMaster::Commands(commands));
            }
        }
        None
    }

    /// Handles one handshake reply and moves to the next step. In Redis: `syncWithMaster`.
    fn handle_handshake_reply(&mut self, conn: ConnId, reply: &Reply, cx: &mut SyncContext<'_>) {
        let Some(up) = &self.upstream else { return };
        let MasterLink::Handshake { step, .. } = up.link else { return };
        let error = reply.as_error();
        self.log_handshake_reply(step, error, cx.out);
        match step {
            HandshakeStep::Ping if error.is_some_and(|text| !is_auth_error(text)) => {
                self.abort_handshake(cx.out)
            }
            HandshakeStep::Ping if cx.config.masterauth.is_some() => {
                self.send_handshake_step(conn, HandshakeStep::Auth, cx)
            }
            HandshakeStep::Auth | HandshakeStep::Psync if error.is_some() => {
                self.abort_handshake(cx.out)
            }
            HandshakeStep::Ping | HandshakeStep::Auth => {
                self.send_handshake_step(conn, HandshakeStep::ListeningPort, cx)
            }
            // Errors in reply to `REPLCONF` are ignored, because old masters do not support these options.
            HandshakeStep::ListeningPort if cx.config.replica_announce_ip.is_some() => {
                self.await_reply(cx.now, conn, HandshakeStep::IpAddress);
            }
            HandshakeStep::ListeningPort | HandshakeStep::IpAddress => {
                self.await_reply(cx.now, conn, HandshakeStep::Capabilities);
            }
            HandshakeStep::Capabilities => self.send_handshake_step(conn, HandshakeStep::Psync, cx),
            HandshakeStep::Psync
                if *reply == Reply::Simple(super::versions::RDB_CHANNEL.into()) =>
            {
                cx.out.log.write(Notice, "PSYNC is not possible, initialize RDB channel.");
            }
            HandshakeStep::Psync => {}
        }
    }

    /// Aborts the handshake and closes the connection. The next cron run retries.
    fn abort_handshake(&mut self, out: &mut Outbox) {
        let Some(up) = &mut self.upstream else { return };
        if let Some(conn) = up.link.conn() {
            out.close(conn);
        }
        up.link = MasterLink::Waiting;
    }

    /// Logs a handshake reply. In Redis: the errors of `syncWithMaster`, `slaveTryPartialResynchronization`.
    fn log_handshake_reply(&self, step: HandshakeStep, error: Option<&str>, out: &mut Outbox) {
        let log = &mut out.log;
        match (step, error) {
            (HandshakeStep::Ping, Some(text)) if !is_auth_error(text) => {
                log.write(Warning, format_args!("Error reply to PING from master: '-{text}'"));
            }
            (HandshakeStep::Ping, _) => {
                log.write(Notice, "Master replied to PING, replication can continue...");
            }
            (HandshakeStep::Auth, Some(text)) => {
                log.write(Warning, format_args!("Unable to AUTH to MASTER: -{text}"));
            }
            (HandshakeStep::Psync, Some(text)) => {
                log.write(
                    Notice,
                    format_args!(
                        "Master is currently unable to PSYNC but should be in the future: -{text}"
                    ),
                );
            }
            _ => {}
        }
    }

    fn send_handshake_step(&mut self, conn: ConnId, step: HandshakeStep, cx: &mut SyncContext<'_>) {
        if step == HandshakeStep::Psync {
            self.log_psync_attempt(cx.out);
        }
        for command in self.handshake_commands(step, cx) {
            cx.out.send_client(conn, ClientData::Request(command));
        }
        self.await_reply(cx.now, conn, step);
    }

    fn await_reply(&mut self, now: Time, conn: ConnId, step: HandshakeStep) {
        if let Some(up) = &mut self.upstream {
            up.link = MasterLink::Handshake { conn, step, last_received: now };
        }
    }

    fn handshake_commands(&self, step: HandshakeStep, cx: &SyncContext<'_>) -> Vec<Argv> {
        match step {
            HandshakeStep::Ping => vec![Argv::from("PING")],
            HandshakeStep::Auth => {
                let password = cx.config.masterauth.clone().unwrap_or_default();
                let user = cx.config.get("masteruser").filter(|user| !user.is_empty());
                let words = ["AUTH".to_owned()].into_iter().chain(user).chain([password]);
                vec![Argv::new(words.map(Bytes::from))]
            }
            // The `REPLCONF` commands are pipelined: all are sent before the first reply.
            HandshakeStep::ListeningPort
            | HandshakeStep::IpAddress
            | HandshakeStep::Capabilities => {
                let port = format!("REPLCONF listening-port {}", self.announced_port(cx));
                let address = cx.config.replica_announce_ip.as_deref();
                let words = |address: &str| {
                    let words = ["REPLCONF", "ip-address", address];
                    words.map(|word| Bytes::copy_from_slice(word.as_bytes()))
                };
                let mut commands = vec![Argv::from(port.as_str())];
                commands.extend(address.map(|address| Argv::new(words(address))));
                commands.push(Argv::from("REPLCONF capa eof capa psync2"));
                commands
            }
            HandshakeStep::Psync => vec![self.psync_request()],
        }
    }

    fn announced_port(&self, cx: &SyncContext<'_>) -> u16 {
        match cx.config.replica_announce_port {
            0 => cx.config.port,
            port => port,
        }
    }

    fn psync_request(&self) -> Argv {
        let history = &self.history;
        match &self.upstream {
            Some(up) if up.resumable => {
                Argv::from(format!("PSYNC {} {}", history.id, history.offset + 1).as_str())
            }
            Some(_) | None => Argv::from("PSYNC ? -1"),
        }
    }

    /// `+CONTINUE`. In Redis: `slaveTryPartialResynchronization`, `replicationResurrectCachedMaster`.
    fn resume_stream(&mut self, conn: ConnId, replid: ReplId, cx: &mut SyncContext<'_>) {
        cx.out.log.write(Notice, "Successful partial resynchronization with master.");
        if replid != self.history.id {
            cx.out.log.write(Warning, format_args!("Master replication ID changed to {replid}"));
            self.history.rename(replid);
            // This node's replicas must learn the new ID. They reconnect and resynchronize partially.
            self.drop_all_replicas(cx);
        }
        let text = "MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.";
        cx.out.log.write(Notice, text);
        self.begin_backlog();
        let Some(up) = &mut self.upstream else { return };
        up.link = MasterLink::Connected { conn, last_received: cx.now };
        up.down_since = None;
        self.up_since = Some(cx.now);
        self.stats.link_up(cx.now);
        let offset = self.history.offset;
        cx.out.record_event(ServerEvent::SyncDone {
            master: cx.others.master,
            replid,
            offset,
            full: false,
        });
    }

    /// Sends `REPLCONF ACK` with the current offset. The master does not reply.
    pub fn acknowledge(&mut self, out: &mut Outbox) {
        let Some(up) = &self.upstream else { return };
        if let MasterLink::Connected { conn, .. } = up.link {
            let fsynced = self.fsynced.map(|offset| format!(" FACK {offset}")).unwrap_or_default();
            let ack = format!("REPLCONF ACK {}{fsynced}", self.history.offset);
            out.send_client(conn, ClientData::Request(Argv::from(ack.as_str())));
        }
    }
}

fn is_auth_error(text: &str) -> bool {
    ["NOAUTH", "NOPERM", "ERR operation not permitted"]
        .iter()
        .any(|prefix| text.starts_with(prefix))
}
