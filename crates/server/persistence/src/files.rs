//! Simulates background saves and append-only file (AOF) rewrites, and writes their log lines.
//!
//! A child process does its work instantly here, but its exit is noticed only at the next `serverCron`, as in Redis.
//! Child PIDs count up from [`FIRST_CHILD_PID`].
//! In Redis: `rdbSaveBackground`, `rewriteAppendOnlyFileBackground`, `backgroundRewriteDoneHandler`,
//! `loadAppendOnlyFiles`, `aofOpenIfNeededOnServerStart` (rdb.c, aof.c 7.0.15).

use super::{DiskContext, Persistence};
use slotlab_common::model::profile::RdbFormat;
use slotlab_common::primitives::Time;
use slotlab_context::dataset::{
    SavedSnapshot, Snapshot, log_fork_cow, log_keys_loaded, log_keys_saved, log_rdb_header,
    log_rdb_refusal, used_memory,
};
use slotlab_context::log::Level::{Notice, Warning};
use slotlab_context::log::LogWriter;

/// The PID of a server's first child. In the Docker image, the startup script and the server's threads use the lower
/// ones.
const FIRST_CHILD_PID: u32 = 20;
/// The file that receives commands during the rewrite that turns the AOF on.
const TEMP_INCR_FILE: &str = "temp-appendonly.aof.incr";

/// The server's child processes.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Children {
    /// The number of children forked so far.
    forked: u32,
    /// The child whose exit has not been handled yet.
    pub(super) running: Option<Child>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Child {
    Save,
    /// An AOF rewrite. `had_aof`: AOF files already existed. `is_restart`: commands go to a temporary
    /// file meanwhile.
    Rewrite {
        pid: u32,
        had_aof: bool,
        is_restart: bool,
    },
}

impl Children {
    /// Allocates the PID of a new child.
    pub(super) fn fork(&mut self) -> u32 {
        self.forked += 1;
        FIRST_CHILD_PID + self.forked - 1
    }
}

/// The metadata of an append-only file, which consists of a base file and an incremental file.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct AofFiles {
    /// The sequence number in both file names. Each rewrite increments it.
    pub generation: u32,
    /// The number of keys in the base file.
    pub base_keys: u64,
    /// When the base file was written.
    pub created_at: Time,
    /// Whether any command was appended after the base file was written.
    pub has_appends: bool,
}

impl AofFiles {
    fn base(self, name: &str) -> String {
        format!("{name}.{}.base.rdb", self.generation)
    }
    fn incr(self, name: &str) -> String {
        format!("{name}.{}.incr.aof", self.generation)
    }
    /// When the base file was written.
    pub(super) fn created_at(self) -> Time {
        self.created_at
    }
    /// Records that a command was appended.
    pub(super) fn mark_appended(&mut self) {
        self.has_appends = true;
    }
}

impl Persistence {
    /// The common prefix of the AOF file names (`appendfilename`).
    fn aof_name(&self, cx: &DiskContext<'_>) -> String {
        cx.config.get("appendfilename").unwrap_or_default()
    }

    /// Opens the AOF after loading at startup, or creates it if none was `found`.
    pub(super) fn open_aof(&mut self, found: bool, cx: &mut DiskContext<'_>) {
        if !cx.config.appendonly {
            return;
        }
        let name = self.aof_name(cx);
        if found {
            let incr = self.aof.incr(&name);
            return cx
                .out
                .log
                .write(Notice, format!("Opening AOF incr file {incr} on server start"));
        }
        log_saving(LogWriter::Master, cx);
        let files = AofFiles { generation: 1, created_at: cx.now, ..AofFiles::default() };
        cx.out
            .log
            .write(Notice, format!("Creating AOF base file {} on server start", files.base(&name)));
        cx.out
            .log
            .write(Notice, format!("Creating AOF incr file {} on server start", files.incr(&name)));
        self.aof = files;
        self.aof_format = RdbFormat::of(cx.config.profile());
    }

