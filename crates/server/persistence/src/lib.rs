//! A server's files: the RDB snapshot, the append-only file (AOF) and `nodes.conf`.
//!
//! Start with [`Disk`], which `Node::disk` returns and `Node::boot` starts from. [`Persistence`],
//! returned by `Node::persistence`, has the saving and loading state of a running server.
//!
//! With `appendonly yes` the AOF is written before any reply is sent, so a killed process loses
//! nothing, whatever `appendfsync` is. Otherwise only the last snapshot survives, such as one from
//! a save point, `FLUSHALL` or an orderly shutdown. `nodes.conf` is independent of both.
//!
//! Not simulated: power loss, a full disk, and the size of the AOF.
//!
//! In Redis: aof.c, rdb.c, `serverCron`, `loadDataFromDisk`. Spec: replication 9, bus 9.

pub mod data_files;
mod files;
mod load;
mod stats;

pub use files::AofFiles;
use files::Children;
use slotlab_common::model::profile::RdbFormat;
use slotlab_common::model::{Config, Profile};
use slotlab_common::primitives::{Argv, Time};
use slotlab_context::dataset::History;
use slotlab_context::io::Outbox;
use slotlab_context::log::Level::Notice;
use slotlab_context::step::StepContext;
use slotlab_keyspace::Keyspace;
use std::sync::Arc;

/// The message that Redis 7.0 logs when startup is complete.
pub const READY: &str = "Ready to accept connections";

/// The context in which the persistence subsystem runs.
pub type DiskContext<'a> = StepContext<'a, InMemory<'a>>;

/// The in-memory state that gets saved, which is all that persistence sees of the other subsystems.
#[derive(Clone, Copy)]
pub struct InMemory<'a> {
    /// The keys and their values.
    pub keys: &'a Keyspace,
    /// The replication ID and offset of the keys.
    pub history: &'a History,
}

impl InMemory<'_> {
    fn to_saved(self, created_at: Time, format: RdbFormat) -> SavedSnapshot {
        SavedSnapshot::new(Snapshot::new(created_at, self.keys, *self.history)).with_format(format)
    }
}

/// The files of one data directory. The default is empty, and clones share their contents.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Disk {
    /// `cluster-config-file`, as text.
    pub nodes_conf: Option<Arc<str>>,
    /// The dataset that loading the append-only file gives.
    pub aof: Option<SavedSnapshot>,
    /// The metadata of the append-only file.
    pub aof_files: AofFiles,
    /// `dump.rdb`.
    pub rdb: Option<SavedSnapshot>,
    /// The configuration saved by `CONFIG REWRITE`, if any. It replaces the original at the next
    /// start.
    pub redis_conf: Option<Arc<Config>>,
}

/// The saving and loading state of a running server.
#[derive(Clone, Debug)]
pub struct Persistence {
    rdb: Option<SavedSnapshot>,
    redis_conf: Option<Arc<Config>>,
    /// The contents of an append-only file that this process does not write to, because `appendonly` is off.
    old_aof: Option<SavedSnapshot>,
    /// The parts of the append-only file.
    aof: AofFiles,
    /// The format of its base file, which stays until the next rewrite.
    aof_format: RdbFormat,
    /// Whether the process could not read its files, and so leaves them as they are.
    load_failed: bool,
    children: Children,
    stats: stats::PersistenceStats,
    saved_at: Time,
    /// Elements that changed since the last snapshot, as each command counts them. In Redis:
    /// `server.dirty`.
    changes: u64,
    /// Whether a `FLUSHALL` ran in this event loop iteration, which triggers an immediate snapshot.
    flushed: bool,
    loading_until: Option<Time>,
}

