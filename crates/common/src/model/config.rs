//! The configuration of one server, as in `redis.conf`.
//!
//! Start with [`Config`]. [`DIRECTIVES`] lists the directives of Redis 7.0.15. For their defaults,
//! see `docs/protocol/constants.md`, sections 6 to 8, and `commands.md`, section 8.

mod acl;
mod allowed;
mod errors;
mod events;
mod limits;
mod setting;
pub mod table;
mod unsimulated;
mod value_type;
mod versions;

pub use acl::{AclError, AclUser};
pub use allowed::Allowed;
pub use errors::ConfigError;
pub use events::Events;
pub use limits::{ClientClass, OutputLimit, OutputLimits, parse_memory};
pub use table::{ConfigDirective, DIRECTIVES, Mutability};
pub use value_type::{ValueType, strict_integer};

use super::profile::Profile;
use crate::primitives::Millis;
use serde::{Deserialize, Serialize};
use setting::ConfigField;
use std::net::IpAddr;

/// How `MOVED`, `ASK` and `CLUSTER SLOTS` name a node (`cluster-preferred-endpoint-type`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum EndpointType {
    /// By IP address.
    #[default]
    Ip,
    /// By announced hostname.
    Hostname,
    /// By port only: the client reuses the address that it connected to.
    UnknownEndpoint,
}

/// When the append-only file is flushed to disk (`appendfsync`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum AppendFsync {
    /// Before each reply.
    Always,
    /// Once a second.
    #[default]
    EverySec,
    /// When the operating system decides.
    No,
}

/// Whether a server has a configuration file that `CONFIG REWRITE` can write.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum ConfigFile {
    /// The server was started without a configuration file.
    #[default]
    None,
    /// The file and its directory are writable.
    #[serde(rename = "Ours")]
    Writable,
    /// Rewriting is denied, as for a file mounted into a directory that root owns.
    #[serde(rename = "NotOurs")]
    ReadOnly,
}

