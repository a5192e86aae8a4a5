//! A server's replication state: its ID and offset, and its links to a master and to replicas.
//!
//! Start with [`Replication`], returned by `Node::replication`. Compare [`Replication::offset`] on
//! a master and its replica to measure lag, or read [`Replication::info`] for the text of
//! `INFO replication`.
//!
//! Replication is asynchronous. A master appends each write to a stream, and its replicas apply the
//! stream in order and acknowledge their offset once a second. A replica forwards the stream
//! unchanged to its own replicas. Only database 0 is simulated.
//!
//! In Redis: replication.c (7.0.15). Spec: replication 1 to 8.

pub mod backlog;
mod cron;
mod downstream;
mod link;
pub mod listed;
mod log;
mod psync;
mod report;
mod stats;
mod stream;
mod sync;
mod upstream;
mod versions;

pub use sync::LoadMode;

pub use psync::PsyncOutcome;
pub use stream::GETACK;
pub use upstream::FromMaster;

use backlog::Backlog;
use downstream::{Fork, Replica};
use link::{ConnectReason, MasterLink, Transfer, Upstream};
use log::log_master_lost;
use slotlab_common::primitives::{HostPort, NodeId, ReplId, Rng, Time};
use slotlab_context::dataset::{CACHED_MYSELF, History, PreviousId};
use slotlab_context::io::ConnId;
use slotlab_context::log::Level::Notice;
use slotlab_context::replica_links::ReplicaLinks;
use slotlab_context::step::StepContext;
use std::collections::BTreeMap;

/// The context in which the replication subsystem runs.
pub type SyncContext<'a> = StepContext<'a, ReplicationIo>;

/// The data that replication exchanges with the other subsystems during a step.
pub struct ReplicationIo {
    /// Input: the cluster node ID of this node's master, for use in server events.
    pub master: NodeId,
    /// Output: the replica connections that replication closed, whose client state must be removed too.
    pub dropped: Vec<ConnId>,
}

/// The replication state of one master or replica.
#[derive(Clone, Debug)]
pub struct Replication {
    history: History,
    backlog: Option<Backlog>,
    /// The inputs of the last backlog trim: the size to keep, the first offset still needed, and the end offset.
    trimmed: Option<(u64, u64, u64)>,
    /// The state of replication from this node's master; `None` on a master.
    upstream: Option<Upstream>,
    /// Whether an RDB file supplied a replication ID and offset to resume from, before a master is set.
    cached: bool,
    /// Whether the next master is in another shard, which rules out a partial resynchronization.
    needs_full_sync: bool,
    /// When the link to a master last came up.
    up_since: Option<Time>,
    /// The offset up to which the append-only file is fsynced; `None` without one.
    fsynced: Option<u64>,
    /// The connected replicas, in the order in which they attached.
    replicas: Vec<Replica>,
    fork: Option<Fork>,
    /// The addresses announced by `REPLCONF` on connections that have not sent `PSYNC` yet.
    announced: BTreeMap<ConnId, Announced>,
    /// When the master link went down, for a replica imported from pasted output. Used up by its first attempt to
    /// connect.
    listed_down_since: Option<Time>,
    /// When the last replica left (or the process began).
    no_replicas_since: Time,
    /// Whether `SELECT 0` was written to the stream since it last restarted. In Redis: `slaveseldb`.
    selected: bool,
    /// The number of replication cron runs, one a second.
    cron_runs: u64,
    /// The offset at the last cron run, and the value of `cron_runs` when it was first seen.
    idle_since: (u64, u64),
    /// Whether a `WAIT` blocked in this event loop iteration, so that the replicas must be asked for an ACK.
    acks_wanted: bool,
    /// The number of online replicas within `min-replicas-max-lag`.
    good_replicas: u32,
    syncs: Syncs,
    stats: stats::Stats,
}

/// The address that a replica announces during its handshake.
#[derive(Clone, Debug, Default)]
struct Announced {
    /// `REPLCONF listening-port`.
    port: u16,
    /// `REPLCONF ip-address`. Without it, the connection's remote address is used.
    address: Option<String>,
}

/// The resynchronizations that a server has served, as in `INFO stats`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Syncs {
    /// Full resynchronizations (`sync_full`).
    pub full: u64,
    /// Accepted partial resynchronizations (`sync_partial_ok`).
    pub partial: u64,
    /// Partial resynchronizations that were denied and became full ones (`sync_partial_err`).
    pub refused: u64,
}

