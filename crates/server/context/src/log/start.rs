//! The log lines that a server writes at startup, apart from those about loading data.
//!
//! In Redis: `main`, `initServer`, `redisAsciiArt`, `linuxMemoryWarnings` (server.c, syscheck.c 7.0.15).

use super::Level::{Notice, Warning};
use super::{LogWriter, PID, ServerLog};
use crate::VERSION;
use slotlab_common::model::Config;

/// The warning that Redis logs with default kernel settings, as on a Docker host.
const OVERCOMMIT: &str = "WARNING Memory overcommit must be enabled! Without it, a background save or replication may fail under low memory condition. Being disabled, it can can also cause failures without low memory condition, see https://github.com/jemalloc/jemalloc/issues/1328. To fix this issue add 'vm.overcommit_memory = 1' to /etc/sysctl.conf and then reboot or run the command 'sysctl vm.overcommit_memory=1' for this to take effect.";

impl ServerLog {
    /// Logs the first startup lines. `bare` means that no configuration file was given.
    pub fn open(&mut self, bare: bool) {
        let early = LogWriter::Early;
        if self.profile().rules().checks_system_first {
            self.write_as(early, Warning, OVERCOMMIT);
        }
        self.write_as(early, Warning, "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo");
        let build = "bits=64, commit=00000000, modified=0";
        let version = format!("Redis version={VERSION}, {build}, pid={PID}, just started");
        self.write_as(early, Warning, version);
        let config_line = if bare {
            "Warning: no config file specified, using the default config. In order to specify a config file use redis-server /path/to/redis.conf"
        } else {
            "Configuration loaded"
        };
        self.write_as(early, Warning, config_line);
        self.write(Notice, "monotonic clock: POSIX clock_gettime");
    }

    /// Warns that `databases` is reduced to 1, in versions whose cluster mode has one database. This precedes all other
    /// lines.
    pub fn warn_of_databases(&mut self, config: &Config) {
        if !(config.cluster_enabled && self.profile().rules().one_database) {
            return;
        }
        if let Some(count @ 2..) = config.number("databases") {
            self.write_as(LogWriter::Early, Warning, format_args!(
                "WARNING: Changing databases number from {count} to 1 since we are in cluster mode"
            ));
        }
    }

    /// Logs the running mode, in versions that do so before reading `nodes.conf`.
    pub fn announce_early(&mut self, config: &Config) {
        if self.profile().rules().checks_system_first {
            self.write_mode(config);
        }
    }

    /// Logs the startup lines that follow reading `nodes.conf`.
    pub fn announce(&mut self, config: &Config) {
        if self.profile().rules().checks_system_first {
            return self.write(Warning, "Server initialized");
        }
        self.write_mode(config);
        self.write(Warning, "Server initialized");
        self.write(Warning, OVERCOMMIT);
    }

    fn write_mode(&mut self, config: &Config) {
        let mode = if config.cluster_enabled { "cluster" } else { "standalone" };
        self.write(Notice, format!("Running mode={mode}, port={}.", config.port));
    }

    /// Warns that no password is required, in versions that do so. This follows the line that the server is ready.
    pub fn warn_of_open_access(&mut self, config: &Config) {
        if !self.profile().rules().warns_without_password {
            return;
        }
        let (also, from) = match (config.get("protected-mode").as_deref(), config.bind.is_empty()) {
            (Some("yes"), _) => ("", "any local client"),
            (_, true) => (
                " and is not protected by network restrictions",
                "any IP address on any network interface",
            ),
            (_, false) => ("", "any IP address on the configured network interface"),
        };
        self.write(Warning, format_args!(
            "WARNING: Redis does not require authentication{also}. Redis will accept connections from {from}."
        ));
    }
}