/// The settings of one server.
///
/// The defaults are those of Redis 7.0.15, so cluster mode is off. Common directives are fields;
/// [`Config::apply`] and [`Config::get`] reach any directive by name. [`Config::with_profile`]
/// selects another version.
///
/// ```
/// use slotlab_common::model::Config;
/// use slotlab_common::primitives::Millis;
///
/// let mut config = Config { cluster_enabled: true, ..Config::default() };
/// config.apply("cluster-node-timeout", &["2000"]).unwrap();
/// config.apply("maxmemory", &["1mb"]).unwrap();
///
/// assert_eq!(config.cluster_node_timeout, Millis(2000));
/// assert_eq!(config.get("maxmemory").as_deref(), Some("1048576"));
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
// A recording from an earlier version may lack some fields.
#[serde(default)]
pub struct Config {
    /// `port`: the client port.
    pub port: u16,
    /// `bind`: the addresses to listen on; empty means all.
    pub bind: Vec<IpAddr>,
    /// `bind-source-addr`: the source address of outgoing connections.
    pub bind_source_addr: Option<IpAddr>,
    /// `cluster-enabled`.
    pub cluster_enabled: bool,
    /// `cluster-config-file`: where the node saves its cluster state; `nodes.conf` by default.
    pub cluster_config_file: String,
    /// `cluster-node-timeout`: how long a peer may be unreachable before it is flagged PFAIL.
    pub cluster_node_timeout: Millis,
    /// `cluster-port`; 0 means port + 10000.
    pub cluster_port: u16,
    /// `cluster-replica-validity-factor`; 0 means any replica may be promoted.
    pub replica_validity_factor: u32,
    /// `cluster-migration-barrier`: how many replicas a master must keep for another to migrate.
    pub migration_barrier: u32,
    /// `cluster-allow-replica-migration`.
    pub allow_replica_migration: bool,
    /// `cluster-require-full-coverage`.
    pub require_full_coverage: bool,
    /// `cluster-replica-no-failover`.
    pub replica_no_failover: bool,
    /// `cluster-allow-reads-when-down`.
    pub allow_reads_when_down: bool,
    /// `cluster-allow-pubsubshard-when-down`.
    pub allow_pubsubshard_when_down: bool,
    /// `cluster-link-sendbuf-limit` in bytes; 0 means no limit.
    pub link_sendbuf_limit: u64,
    /// `cluster-announce-ip`.
    pub announce_ip: Option<String>,
    /// `cluster-announce-hostname`.
    pub announce_hostname: Option<String>,
    /// `cluster-announce-port`; 0 means the port itself.
    pub announce_port: u16,
    /// `cluster-announce-bus-port`; 0 means the bus port itself.
    pub announce_bus_port: u16,
    /// `replica-announce-ip`: a name or an address.
    pub replica_announce_ip: Option<String>,
    /// `replica-announce-port`; 0 means the port itself.
    pub replica_announce_port: u16,
    /// `replica-announced`, which `INFO` reports for Sentinel.
    pub replica_announced: bool,
    /// `cluster-preferred-endpoint-type`.
    pub preferred_endpoint_type: EndpointType,
    /// `appendonly`.
    pub appendonly: bool,
    /// `appendfsync`.
    pub appendfsync: AppendFsync,
    /// `save`: the snapshot conditions, as `(seconds, minimum number of changes)`.
    pub save: Vec<(u64, u64)>,
    /// `repl-diskless-sync`.
    pub repl_diskless_sync: bool,
    /// `repl-diskless-sync-delay` in seconds.
    pub repl_diskless_sync_delay: u64,
    /// `repl-ping-replica-period` in seconds.
    pub repl_ping_replica_period: u64,
    /// `repl-timeout` in seconds.
    pub repl_timeout: u64,
    /// `repl-backlog-size` in bytes.
    pub repl_backlog_size: u64,
    /// `repl-backlog-ttl` in seconds; 0 means for ever.
    pub repl_backlog_ttl: u64,
    /// `replica-serve-stale-data`.
    pub replica_serve_stale_data: bool,
    /// `replica-read-only`.
    pub replica_read_only: bool,
    /// `min-replicas-to-write`; 0 means off.
    pub min_replicas_to_write: u32,
    /// `min-replicas-max-lag` in seconds.
    pub min_replicas_max_lag: u64,
    /// `shutdown-timeout` in seconds.
    pub shutdown_timeout: u64,
    /// `hz`.
    pub hz: u32,
    /// `enable-debug-command`.
    pub enable_debug_command: Allowed,
    /// `requirepass`.
    pub requirepass: Option<String>,
    /// `masterauth`.
    pub masterauth: Option<String>,
    /// `client-output-buffer-limit`.
    pub client_output_limits: OutputLimits,
    /// `client-query-buffer-limit` in bytes.
    pub query_buffer_limit: u64,
    /// `proto-max-bulk-len` in bytes.
    pub max_bulk_len: u64,
    /// `maxclients`.
    pub max_clients: u32,
    /// `timeout`: the seconds after which an idle client is disconnected; 0 means never.
    pub idle_timeout: u64,
    /// `tracking-table-max-keys`; 0 means no limit.
    pub tracking_table_max_keys: u64,
    /// `slowlog-log-slower-than` in microseconds; -1 means never.
    pub slowlog_slower_than: i64,
    /// `slowlog-max-len`.
    pub slowlog_max_len: u64,
    /// `notify-keyspace-events`.
    pub notify_keyspace_events: Events,
    /// Whether the server has a configuration file, and can rewrite it.
    pub file: ConfigFile,
    /// Settings without a field, as names and values: the version unless it is the default, then
    /// directives and ACL users. Change them with [`Config::with_profile`] and [`Config::apply`].
    pub others: Vec<(String, String)>,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            port: 6379,
            bind: Vec::new(),
            bind_source_addr: None,
            cluster_enabled: false,
            cluster_config_file: "nodes.conf".into(),
            cluster_node_timeout: Millis(15_000),
            cluster_port: 0,
            replica_validity_factor: 10,
            migration_barrier: 1,
            allow_replica_migration: true,
            require_full_coverage: true,
            replica_no_failover: false,
            allow_reads_when_down: false,
            allow_pubsubshard_when_down: true,
            link_sendbuf_limit: 0,
            announce_ip: None,
            announce_hostname: None,
            announce_port: 0,
            announce_bus_port: 0,
            replica_announce_ip: None,
            replica_announce_port: 0,
            replica_announced: true,
            preferred_endpoint_type: EndpointType::Ip,
            appendonly: false,
            appendfsync: AppendFsync::EverySec,
            save: vec![(3600, 1), (300, 100), (60, 10_000)],
            repl_diskless_sync: true,
            repl_diskless_sync_delay: 5,
            repl_ping_replica_period: 10,
            repl_timeout: 60,
            repl_backlog_size: 1_048_576,
            repl_backlog_ttl: 3600,
            replica_serve_stale_data: true,
            replica_read_only: true,
            min_replicas_to_write: 0,
            min_replicas_max_lag: 10,
            shutdown_timeout: 10,
            hz: 10,
            enable_debug_command: Allowed::No,
            requirepass: None,
            masterauth: None,
            client_output_limits: OutputLimits::default(),
            query_buffer_limit: 1 << 30,
            max_bulk_len: 512 << 20,
            max_clients: 10_000,
            idle_timeout: 0,
            tracking_table_max_keys: 1_000_000,
            slowlog_slower_than: 10_000,
            slowlog_max_len: 128,
            notify_keyspace_events: Events::default(),
            file: ConfigFile::None,
            others: Vec::new(),
        }
    }
}