impl Replication {
    /// Creates the state of a starting process: a master with a new replication ID.
    pub fn boot(now: Time, rng: &mut Rng) -> Replication {
        Replication {
            history: History::begin(rng),
            backlog: None,
            trimmed: None,
            upstream: None,
            cached: false,
            needs_full_sync: false,
            up_since: None,
            fsynced: None,
            replicas: Vec::new(),
            fork: None,
            announced: BTreeMap::new(),
            listed_down_since: None,
            no_replicas_since: now,
            selected: false,
            cron_runs: 0,
            idle_since: (0, 0),
            acks_wanted: false,
            good_replicas: 0,
            syncs: Syncs::default(),
            stats: stats::Stats::default(),
        }
    }
    /// Whether `conn` is this replica's connection to its master.
    pub fn is_master_link(&self, conn: ConnId) -> bool {
        self.master_conn() == Some(conn)
    }
    /// The connection to the master, even while it is still connecting or synchronizing.
    pub fn master_conn(&self) -> Option<ConnId> {
        self.upstream.as_ref()?.link.conn()
    }

    /// The offset announced on the cluster bus: [`Replication::offset`], or 0 for a replica that
    /// cannot attempt a partial resynchronization.
    pub fn bus_offset(&self) -> u64 {
        match &self.upstream {
            Some(up) if !up.resumable => 0,
            Some(_) | None => self.history.offset,
        }
    }
    /// The replication ID (`master_replid`).
    pub fn replid(&self) -> ReplId {
        self.history.id
    }
    /// The replication ID, the offset and the previous ID.
    pub fn history(&self) -> &History {
        &self.history
    }
    /// The replication offset: the bytes produced or applied. In Redis: `master_repl_offset`.
    pub fn offset(&self) -> u64 {
        self.history.offset
    }
    /// The address it replicates from, unless it is a master.
    pub fn master(&self) -> Option<HostPort> {
        self.upstream.as_ref().map(|up| up.master)
    }
    /// The connection to the master and the master's address, if the link is up.
    pub fn master_link(&self) -> Option<(ConnId, HostPort)> {
        let up = self.upstream.as_ref()?;
        match up.link {
            MasterLink::Connected { conn, .. } => Some((conn, up.master)),
            MasterLink::Waiting
            | MasterLink::Connecting { .. }
            | MasterLink::Handshake { .. }
            | MasterLink::Transfer { .. } => None,
        }
    }
    /// Whether it is a replica whose link to its master is up.
    pub fn link_is_up(&self) -> bool {
        matches!(self.upstream, Some(Upstream { link: MasterLink::Connected { .. }, .. }))
    }
    /// The number of online replicas that acknowledged within `min-replicas-max-lag`, refreshed
    /// each second.
    pub fn good_replicas(&self) -> u32 {
        self.good_replicas
    }
    /// The counts of full and partial resynchronizations served.
    pub fn syncs(&self) -> Syncs {
        self.syncs
    }
    /// Resets the counters for `CONFIG RESETSTAT`.
    pub fn reset_syncs(&mut self) {
        self.syncs = Syncs::default();
        (self.stats.input_bytes, self.stats.output_bytes) = (0, 0);
    }
    /// Whether `conn` is a replica's connection to this node.
    pub fn is_replica_link(&self, conn: ConnId) -> bool {
        self.replicas.iter().any(|replica| replica.conn == conn)
    }
    /// How many online replicas have acknowledged the stream up to `offset`: what WAIT counts.
    pub fn acked_count(&self, offset: u64) -> u32 {
        let acked = |replica: &&Replica| replica.is_online() && offset <= replica.acked;
        self.replicas.iter().filter(acked).count() as u32
    }
    /// Requests that `REPLCONF GETACK *` be sent to all replicas at the end of this event loop iteration.
    pub fn want_acks(&mut self) {
        self.acks_wanted = true;
    }
    /// Whether every replica has acknowledged the whole stream. In Redis: `isReadyToShutdown`.
    pub fn all_caught_up(&self) -> bool {
        self.replicas.iter().all(|replica| replica.acked == self.history.offset)
    }
    /// Whether a dataset from the master is being read into memory.
    pub fn is_loading(&self) -> bool {
        matches!(
            self.upstream,
            Some(Upstream {
                link: MasterLink::Transfer { transfer: Transfer::Loading { .. }, .. },
                ..
            })
        )
    }
    /// Restores the replication ID and offset from an RDB file. A replica will try to resume from them, and has no
    /// backlog until it is synchronized. A master keeps the ID as its previous one and starts a backlog, so that its
    /// replicas can resume.
    pub fn restore(&mut self, saved: History, is_replica: bool) {
        self.history.offset = saved.offset;
        if is_replica {
            self.history.id = saved.id;
            self.cached = true;
        } else {
            self.history.previous = Some(PreviousId { id: saved.id, until: saved.offset + 1 });
            self.begin_backlog();
        }
    }
    /// The age of a replica's data for the failover validity check, in milliseconds, a multiple of
    /// 1000.
    ///
    /// It counts from the last contact with the master, from the loss of the link if that is down,
    /// or from the Unix epoch if it was never up. It is 0 on a master.
    ///
    /// Spec: failover 1, step 2.
    pub fn data_age_ms(&self, now: Time) -> u64 {
        let Some(up) = &self.upstream else { return 0 };
        let since = match up.link {
            MasterLink::Connected { last_received, .. } => last_received.unix_s(),
            _ => up.down_since.map_or(0, Time::unix_s),
        };
        now.unix_s().saturating_sub(since) * 1000
    }