    /// Logs the loading of the AOF's base and incremental files.
    pub(super) fn log_aof_loaded(&self, cx: &mut DiskContext<'_>) {
        let (name, files) = (self.aof_name(cx), self.aof);
        let log = &mut cx.out.log;
        log.write(Notice, "Reading RDB base file on AOF loading...");
        log_rdb_header(log, self.aof_format, cx.now, files.created_at, used_memory(0));
        log.write(Notice, "RDB is base AOF");
        log_keys_loaded(log, files.base_keys, 0);
        log.write(Notice, format!("DB loaded from base file {}: 0.000 seconds", files.base(&name)));
        if files.has_appends {
            let incr = files.incr(&name);
            log.write(Notice, format!("DB loaded from incr file {incr}: 0.000 seconds"));
        }
        log.write(Notice, "DB loaded from append only file: 0.000 seconds");
    }

    /// Logs why the base file is not loaded, and returns the line with the reason.
    pub(super) fn log_aof_refusal(&self, file: &SavedSnapshot, cx: &mut DiskContext<'_>) -> String {
        const ADVICE: &str =
            "make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>";
        let base = self.aof.base(&self.aof_name(cx));
        let log = &mut cx.out.log;
        if file.format().has_redis_signature() {
            let reason = log_rdb_refusal(log, file.format(), true);
            log.write(
                Warning,
                format!("Error reading the RDB base file {base}, AOF loading aborted"),
            );
            let text = "Unrecoverable error reading the append only file";
            log.write(Warning, format!("{text} {base}: Invalid argument"));
            return reason;
        }
        // Without that signature, Redis reads the file as commands.
        let details = if cx.config.profile().rules().logs_bad_aof_size {
            let folder = cx.config.get("appenddirname").unwrap_or_default();
            let bytes = file.snapshot().rdb().len();
            format!(
                "{folder}/{base} at offset 0.          {ADVICE}.          Alternatively you can set the 'aof-load-corrupt-tail-max-size' configuration option to {bytes} and restart the server."
            )
        } else {
            format!("{base}: {ADVICE}")
        };
        let reason = format!("Bad file format reading the append only file {details}");
        log.write(Warning, &reason);
        reason
    }

    /// Writes `dump.rdb` in a child process, as `BGSAVE` does.
    pub fn save_in_background(&mut self, cx: &mut DiskContext<'_>) {
        let pid = self.fork();
        self.stats.snapshot.set_running(cx.now, true);
        cx.out.log.write(Notice, format!("Background saving started by pid {pid}"));
        log_saving(LogWriter::Child(pid), cx);
        cx.out.log.write_as(LogWriter::Child(pid), Notice, "DB saved on disk");
        log_fork_cow(&mut cx.out.log, pid, "RDB");
        self.children.running = Some(Child::Save);

        self.save(cx);
    }

    /// Writes `dump.rdb` in the main process and logs it, as `SAVE` does.
    pub fn save_and_log(&mut self, cx: &mut DiskContext<'_>) {
        self.save(cx);
        cx.out.log.write(Notice, "DB saved on disk");
    }