impl Config {
    /// How long a replica waits for votes: twice the node timeout, and at least two seconds.
    ///
    /// In Redis: `auth_timeout`.
    pub fn election_timeout(&self) -> Millis {
        Millis(self.cluster_node_timeout.0.saturating_mul(2).max(2000))
    }
    /// The maximum age of a replica's data for an automatic failover.
    ///
    /// It is the node timeout times the validity factor, plus `repl-ping-replica-period`. The limit
    /// does not apply if the factor is 0.
    pub fn max_data_age(&self) -> Millis {
        let valid = self.cluster_node_timeout.0.saturating_mul(self.replica_validity_factor.into());
        Millis(valid.saturating_add(self.repl_ping_replica_period * 1000))
    }
    /// The announced hostname, if `cluster-preferred-endpoint-type` is `hostname`.
    pub fn endpoint_name(&self) -> Option<&String> {
        self.announce_hostname
            .as_ref()
            .filter(|_| self.preferred_endpoint_type == EndpointType::Hostname)
    }
    /// The bus port: `cluster-port`, or the client port + 10000.
    pub fn bus_port(&self) -> u16 {
        if self.cluster_port == 0 { self.port.saturating_add(10_000) } else { self.cluster_port }
    }

    /// Applies one directive as at startup: a line of `redis.conf`, or a `--name value` option.
    ///
    /// # Errors
    /// If this version has no such directive, or the arguments are invalid.
    pub fn apply(&mut self, name: &str, args: &[&str]) -> Result<(), ConfigError> {
        if let (true, [user, rules @ ..]) = (name.eq_ignore_ascii_case(acl::USER), args) {
            // Callers that need to know why a rule is refused use `declare_user`.
            return self.declare_user(user, rules).map_err(|_| ConfigError::Unknown);
        }
        let unknown = match args {
            [] if name.contains('.') => ConfigError::ModuleWithoutValue,
            _ => ConfigError::Unknown,
        };
        let directive = self.profile().directive(name).ok_or(unknown)?;
        let value = directive.value_type.check(args)?;
        // `save` lines accumulate, but the first one replaces the built-in default.
        if directive.value_type == ValueType::SavePoints && !value.is_empty() {
            let is_default = self.save == Config::default().save;
            let before = if is_default { String::new() } else { self.read(directive) };
            self.write(directive, &format!("{before} {value}"));
        } else {
            self.write(directive, &value);
        }
        Ok(())
    }

