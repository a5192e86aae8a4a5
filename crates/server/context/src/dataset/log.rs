//! What is logged of a dataset, whether it comes from a file or from a master.
//!
//! In Redis: `rdbLoadRioWithLoadingCtx`, `sendChildCowInfo`, `replicationCacheMasterUsingMyself`.

use crate::VERSION;
use crate::log::Level::Notice;
use crate::log::{LogWriter, ServerLog};
use crate::words::Time;

/// A master's own history becomes what it asks a new master for, or a replica's after a restart.
#[doc(hidden)]
pub const CACHED_MYSELF: &str = "Before turning into a replica, using my own master parameters to synthesize a cached master: I may be able to synchronize with the new master with just a partial transfer.";

/// A child's pages that were written to while it lived: never a whole megabyte here.
const COW: &str = "current 0 MB, peak 0 MB, average 0 MB";

/// How much of its memory a child no longer shared.
#[doc(hidden)]
pub fn tell_of_cow(log: &mut ServerLog, pid: u32, what: &str) {
    log.write_as(LogWriter::Child(pid), Notice, format!("Fork CoW for {what}: {COW}"));
}

/// The head of a dataset in a file or from a master.
#[doc(hidden)]
pub fn tell_of_rdb(log: &mut ServerLog, now: Time, made: Time, used_memory: u64) {
    log.write(Notice, format!("Loading RDB produced by version {VERSION}"));
    log.write(Notice, format!("RDB age {} seconds", now.unix_s().saturating_sub(made.unix_s())));
    let hundredths = (used_memory * 100 + (1 << 19)) >> 20;
    let (whole, rest) = (hundredths / 100, hundredths % 100);
    log.write(Notice, format!("RDB memory usage when created {whole}.{rest:02} Mb"));
}

/// What was in it.
#[doc(hidden)]
pub fn tell_of_keys(log: &mut ServerLog, loaded: u64, expired: u64) {
    let text = format!("Done loading RDB, keys loaded: {loaded}, keys expired: {expired}.");
    log.write(Notice, text);
}

/// How large a file is that was written, in the versions that say so.
#[doc(hidden)]
pub fn tell_of_saving(
    log: &mut ServerLog,
    writer: LogWriter,
    saved: impl FnOnce() -> super::Snapshot,
) {
    if log.profile().rules().logs_saved_keys && log.is_heard(Notice) {
        let snapshot = saved();
        let (keys, bytes) = (snapshot.keyspace.len(), snapshot.rdb().len());
        log.write_as(
            writer,
            Notice,
            format_args!("BGSAVE done, {keys} keys saved, 0 keys skipped, {bytes} bytes written."),
        );
    }
}