    /// The first half of `replicationSetMaster`: closes the link to the current master. The caller disconnects blocked
    /// clients before the second half, `set_master`.
    pub fn leave_master(&mut self, cx: &mut SyncContext<'_>) {
        cx.out.log.filter = cx.out.log.filter.replicating(false);
        let Some(up) = &mut self.upstream else { return };
        if matches!(up.link, MasterLink::Connected { .. }) {
            up.down_since = Some(cx.now);
            self.stats.link_down(cx.now);
            log_master_lost(cx.out);
        }
        if let Some(conn) = std::mem::replace(&mut up.link, MasterLink::Waiting).conn() {
            cx.out.close(conn);
        }
    }

    /// The second half of `replicationSetMaster`: makes this node a replica of `master` and connects to it.
    pub fn set_master(&mut self, master: HostPort, cx: &mut SyncContext<'_>) {
        cx.out.log.filter = cx.out.log.filter.replicating(true);
        let resumable = !std::mem::take(&mut self.needs_full_sync);
        if let Some(up) = &mut self.upstream {
            up.master = master;
            if !resumable && std::mem::take(&mut up.resumable) {
                cx.out.log.write(Notice, log::DISCARDED);
            }
        } else {
            if std::mem::take(&mut self.cached) {
                cx.out.log.write(Notice, log::DISCARDED);
            }
            // A master's own stream may be a prefix of what the new master has.
            if resumable {
                cx.out.log.write(Notice, CACHED_MYSELF);
            }
            let down_since = self.listed_down_since.take();
            self.upstream =
                Some(Upstream { master, link: MasterLink::Waiting, resumable, down_since });
        }
        self.stats.master_changed();
        self.connect_to_master(ConnectReason::First, cx);
    }

    /// In Redis: `replicationUnsetMaster`. A replica becomes a master: new replid, old one kept as second.
    pub fn stop_replicating(&mut self, cx: &mut SyncContext<'_>) {
        let Some(up) = self.upstream.take() else { return };
        cx.out.log.filter = cx.out.log.filter.replicating(false);
        if matches!(up.link, MasterLink::Connected { .. }) {
            self.stats.link_down(cx.now);
            log_master_lost(cx.out);
        }
        if up.resumable {
            cx.out.log.write(Notice, log::DISCARDED);
        }
        if let Some(conn) = up.link.conn() {
            cx.out.close(conn);
        }
        self.history.shift(cx.rng);
        self.log_replid_shift(cx.out);
        self.drop_all_replicas(cx);
        self.selected = false;
        self.no_replicas_since = cx.now;
    }

    /// Switches to a new replication ID, for `DEBUG CHANGE-REPL-ID`.
    pub fn change_id(&mut self, rng: &mut Rng) {
        self.history.renew(rng);
    }
}

impl ReplicaLinks for Replication {
    fn has(&self, conn: ConnId) -> bool {
        self.is_replica_link(conn)
    }

    fn unsent(&self, conn: ConnId) -> (u64, u64) {
        self.unsent_blocks(conn)
    }
}