impl Persistence {
    /// Shifts the end of loading when the clock is set, so that loading still takes the same time.
    pub fn shift_deadlines(&mut self, shift: impl Fn(Time) -> Time) {
        self.loading_until = self.loading_until.map(shift);
    }
    /// Creates the state of a process that starts with this disk. Nothing is loaded yet.
    pub fn boot(now: Time, disk: &Disk) -> Persistence {
        Persistence {
            rdb: disk.rdb.clone(),
            redis_conf: disk.redis_conf.clone(),
            old_aof: disk.aof.clone(),
            aof: disk.aof_files,
            aof_format: disk
                .aof
                .as_ref()
                .map_or(RdbFormat::of(Profile::default()), SavedSnapshot::format),
            load_failed: false,
            children: Children::default(),
            stats: stats::PersistenceStats::default(),
            saved_at: now,
            changes: 0,
            flushed: false,
            loading_until: None,
        }
    }
    /// When `dump.rdb` was last written, or the process began.
    pub fn saved_at(&self) -> Time {
        self.saved_at
    }
    /// The number of changes since the last snapshot (`rdb_changes_since_last_save`).
    pub fn changes(&self) -> u64 {
        self.changes
    }
    /// Stores a snapshot received from the master as this node's `dump.rdb`.
    pub fn replace_rdb(&mut self, file: SavedSnapshot) {
        self.rdb = Some(file);
    }
    /// Adds to the number of changes since the last snapshot.
    pub fn add_changes(&mut self, changes: u64) {
        self.changes += changes;
    }
    /// Resets the change count to an earlier value, so that a blocked command that is served later does not count.
    pub fn forget_changes_since(&mut self, changes: u64) {
        self.changes = changes;
    }
    /// Records that a write command was propagated to the append-only file and the replicas.
    pub fn record_propagated(&mut self, command: &Argv) {
        self.aof.mark_appended();
        self.flushed |= command.first().is_some_and(|word| word.eq_ignore_ascii_case(b"flushall"));
    }

    /// When loading at startup ends. Send no cron tick before then. `None` if loading takes no
    /// time, and after the first tick.
    pub fn loading_until(&self) -> Option<Time> {
        self.loading_until
    }
    /// Whether the server is still loading its files at startup.
    pub fn is_starting(&self, now: Time) -> bool {
        self.loading_until.is_some_and(|until| now < until)
    }

    /// The first save point, as seconds and changes, that calls for a snapshot now.
    fn snapshot_is_due(&self, cx: &DiskContext<'_>) -> Option<(u64, u64)> {
        let age_s = cx.now.unix_s().saturating_sub(self.saved_at.unix_s());
        let changes = self.changes;
        let is_due =
            |&&(seconds, min_changes): &&(u64, u64)| min_changes <= changes && seconds < age_s;
        cx.config.save.iter().find(is_due).copied()
    }

    /// Writes `dump.rdb`.
    fn save(&mut self, cx: &DiskContext<'_>) {
        self.rdb = Some(cx.others.to_saved(cx.now, RdbFormat::of(cx.config.profile())));
        self.saved_at = cx.now;
        self.changes = 0;
    }

    /// The current contents of the disk, without `nodes.conf`.
    pub fn disk(&self, config: &Config, memory: InMemory<'_>) -> Disk {
        let aof = if config.appendonly && !self.load_failed {
            Some(memory.to_saved(self.aof.created_at(), self.aof_format))
        } else {
            self.old_aof.clone()
        };
        let (rdb, redis_conf) = (self.rdb.clone(), self.redis_conf.clone());
        Disk { nodes_conf: None, aof, aof_files: self.aof, rdb, redis_conf }
    }

    /// Keeps the append-only file as it is now. In Redis: `stopAppendOnly`.
    pub fn stop_aof(&mut self, cx: &DiskContext<'_>) {
        self.old_aof = self.disk(cx.config, cx.others).aof;
    }

    /// Writes the configuration into its file. In Redis: `rewriteConfig`.
    pub fn rewrite_config(&mut self, config: &Config) {
        self.redis_conf = Some(Arc::new(config.clone()));
    }

    /// Counts a fork and returns the child's PID.
    pub fn fork(&mut self) -> u32 {
        self.stats.forks += 1;
        self.children.fork()
    }

    /// Ends the loading phase at the first cron tick, and logs that the server is ready.
    pub fn finish_loading(&mut self, out: &mut Outbox) {
        if self.loading_until.take().is_some() {
            out.log.write(Notice, READY);
        }
    }

    /// Runs at each `serverCron`: handles a finished child, and saves if a save point is due. Returns whether it saved.
    pub fn cron(&mut self, cx: &mut DiskContext<'_>) -> bool {
        self.check_children_done(cx);
        let Some((seconds, changes)) = self.snapshot_is_due(cx) else { return false };
        cx.out.log.write(Notice, format!("{changes} changes in {seconds} seconds. Saving..."));
        self.save_in_background(cx);
        true
    }

    /// Saves after a `FLUSHALL` if save points are configured. Runs at the end of each event loop iteration.
    #[inline]
    pub fn before_sleep(&mut self, cx: &mut DiskContext<'_>) {
        if std::mem::take(&mut self.flushed) && !cx.config.save.is_empty() {
            self.save_and_log(cx);
        }
    }
}

pub use slotlab_context::dataset::{SavedSnapshot, Snapshot};
