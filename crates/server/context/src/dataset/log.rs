//! The log lines about saving and loading a dataset, shared by persistence and replication.
//!
//! In Redis: `rdbLoadRioWithLoadingCtx`, `sendChildCowInfo`, `replicationCacheMasterUsingMyself`.

use crate::log::Level::{Notice, Warning};
use crate::log::{LogWriter, ServerLog};
use slotlab_common::model::profile::RdbFormat;
use slotlab_common::primitives::Time;

/// Logged when a node uses its own replication ID and offset to attempt a partial resynchronization: as a master that
/// becomes a replica, or as a replica after a restart.
pub const CACHED_MYSELF: &str = "Before turning into a replica, using my own master parameters to synthesize a cached master: I may be able to synchronize with the new master with just a partial transfer.";

/// The copy-on-write memory of a child process, which is always below one megabyte here.
const COW: &str = "current 0 MB, peak 0 MB, average 0 MB";

/// Logs a child process's copy-on-write memory usage.
pub fn log_fork_cow(log: &mut ServerLog, pid: u32, what: &str) {
    log.write_as(LogWriter::Child(pid), Notice, format!("Fork CoW for {what}: {COW}"));
}

/// Logs the version, age and memory usage from the header of an RDB that is being loaded.
pub fn log_rdb_header(
    log: &mut ServerLog,
    format: RdbFormat,
    now: Time,
    created_at: Time,
    used_memory: u64,
) {
    let (product, version) = (format.writer.product(), format.writer.version());
    if log.profile().rules().shared_rdb_version.is_some() {
        log.write(Notice, format!("Loading RDB produced by {product} version {version}"));
    } else if format.writer.rules().shared_rdb_version.is_none() {
        log.write(Notice, format!("Loading RDB produced by version {version}"));
    }
    log.write(
        Notice,
        format!("RDB age {} seconds", now.unix_s().saturating_sub(created_at.unix_s())),
    );
    let hundredths = (used_memory * 100 + (1 << 19)) >> 20;
    let (whole, rest) = (hundredths / 100, hundredths % 100);
    log.write(Notice, format!("RDB memory usage when created {whole}.{rest:02} Mb"));
}

/// Logs why a dataset is not loaded, and returns that line.
pub fn log_rdb_refusal(log: &mut ServerLog, format: RdbFormat, is_aof: bool) -> String {
    if is_aof {
        log.write(Notice, "Reading RDB base file on AOF loading...");
    } else if log.profile().rules().checks_rdb_before_flush {
        log.write(Notice, "Cleaning slot migration log in anticipation of a load operation.");
    }
    let reason = if format.has_redis_signature() {
        format!("Can't handle RDB format version {}", format.version)
    } else {
        "Wrong signature trying to load DB from file".to_owned()
    };
    log.write(Warning, &reason);
    reason
}

/// Logs how many keys were loaded from an RDB, and how many had expired.
pub fn log_keys_loaded(log: &mut ServerLog, loaded: u64, expired: u64) {
    let text = format!("Done loading RDB, keys loaded: {loaded}, keys expired: {expired}.");
    log.write(Notice, text);
}

/// Logs the key count and size of a saved RDB, in the versions that do so.
pub fn log_keys_saved(
    log: &mut ServerLog,
    writer: LogWriter,
    take_snapshot: impl FnOnce() -> super::Snapshot,
) {
    if log.profile().rules().logs_saved_keys && log.is_enabled(Notice) {
        let snapshot = take_snapshot();
        let (keys, bytes) = (snapshot.keyspace.len(), snapshot.rdb().len());
        log.write_as(
            writer,
            Notice,
            format_args!("BGSAVE done, {keys} keys saved, 0 keys skipped, {bytes} bytes written."),
        );
    }
}
