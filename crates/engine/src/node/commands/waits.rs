//! Blocking commands added after Redis 7.0 that wait for replicas: `WAITAOF`, and Valkey's `CLUSTER SETSLOT`.
//!
//! The client is blocked in the same way as by `WAIT`, and its actual wake-up condition is stored here.

use super::NO_REPLICAS_ERROR;
use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::clients::Blocked;
use crate::node::io::{ConnId, Outbox};
use slotlab_common::model::config::AppendFsync;
use slotlab_common::primitives::{Argv, Millis, Reply, Time};
use slotlab_keyspace::arguments::int;
use slotlab_keyspace::row::CommandFlags;
use slotlab_keyspace::{CommandError, KeyPositions};
use std::collections::BTreeMap;

pub(super) const COMMANDS: &[Command] =
    &[node("waitaof", 4, CommandFlags::BLOCKING, KeyPositions::None, |node, call| {
        waitaof(node, call).unwrap_or_else(Outcome::from)
    })];

#[derive(Clone, Debug)]
pub(super) enum Wait {
    /// Waits until `replicas` replicas have executed the `CLUSTER SETSLOT` in `argv`.
    SetSlot { argv: Argv, replicas: u32 },
    /// Waits until `replicas` replicas have fsynced the client's writes and, if `local`, until this node has completed
    /// fsync number `flush`.
    Fsync { local: bool, replicas: u32, flush: u64 },
}

#[derive(Clone, Debug, Default)]
pub(in crate::node) struct Waits {
    /// Each waiting client's condition, with the offset that replicas must reach.
    pending: BTreeMap<ConnId, (u64, Wait)>,
    /// How often the append-only file was flushed to disk.
    flushes: u64,
    /// Whether anything was written since the last flush.
    is_dirty: bool,
}

impl Waits {
    pub(in crate::node) fn note_write(&mut self) {
        self.is_dirty = true;
    }

    pub(super) fn has(&self, conn: ConnId) -> bool {
        self.pending.contains_key(&conn)
    }
}

/// A timeout in milliseconds; 0 means none.
pub(super) fn timeout(word: &[u8]) -> Result<u64, CommandError> {
    let ms = int(word)
        .map_err(|_| CommandError::text("ERR timeout is not an integer or out of range"))?;
    u64::try_from(ms).map_err(|_| CommandError::text("ERR timeout is negative"))
}

fn waitaof(node: &mut Node, call: &mut Call<'_>) -> Result<Outcome, CommandError> {
    let local = match int(&call.argv[1])? {
        count @ 0..=1 => count == 1,
        _ => {
            return Err(CommandError::text(
                "ERR value is out of range, value must between 0 and 1",
            ));
        }
    };
    let replicas = int(&call.argv[2]).ok().filter(|count| 0 <= *count);
    let replicas = replicas
        .ok_or_else(|| CommandError::text("ERR value is out of range, must be positive"))?;
    let ms = timeout(&call.argv[3])?;
    if node.replication.master().is_some() {
        return Err(CommandError::text(
            "ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are just local and are not propagated.",
        ));
    }
    if local && !node.config.appendonly {
        return Err(CommandError::text(
            "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.",
        ));
    }
    let is_pending = node.waits.is_dirty && node.config.appendfsync != AppendFsync::Always;
    let wait = Wait::Fsync {
        local,
        replicas: replicas.min(u32::MAX.into()) as u32,
        flush: node.waits.flushes + u64::from(is_pending),
    };
    let offset = node.clients.get(call.conn).map_or(0, |client| client.write_offset);
    if node.is_wait_satisfied(offset, &wait) || !call.may_block {
        return Ok(node.wait_reply(call.now, offset, &wait, call.out).into());
    }
    Ok(node.wait_for_replicas(call, offset, ms, wait))
}

impl Node {
    /// Simulates the fsync that `appendfsync everysec` does once a second.
    pub(in crate::node) fn fsync_aof(&mut self) {
        if self.profile.rules().acknowledges_fsync {
            let flushes = self.config.appendonly && self.config.appendfsync != AppendFsync::No;
            self.waits.flushes += u64::from(flushes);
            self.waits.is_dirty &= !flushes;
            self.replication.set_fsynced(flushes);
            self.waits.pending.retain(|conn, _| self.clients.has(*conn));
        }
    }

    pub(super) fn wait_for_replicas(
        &mut self,
        call: &Call<'_>,
        offset: u64,
        timeout_ms: u64,
        wait: Wait,
    ) -> Outcome {
        let until =
            (timeout_ms != 0).then(|| call.now + Millis(timeout_ms.min(u64::from(u32::MAX))));
        self.clients.block(call.conn, Blocked::Replicas { wanted: i64::MAX, offset, until });
        self.waits.pending.insert(call.conn, (offset, wait));
        self.replication.want_acks();
        Outcome::Blocked
    }

    fn is_wait_satisfied(&self, offset: u64, wait: &Wait) -> bool {
        match *wait {
            Wait::SetSlot { replicas, .. } => replicas <= self.replication.acked_count(offset),
            Wait::Fsync { local, replicas, flush } => {
                (!local || flush <= self.waits.flushes)
                    && replicas <= self.replication.fsynced_count(offset)
            }
        }
    }

    fn wait_reply(&mut self, now: Time, offset: u64, wait: &Wait, out: &mut Outbox) -> Reply {
        match wait {
            Wait::SetSlot { argv, .. } if self.is_wait_satisfied(offset, wait) => {
                self.finish_setslot(now, argv, out)
            }
            Wait::SetSlot { .. } => Reply::error(NO_REPLICAS_ERROR),
            Wait::Fsync { flush, .. } => {
                let local = self.config.appendonly && *flush <= self.waits.flushes;
                Reply::Array(vec![
                    Reply::Int(local.into()),
                    Reply::Int(self.replication.fsynced_count(offset).into()),
                ])
            }
        }
    }

    /// Answers the clients whose waits are over.
    pub(super) fn serve_replica_waits(&mut self, now: Time, out: &mut Outbox) {
        let satisfied = self
            .waits
            .pending
            .iter()
            .filter(|(_, (offset, wait))| self.is_wait_satisfied(*offset, wait));
        for conn in satisfied.map(|(conn, _)| *conn).collect::<Vec<_>>() {
            self.end_replica_wait(now, conn, out);
        }
    }

    /// Replies to a waiting client whose condition is met or whose timeout has passed.
    pub(super) fn end_replica_wait(&mut self, now: Time, conn: ConnId, out: &mut Outbox) {
        let is_blocked = self.clients.get(conn).is_some_and(|client| client.blocked.is_some());
        if let Some((offset, wait)) = self.waits.pending.remove(&conn).filter(|_| is_blocked) {
            let reply = self.wait_reply(now, offset, &wait, out);
            self.unblock(now, conn, reply, out);
        }
    }

    /// Removes a client's pending wait, for whatever reason it ended.
    pub(super) fn remove_wait(&mut self, conn: ConnId) {
        self.waits.pending.remove(&conn);
    }
}
