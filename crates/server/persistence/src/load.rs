//! Loads the dataset from the append-only file or the RDB snapshot when a server starts.
//!
//! In Redis: `loadDataFromDisk`. Spec: replication 9, bus 9.

use super::{Disk, DiskContext, Persistence};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::DiskKind;
use slotlab_common::primitives::{Millis, Time};
use slotlab_context::dataset::{
    CACHED_MYSELF, History, SavedSnapshot, log_keys_loaded, log_rdb_header, log_rdb_refusal,
    transfer_time, used_memory,
};
use slotlab_context::io::Outbox;
use slotlab_context::log::Level::{Notice, Warning};
use slotlab_keyspace::Keyspace;

/// The data loaded at startup.
#[derive(Default)]
pub struct Restored {
    pub keyspace: Keyspace,
    /// The replication ID and offset, which only an RDB snapshot provides.
    pub history: Option<History>,
}

impl Persistence {
    /// Checks that this version can read the file that [`Persistence::load`] would. An error is the logged reason.
    pub fn check_format(&mut self, disk: &Disk, cx: &mut DiskContext<'_>) -> Result<(), String> {
        let file = if cx.config.appendonly { &disk.aof } else { &disk.rdb };
        let unreadable = file.as_ref().filter(|it| !it.format().is_readable_by(cx.config));
        unreadable.map_or(Ok(()), |file| Err(self.refuse(file, cx)))
    }

    #[inline(never)]
    fn refuse(&mut self, file: &SavedSnapshot, cx: &mut DiskContext<'_>) -> String {
        self.load_failed = true;
        if cx.config.appendonly {
            return self.log_aof_refusal(file, cx);
        }
        let reason = log_rdb_refusal(&mut cx.out.log, file.format(), false);
        cx.out.log.write(Warning, "Fatal error loading the DB: Invalid argument. Exiting.");
        reason
    }

    /// Reads the dataset at start: the append-only file if it is in use, else the snapshot.
    pub fn load(&mut self, disk: &Disk, is_replica: bool, cx: &mut DiskContext<'_>) -> Restored {
        let (file, from) = if cx.config.appendonly {
            (&disk.aof, DiskKind::Aof)
        } else {
            (&disk.rdb, DiskKind::Rdb)
        };
        let restored = file.as_ref().map(|saved| self.read(saved, from, is_replica, cx));
        // An existing `nodes.conf` shows that this is a restart, so data may have been lost.
        if file.is_none() && disk.nodes_conf.is_some() {
            cx.out.record_event(ServerEvent::StartedEmpty);
        }
        self.open_aof(file.is_some(), cx);
        restored.unwrap_or_default()
    }

    fn read(
        &mut self,
        file: &SavedSnapshot,
        from: DiskKind,
        is_replica: bool,
        cx: &mut DiskContext<'_>,
    ) -> Restored {
        let snapshot = file.snapshot();
        let restored = match from {
            DiskKind::Aof => {
                self.log_aof_loaded(cx);
                Restored { keyspace: snapshot.keyspace.clone(), history: None }
            }
            DiskKind::Rdb => read_dump(cx.now, file, is_replica, cx.out),
        };
        let (total_keys, loaded_keys) =
            (snapshot.keyspace.len() as u64, restored.keyspace.len() as u64);
        self.count_loaded(
            if from == DiskKind::Aof { self.aof.base_keys } else { loaded_keys },
            total_keys - loaded_keys,
        );
        let load_time = transfer_time(&restored.keyspace);
        if load_time != Millis(0) {
            self.loading_until = Some(cx.now + load_time);
        }
        cx.out.record_event(ServerEvent::Loaded { keys: restored.keyspace.len() as u32, from });
        restored
    }
}

/// Loads an RDB snapshot. A master skips keys that have expired. In Redis: `rdbLoadRioWithLoadingCtx`.
fn read_dump(now: Time, file: &SavedSnapshot, is_replica: bool, out: &mut Outbox) -> Restored {
    let snapshot = file.snapshot();
    let mut keyspace = snapshot.keyspace.clone();
    while !is_replica
        && let Some((at, key)) = keyspace.first_deadline()
        && at < now.unix_ms()
    {
        let key = key.clone();
        keyspace.remove(&key);
    }
    let (total_keys, loaded_keys) = (snapshot.keyspace.len() as u64, keyspace.len() as u64);
    log_rdb_header(
        &mut out.log,
        file.format(),
        now,
        snapshot.created_at,
        used_memory(snapshot.keyspace.approximate_bytes()),
    );
    log_keys_loaded(&mut out.log, loaded_keys, total_keys - loaded_keys);
    out.log.write(Notice, "DB loaded from disk: 0.000 seconds");
    if is_replica {
        out.log.write(Notice, CACHED_MYSELF);
    }
    Restored { keyspace, history: Some(snapshot.history) }
}