    /// Checks the combination of settings, as a server does after reading its configuration.
    ///
    /// # Errors
    /// In cluster mode, if `replicaof` is set or the default bus port would exceed 65535.
    pub fn check(&self) -> Result<(), ConfigError> {
        if !self.cluster_enabled {
            return Ok(());
        }
        let master = self.get("replicaof").unwrap_or_default();
        if !master.is_empty() && !master.eq_ignore_ascii_case("no one") {
            return Err(ConfigError::ReplicaOfInCluster);
        }
        if self.cluster_port == 0 && 55_535 < self.port {
            return Err(ConfigError::PortTooHigh);
        }
        Ok(())
    }

    /// Changes one directive as `CONFIG SET` does. Look it up with [`directive()`].
    ///
    /// # Errors
    /// If the directive cannot change at runtime, or the value is invalid.
    pub fn set(&mut self, directive: &ConfigDirective, text: &str) -> Result<(), ConfigError> {
        match directive.mutability {
            Mutability::Anytime => {}
            Mutability::AtStart => return Err(ConfigError::Immutable),
            Mutability::Protected => return Err(ConfigError::Protected),
        }
        let value = directive.value_type.check(&[text])?;
        self.write(directive, &value);
        Ok(())
    }

    /// A directive's value as `CONFIG GET` shows it; `None` if this version has no such directive.
    pub fn get(&self, name: &str) -> Option<String> {
        self.profile().directive(name).map(|directive| self.read(directive))
    }

    /// Like [`Config::get`], for a directive that has already been looked up.
    pub fn read(&self, directive: &ConfigDirective) -> String {
        match directive.storage {
            ConfigField::Field(field, _) => field(self).read(),
            ConfigField::Text(default) => {
                let stored = self.others.iter().find(|(name, _)| name == directive.name);
                stored.map_or(default, |(_, value)| value).into()
            }
        }
    }

    /// The name of the first directive that is unknown or has an invalid value. Use it after
    /// setting fields directly or deserializing.
    pub fn first_invalid_directive(&self) -> Option<&str> {
        let fits = |directive: &ConfigDirective, value: &str| {
            let is_printable = !value.contains(char::is_control);
            is_printable && directive.value_type.check(&[value]).is_ok()
        };
        let profile = self.profile();
        let invalid_known = profile.directives().find(|row| !fits(row, &self.read(row)));
        let invalid_other = |(name, value): &&(String, String)| {
            let is_user = name == acl::USER && !value.contains(char::is_control);
            !is_user
                && profile.directive(name).is_none_or(|row| row.name != name || !fits(row, value))
        };
        let mut others = self.others.iter().skip(usize::from(profile != Profile::default()));
        let invalid_other = || others.find(invalid_other).map(|(name, _)| name.as_str());
        invalid_known.map(|row| row.name).or_else(invalid_other)
    }

    fn write(&mut self, directive: &ConfigDirective, value: &str) {
        match directive.storage {
            ConfigField::Field(_, field) => field(self).write(value),
            ConfigField::Text(_) => {
                match self.others.iter_mut().find(|(name, _)| name == directive.name) {
                    Some((_, stored)) => *stored = value.into(),
                    None => self.others.push((directive.name.into(), value.into())),
                }
            }
        }
    }
}

/// Looks up a directive of Redis 7.0.15 by name or alias, ignoring case.
pub fn directive(name: &str) -> Option<&'static ConfigDirective> {
    DIRECTIVES.iter().find(|directive| directive.has_name(name))
}