    /// Rewrites the AOF in a child process. `is_restart` is true if the AOF was off until this rewrite.
    pub fn rewrite_aof(&mut self, is_restart: bool, cx: &mut DiskContext<'_>) {
        let had_aof = self.aof.generation != 0;
        let next = AofFiles {
            generation: self.aof.generation + 1,
            base_keys: cx.others.keys.len() as u64,
            created_at: cx.now,
            has_appends: false,
        };
        if is_restart {
            let text = format!("Creating AOF incr file {TEMP_INCR_FILE} on background rewrite");
            cx.out.log.write(Notice, text);
        } else if cx.config.appendonly {
            let incr = next.incr(&self.aof_name(cx));
            let text = format!("Creating AOF incr file {incr} on background rewrite");
            cx.out.log.write(Notice, text);
        }
        self.aof = next;
        self.aof_format = RdbFormat::of(cx.config.profile());
        let pid = self.fork();
        self.stats.aof_rewrites += 1;
        self.stats.rewrite.set_running(cx.now, true);
        let text = format!("Background append only file rewriting started by pid {pid}");
        cx.out.log.write(Notice, text);
        log_saving(LogWriter::Child(pid), cx);
        let file =
            format!("Successfully created the temporary AOF base file {}", temp_aof_name(pid));
        cx.out.log.write_as(LogWriter::Child(pid), Notice, file);
        log_fork_cow(&mut cx.out.log, pid, "AOF rewrite");
        self.children.running = Some(Child::Rewrite { pid, had_aof, is_restart });
    }

    /// After a full synchronization the append-only file starts again from the new dataset.
    pub fn restart_aof(&mut self, cx: &mut DiskContext<'_>) {
        let rules = cx.config.profile().rules();
        if !rules.reuses_rdb_as_aof {
            if rules.logs_saved_keys {
                cx.out
                    .log
                    .write(Notice, "MASTER <-> REPLICA sync: Starting AOF after a successful sync");
            }
            return self.rewrite_aof(true, cx);
        }
        let (name, old) = (self.aof_name(cx), self.aof);
        self.aof_format = self.rdb.as_ref().map_or(self.aof_format, SavedSnapshot::format);
        let base_keys = cx.others.keys.len() as u64;
        self.aof = AofFiles {
            generation: old.generation + 1,
            base_keys,
            created_at: cx.now,
            has_appends: false,
        };
        for file in [old.incr(&name), old.base(&name)] {
            cx.out.log.write(Notice, format!("Removing the history file {file} in the background"));
        }
        let text =
            format!("Reused RDB file from primary sync as AOF base file: {}", self.aof.base(&name));
        cx.out.log.write(Notice, text);
    }

    /// Logs the exit of a finished child. Runs at each `serverCron`. In Redis: `checkChildrenDone`.
    pub(super) fn check_children_done(&mut self, cx: &mut DiskContext<'_>) {
        match self.children.running.take() {
            None => {}
            Some(Child::Save) => {
                cx.out.log.write(Notice, "Background saving terminated with success");
            }
            Some(Child::Rewrite { pid, had_aof: before, is_restart: restarts }) => {
                self.log_rewrite_done(pid, before, restarts, cx);
            }
        }
    }

    fn log_rewrite_done(
        &self,
        pid: u32,
        had_aof: bool,
        is_restart: bool,
        cx: &mut DiskContext<'_>,
    ) {
        let (name, files) = (self.aof_name(cx), self.aof);
        let log = &mut cx.out.log;
        log.write(Notice, "Background AOF rewrite terminated with success");
        let (from, to) = (temp_aof_name(pid), files.base(&name));
        let rename_message = |kind, from: &str, to: &str| {
            format!("Successfully renamed the temporary AOF {kind} file {from} into {to}")
        };
        log.write(Notice, rename_message("base", &from, &to));
        if is_restart {
            log.write(Notice, rename_message("incr", TEMP_INCR_FILE, &files.incr(&name)));
        }
        let old = AofFiles { generation: files.generation - 1, ..files };
        for file in [old.incr(&name), old.base(&name)].iter().filter(|_| had_aof) {
            log.write(Notice, format!("Removing the history file {file} in the background"));
        }
        log.write(Notice, "Background AOF rewrite finished successfully");
    }
}

fn temp_aof_name(pid: u32) -> String {
    format!("temp-rewriteaof-bg-{pid}.aof")
}

fn log_saving(writer: LogWriter, cx: &mut DiskContext<'_>) {
    let (now, memory) = (cx.now, &cx.others);
    log_keys_saved(&mut cx.out.log, writer, || Snapshot::new(now, memory.keys, *memory.history));
}
