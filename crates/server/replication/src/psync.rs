//! Handles `REPLCONF` and `PSYNC` on the master, and chooses between a partial and a full resynchronization.
//!
//! In Redis: `syncCommand`, `masterTryPartialResynchronization`, `replconfCommand`. Spec: replication 4.

use super::backlog::Backlog;
use super::downstream::{Replica, ReplicaState};
use super::{Replication, SyncContext};
use bytes::Bytes;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::FullSyncReason;
use slotlab_common::model::stream::{ClientData, ReplData};
use slotlab_common::primitives::{Argv, ReplId, Reply, Time};
use slotlab_context::io::ConnId;
use slotlab_context::log::Level::Notice;
use std::net::SocketAddr;

/// The maximum length of an announced address (`NET_HOST_STR_LEN`).
const MAX_HOST_LEN: usize = 255;

/// The outcome of a `PSYNC`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PsyncOutcome {
    /// The replica resumes from the backlog, or was already attached. It needs no snapshot.
    Continue,
    /// The replica needs a snapshot and waits for a fork, which other replicas may share.
    WaitForFork,
    /// The replica needs a snapshot, and the caller must start a fork at once.
    NeedsFork,
}

impl Replication {
    /// Checks whether a partial resynchronization from offset `wanted` of replication ID `id` is possible. Changes
    /// nothing.
    fn check_partial_resync(&self, id: &[u8], wanted: u64) -> Result<(), FullSyncReason> {
        if id == b"?" {
            return Err(FullSyncReason::FirstSync);
        }
        let id = ReplId::from_hex(id).ok_or(FullSyncReason::OtherHistory)?;
        if let Err(why) = self.history.includes(id, wanted) {
            // A new node asks for offset 1 of its own replication ID.
            return Err(if wanted == 1 { FullSyncReason::FirstSync } else { why });
        }
        match &self.backlog {
            Some(backlog) if backlog.contains_offset(wanted) => Ok(()),
            Some(_) if self.history.offset + 1 < wanted => Err(FullSyncReason::OffsetAhead),
            Some(_) | None => Err(FullSyncReason::NotInBacklog),
        }
    }

    /// Handles `REPLCONF option value ...`. Returns `None` for the forms that get no reply.
    pub fn replconf(
        &mut self,
        conn: ConnId,
        argv: &Argv,
        cx: &mut SyncContext<'_>,
    ) -> Option<Reply> {
        if argv.len().is_multiple_of(2) {
            return Some(Reply::error("ERR syntax error"));
        }
        for pair in argv[1..].as_chunks::<2>().0 {
            match pair[0].to_ascii_lowercase().as_slice() {
                b"listening-port" => match number(&pair[1]).and_then(|n| u16::try_from(n).ok()) {
                    Some(port) => {
                        self.announced.entry(conn).or_default().port = port;
                    }
                    None => return Some(not_an_integer()),
                },
                b"ack" => {
                    let offset = number(&pair[1])?;
                    self.acknowledged(conn, offset, cx);
                    if let Some(replica) = self.replicas.iter_mut().find(|it| it.conn == conn) {
                        replica.fsynced = argv.get(4).and_then(number);
                    }
                    return None;
                }
                b"getack" => {
                    self.acknowledge(cx.out);
                    return None;
                }
                b"ip-address" => {
                    if MAX_HOST_LEN < pair[1].len() {
                        return Some(Reply::error(format!(
                            "ERR REPLCONF ip-address provided by replica instance is too long: {} bytes",
                            pair[1].len()
                        )));
                    }
                    let address = String::from_utf8_lossy(&pair[1]).into_owned();
                    let announced = self.announced.entry(conn).or_default();
                    announced.address = Some(address);
                }
                b"capa" | b"rdb-only" | b"rdb-filter-only" => {}
                _ => {
                    let option = String::from_utf8_lossy(&pair[0]);
                    return Some(Reply::error(format!(
                        "ERR Unrecognized REPLCONF option: {option}"
                    )));
                }
            }
        }
        Some(Reply::OK)
    }

