//! Which versions can read each other's snapshots and DUMP payloads.
//!
//! Redis reads its own RDB version and older ones. Valkey reads its own and those from before the fork, and sends the
//! last of those to a Redis replica. In Redis: `rdbLoadRioWithLoadingCtx`, `verifyDumpPayload`.

use super::{Profile, Rules};
use crate::model::Config;

/// The header of a snapshot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct RdbFormat {
    /// The server that wrote it.
    pub writer: Profile,
    /// The RDB version.
    pub version: u16,
}

impl RdbFormat {
    /// The format of the files that a server writes.
    pub fn of(writer: Profile) -> RdbFormat {
        RdbFormat { writer, version: writer.rules().dump_version }
    }

    /// The format in which a master sends its snapshot to a replica.
    pub fn of_sync(master: Profile, replica: Profile) -> RdbFormat {
        match (master.rules().shared_rdb_version, replica.rules().shared_rdb_version) {
            (Some(version), None) => RdbFormat { writer: master, version },
            _ => RdbFormat::of(master),
        }
    }

    /// Whether the file begins with `REDIS`.
    pub fn has_redis_signature(self) -> bool {
        self.writer.rules().shared_rdb_version.is_none_or(|shared| self.version <= shared)
    }

    /// Whether a server with this configuration loads it.
    pub fn is_readable_by(self, config: &Config) -> bool {
        config.profile().rules().reads_rdb_version(self.version) || config.reads_any_rdb_version()
    }
}

impl Rules {
    /// Whether it accepts this version in a snapshot or a DUMP payload by default.
    pub fn reads_rdb_version(&self, version: u16) -> bool {
        version == self.dump_version
            || version <= self.shared_rdb_version.unwrap_or(self.dump_version)
    }
}

impl Config {
    /// Whether it has Valkey's `rdb-version-check relaxed`.
    pub fn reads_any_rdb_version(&self) -> bool {
        self.others.iter().any(|(name, value)| name == "rdb-version-check" && value == "relaxed")
    }
}

impl Profile {
    /// Whether a replica of this version, with default settings, loads the snapshot of a full sync
    /// from a master of the version `written_by`.
    ///
    /// The same holds for data files and `DUMP` payloads, except that no Redis reads those of Valkey.
    pub fn can_load(self, written_by: Profile) -> bool {
        self.rules().reads_rdb_version(RdbFormat::of_sync(written_by, self).version)
    }
}