    /// `PSYNC <replid> <offset>`. The connection becomes a replica's; the answer is part of the stream.
    pub fn psync(
        &mut self,
        conn: ConnId,
        peer: Option<SocketAddr>,
        argv: &Argv,
        cx: &mut SyncContext<'_>,
    ) -> Result<PsyncOutcome, Reply> {
        if self.is_replica_link(conn) {
            return Ok(PsyncOutcome::Continue);
        }
        if !self.can_serve_sync() {
            let text = "NOMASTERLINK Can't SYNC while not connected with my master";
            return Err(Reply::error(text));
        }
        let (id, wanted) = (&argv[1], &argv[2]);
        // A first synchronization asks for offset -1. It is treated as 0, which no backlog holds.
        let Some(wanted) = number(wanted).or((wanted.as_ref() == b"-1").then_some(0)) else {
            return Err(not_an_integer());
        };
        let replica = self.new_replica(cx.now, conn, peer, wanted);
        let wants_partial = id.as_ref() != b"?";
        let name = replica.name();
        cx.out.log.write(Notice, format_args!("Replica {name} asks for synchronization"));
        match self.check_partial_resync(id, wanted) {
            Ok(()) => {
                self.resume_replica(replica, cx);
                Ok(PsyncOutcome::Continue)
            }
            Err(why) => {
                let id = String::from_utf8_lossy(id).into_owned();
                self.log_full_sync_reason(&name, (&id, wanted), why, cx.out);
                self.syncs.refused += u64::from(wants_partial);
                Ok(self.queue_full_resync(replica, why, cx))
            }
        }
    }

    /// Whether the server can synchronize a replica: it is a master, or its own master link is up.
    pub fn can_serve_sync(&self) -> bool {
        self.upstream.is_none() || self.link_is_up()
    }

    fn new_replica(
        &mut self,
        now: Time,
        conn: ConnId,
        peer: Option<SocketAddr>,
        wanted: u64,
    ) -> Replica {
        let announced = self.announced.remove(&conn).unwrap_or_default();
        let remote_address = || peer.map_or_else(String::new, |peer| peer.ip().to_string());
        Replica {
            conn,
            address: announced.address.unwrap_or_else(remote_address),
            port: announced.port,
            state: ReplicaState::AwaitingFork { since: now },
            sent: wanted.saturating_sub(1),
            unsent: 0,
            last_write_incomplete: false,
            has_backlog_ref: false,
            acked: 0,
            acked_at: now,
            fsynced: None,
        }
    }

    /// Accepts a partial resynchronization with `+CONTINUE`. The missing bytes are sent at the end of this event loop
    /// iteration.
    fn resume_replica(&mut self, mut replica: Replica, cx: &mut SyncContext<'_>) {
        self.syncs.partial += 1;
        let replid = self.history.id;
        cx.out.send_client(replica.conn, ClientData::Stream(ReplData::Continue { replid }));
        let bytes = self.history.offset - replica.sent;
        cx.out.log.write(Notice, format_args!(
            "Partial resynchronization request from {} accepted. Sending {bytes} bytes of backlog starting from offset {}.",
            replica.name(),
            replica.sent + 1
        ));
        cx.out.record_event(ServerEvent::PartialResync { replica: replica.name(), bytes });
        replica.state = ReplicaState::Streaming;
        replica.has_backlog_ref = self.backlog.as_ref().is_some_and(|backlog| !backlog.is_empty());
        self.replicas.push(replica);
        self.count_good_replicas(cx.now, cx.config.min_replicas_max_lag);
    }

    /// Queues a replica for a full resynchronization. Without diskless sync, the fork can start at once.
    fn queue_full_resync(
        &mut self,
        replica: Replica,
        why: FullSyncReason,
        cx: &mut SyncContext<'_>,
    ) -> PsyncOutcome {
        let (conn, name) = (replica.conn, replica.name());
        cx.out.record_event(ServerEvent::FullResync { replica: name.clone(), why });
        self.syncs.full += 1;
        self.replicas.push(replica);
        if self.backlog.is_none() {
            // Writes made without a backlog were not recorded, so the old replication ID must not be resumable.
            self.history.renew(cx.rng);
            self.backlog = Some(Backlog::begin(self.history.offset));
            cx.out.log.write(
                Notice,
                format_args!(
                    "Replication backlog created, my new replication IDs are '{}' and '{}'",
                    self.history.id,
                    ReplId::ZERO
                ),
            );
        }
        if cx.config.uses_rdb_channel() {
            super::versions::offer_rdb_channel(conn, &name, cx);
        }
        if !cx.config.repl_diskless_sync && self.fork.is_none() {
            return PsyncOutcome::NeedsFork;
        }
        if cx.config.repl_diskless_sync_delay != 0 {
            cx.out.record_event(ServerEvent::SyncDelayed {
                seconds: cx.config.repl_diskless_sync_delay,
            });
        }
        PsyncOutcome::WaitForFork
    }
}

fn number(word: &Bytes) -> Option<u64> {
    std::str::from_utf8(word).ok()?.parse().ok()
}

fn not_an_integer() -> Reply {
    Reply::error("ERR value is not an integer or out of range")
}
