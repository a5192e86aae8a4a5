//! The configuration directives of Redis 7.0.15.
//!
//! Configuration files, command-line options, `CONFIG GET` and `CONFIG SET` all use [`DIRECTIVES`].
//! The hidden directives for Redis's own tests are omitted. In Redis: `static_configs` (config.c).

use super::setting::{ConfigField, ConfigField::Text, field};
use crate::model::config::value_type::ValueType::{
    self, Addresses, Hostname, List, MemoryOrPercent, OneOf, OutputLimits, SavePoints,
};

pub(super) const BOOL: ValueType = ValueType::Bool;
pub(super) const TEXT: ValueType = ValueType::Text;
pub(super) const MEMORY: ValueType = ValueType::Memory;
/// A memory size of at least one megabyte.
const AT_LEAST_1MB: ValueType = ValueType::MemoryAtLeast(1 << 20);
pub(super) const PORT: ValueType = int(0, 65_535);
pub(super) const I32: i64 = i32::MAX as i64;
const U32: i64 = u32::MAX as i64;
pub(super) const I64: i64 = i64::MAX;
const SHUTDOWN: ValueType = ValueType::Shutdown(&["default", "save", "nosave", "now", "force"]);
const PROTECTED: &[&str] = &["no", "yes", "local"];

/// A configuration directive.
#[derive(Debug)]
pub struct ConfigDirective {
    /// The name, as written in `redis.conf`.
    pub name: &'static str,
    /// Another accepted name, such as `slaveof` for `replicaof`.
    pub alias: Option<&'static str>,
    /// The type of its value.
    pub value_type: ValueType,
    /// When it may change.
    pub mutability: Mutability,
    pub(super) storage: ConfigField,
}

/// When a directive may change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mutability {
    /// At startup or with `CONFIG SET`.
    Anytime,
    /// Only at startup.
    AtStart,
    /// Only at startup. Unlike in Redis, `enable-protected-configs` does not allow `CONFIG SET`.
    Protected,
}

impl ConfigDirective {
    pub(super) const fn alias(mut self, name: &'static str) -> ConfigDirective {
        self.alias = Some(name);
        self
    }
    pub(super) const fn at_start(mut self) -> ConfigDirective {
        self.mutability = Mutability::AtStart;
        self
    }
    const fn protected(mut self) -> ConfigDirective {
        self.mutability = Mutability::Protected;
        self
    }
    /// Whether `name` is its name or alias, ignoring case.
    pub fn has_name(&self, name: &str) -> bool {
        let is_same = |candidate: &str| candidate.eq_ignore_ascii_case(name);
        is_same(self.name) || self.alias.is_some_and(is_same)
    }
}

pub(super) const fn int(min: i64, max: i64) -> ValueType {
    ValueType::Integer { min, max }
}

pub(super) const fn row(
    name: &'static str,
    storage: ConfigField,
    value_type: ValueType,
) -> ConfigDirective {
    ConfigDirective { name, alias: None, value_type, mutability: Mutability::Anytime, storage }
}

/// The directives of Redis 7.0.15, in alphabetical order.
pub static DIRECTIVES: &[ConfigDirective] = &[
    row("acl-pubsub-default", Text("resetchannels"), OneOf(&["allchannels", "resetchannels"])),
    row("aclfile", Text(""), TEXT).at_start(),
    row("acllog-max-len", Text("128"), int(0, I64)),
    row("active-defrag-cycle-max", Text("25"), int(1, 99)),
    row("active-defrag-cycle-min", Text("1"), int(1, 99)),
    row("active-defrag-ignore-bytes", Text("104857600"), MEMORY),
    row("active-defrag-max-scan-fields", Text("1000"), int(1, I64)),
    row("active-defrag-threshold-lower", Text("10"), int(0, 1000)),
    row("active-defrag-threshold-upper", Text("100"), int(0, 1000)),
    row("active-expire-effort", Text("1"), int(1, 10)),
    row("activedefrag", Text("no"), BOOL),
    row("activerehashing", Text("yes"), BOOL),
    row("always-show-logo", Text("no"), BOOL).at_start(),
    row("aof-disable-auto-gc", Text("no"), BOOL),
    row("aof-load-truncated", Text("yes"), BOOL),
    row("aof-rewrite-incremental-fsync", Text("yes"), BOOL),
    row("aof-timestamp-enabled", Text("no"), BOOL),
    row("aof-use-rdb-preamble", Text("yes"), BOOL),
    row("aof_rewrite_cpulist", Text(""), TEXT).at_start(),
    row("appenddirname", Text("appendonlydir"), TEXT).at_start(),
    row("appendfilename", Text("appendonly.aof"), TEXT).at_start(),
    row("appendfsync", field!(appendfsync), OneOf(&["everysec", "always", "no"])),
    row("appendonly", field!(appendonly), BOOL),
    row("auto-aof-rewrite-min-size", Text("67108864"), MEMORY),
    row("auto-aof-rewrite-percentage", Text("100"), int(0, I32)),
    row("bgsave_cpulist", Text(""), TEXT).at_start(),
    row("bind", field!(bind), Addresses),
    row("bind-source-addr", field!(bind_source_addr), TEXT),
    row("bio_cpulist", Text(""), TEXT).at_start(),
    row("busy-reply-threshold", Text("5000"), int(0, I64)).alias("lua-time-limit"),
    row("client-output-buffer-limit", field!(client_output_limits), OutputLimits),
    row("client-query-buffer-limit", field!(query_buffer_limit), AT_LEAST_1MB),
    row("cluster-allow-pubsubshard-when-down", field!(allow_pubsubshard_when_down), BOOL),
    row("cluster-allow-reads-when-down", field!(allow_reads_when_down), BOOL),
    row("cluster-allow-replica-migration", field!(allow_replica_migration), BOOL),
    row("cluster-announce-bus-port", field!(announce_bus_port), PORT),
    row("cluster-announce-hostname", field!(announce_hostname), Hostname),
    row("cluster-announce-ip", field!(announce_ip), TEXT),
    row("cluster-announce-port", field!(announce_port), PORT),
    row("cluster-announce-tls-port", Text("0"), PORT),
    row("cluster-config-file", field!(cluster_config_file), TEXT).at_start(),
    row("cluster-enabled", field!(cluster_enabled), BOOL).at_start(),
    row("cluster-link-sendbuf-limit", field!(link_sendbuf_limit), MEMORY),
    row("cluster-migration-barrier", field!(migration_barrier), int(0, I32)),
    row("cluster-node-timeout", field!(cluster_node_timeout), int(0, I64)),
    row("cluster-port", field!(cluster_port), PORT).at_start(),
    row(
        "cluster-preferred-endpoint-type",
        field!(preferred_endpoint_type),
        OneOf(&["ip", "hostname", "unknown-endpoint"]),
    ),
    row("cluster-replica-no-failover", field!(replica_no_failover), BOOL)
        .alias("cluster-slave-no-failover"),
    row("cluster-replica-validity-factor", field!(replica_validity_factor), int(0, I32))
        .alias("cluster-slave-validity-factor"),
    row("cluster-require-full-coverage", field!(require_full_coverage), BOOL),
    row("crash-log-enabled", Text("yes"), BOOL),
    row("crash-memcheck-enabled", Text("yes"), BOOL),
    row("daemonize", Text("no"), BOOL).at_start(),
    row("databases", Text("16"), int(1, I32)).at_start(),
    row("dbfilename", Text("dump.rdb"), TEXT).protected(),
    row("dir", Text("/data"), TEXT).protected(),
    row("disable-thp", Text("yes"), BOOL).at_start(),
    row("dynamic-hz", Text("yes"), BOOL),
    row("enable-debug-command", field!(enable_debug_command), OneOf(PROTECTED)).at_start(),
    row("enable-module-command", Text("no"), OneOf(PROTECTED)).at_start(),
    row("enable-protected-configs", Text("no"), OneOf(PROTECTED)).at_start(),
    row("hash-max-listpack-entries", Text("512"), int(0, I64)).alias("hash-max-ziplist-entries"),
    row("hash-max-listpack-value", Text("64"), MEMORY).alias("hash-max-ziplist-value"),
    row("hll-sparse-max-bytes", Text("3000"), MEMORY),
    row("hz", field!(hz), int(0, I32)),
    row("ignore-warnings", Text(""), TEXT),
    row("io-threads", Text("1"), int(1, 128)).at_start(),
    row("io-threads-do-reads", Text("no"), BOOL).at_start(),
    row("jemalloc-bg-thread", Text("yes"), BOOL),
    row("latency-monitor-threshold", Text("0"), int(0, I64)),
    row("latency-tracking", Text("yes"), BOOL),
    row("latency-tracking-info-percentiles", Text("50 99 99.9"), List),
    row("lazyfree-lazy-eviction", Text("no"), BOOL),
    row("lazyfree-lazy-expire", Text("no"), BOOL),
    row("lazyfree-lazy-server-del", Text("no"), BOOL),
    row("lazyfree-lazy-user-del", Text("no"), BOOL),
    row("lazyfree-lazy-user-flush", Text("no"), BOOL),
    row("lfu-decay-time", Text("1"), int(0, I32)),
    row("lfu-log-factor", Text("10"), int(0, I32)),
    row("list-compress-depth", Text("0"), int(0, I32)),
    row("list-max-listpack-size", Text("-2"), int(-I32 - 1, I32)).alias("list-max-ziplist-size"),
    row("logfile", Text(""), TEXT).at_start(),
    row("loglevel", Text("notice"), OneOf(&["debug", "verbose", "notice", "warning"])),
    row("masterauth", field!(masterauth), TEXT),
    row("masteruser", Text(""), TEXT),
    row("maxclients", field!(max_clients), int(1, U32)),
    row("maxmemory", Text("0"), MEMORY),
    row("maxmemory-clients", Text("0"), MemoryOrPercent),
    row("maxmemory-eviction-tenacity", Text("10"), int(0, 100)),
    row(
        "maxmemory-policy",
        Text("noeviction"),
        OneOf(&[
            "volatile-lru",
            "volatile-lfu",
            "volatile-random",
            "volatile-ttl",
            "allkeys-lru",
            "allkeys-lfu",
            "allkeys-random",
            "noeviction",
        ]),
    ),
    row("maxmemory-samples", Text("5"), int(1, I32)),
    row("min-replicas-max-lag", field!(min_replicas_max_lag), int(0, I32))
        .alias("min-slaves-max-lag"),
    row("min-replicas-to-write", field!(min_replicas_to_write), int(0, I32))
        .alias("min-slaves-to-write"),
    row("no-appendfsync-on-rewrite", Text("no"), BOOL),
    row("notify-keyspace-events", field!(notify_keyspace_events), ValueType::Events),
    row("oom-score-adj", Text("no"), OneOf(&["no", "yes", "relative", "absolute"])),
    row("oom-score-adj-values", Text("0 200 800"), List),
    row("pidfile", Text(""), TEXT).at_start(),
    row("port", field!(port), PORT),
    row("proc-title-template", Text("{title} {listen-addr} {server-mode}"), TEXT),
    row(
        "propagation-error-behavior",
        Text("ignore"),
        OneOf(&["ignore", "panic", "panic-on-replicas"]),
    ),
    row("protected-mode", Text("yes"), BOOL),
    row("proto-max-bulk-len", field!(max_bulk_len), AT_LEAST_1MB),
    row("rdb-del-sync-files", Text("no"), BOOL),
    row("rdb-save-incremental-fsync", Text("yes"), BOOL),
    row("rdbchecksum", Text("yes"), BOOL).at_start(),
    row("rdbcompression", Text("yes"), BOOL),
    row("repl-backlog-size", field!(repl_backlog_size), MEMORY),
    row("repl-backlog-ttl", field!(repl_backlog_ttl), int(0, I64)),
    row("repl-disable-tcp-nodelay", Text("no"), BOOL),
    row("repl-diskless-load", Text("disabled"), OneOf(&["disabled", "on-empty-db", "swapdb"])),
    row("repl-diskless-sync", field!(repl_diskless_sync), BOOL),
    row("repl-diskless-sync-delay", field!(repl_diskless_sync_delay), int(0, I32)),
    row("repl-diskless-sync-max-replicas", Text("0"), int(0, I32)),
    row("repl-ping-replica-period", field!(repl_ping_replica_period), int(1, I32))
        .alias("repl-ping-slave-period"),
    row("repl-timeout", field!(repl_timeout), int(1, I32)),
    row("replica-announce-ip", field!(replica_announce_ip), TEXT).alias("slave-announce-ip"),
    row("replica-announce-port", field!(replica_announce_port), PORT).alias("slave-announce-port"),
    row("replica-announced", field!(replica_announced), BOOL),
    row("replica-ignore-disk-write-errors", Text("no"), BOOL),
    row("replica-ignore-maxmemory", Text("yes"), BOOL).alias("slave-ignore-maxmemory"),
    row("replica-lazy-flush", Text("no"), BOOL).alias("slave-lazy-flush"),
    row("replica-priority", Text("100"), int(0, I32)).alias("slave-priority"),
    row("replica-read-only", field!(replica_read_only), BOOL).alias("slave-read-only"),
    row("replica-serve-stale-data", field!(replica_serve_stale_data), BOOL)
        .alias("slave-serve-stale-data"),
    row("replicaof", Text(""), List).alias("slaveof").at_start(),
    row("requirepass", field!(requirepass), TEXT),
    row("sanitize-dump-payload", Text("no"), OneOf(&["no", "yes", "clients"])),
    row("save", field!(save), SavePoints),
    row("server_cpulist", Text(""), TEXT).at_start(),
    row("set-max-intset-entries", Text("512"), int(0, I64)),
    row("set-proc-title", Text("yes"), BOOL).at_start(),
    row("shutdown-on-sigint", Text("default"), SHUTDOWN),
    row("shutdown-on-sigterm", Text("default"), SHUTDOWN),
    row("shutdown-timeout", field!(shutdown_timeout), int(0, I32)),
    row("slowlog-log-slower-than", field!(slowlog_slower_than), int(-1, I64)),
    row("slowlog-max-len", field!(slowlog_max_len), int(0, I64)),
    row("socket-mark-id", Text("0"), int(0, U32)).at_start(),
    row("stop-writes-on-bgsave-error", Text("yes"), BOOL),
    row("stream-node-max-bytes", Text("4096"), MEMORY),
    row("stream-node-max-entries", Text("100"), int(0, I64)),
    row("supervised", Text("no"), OneOf(&["upstart", "systemd", "auto", "no"])).at_start(),
    row("syslog-enabled", Text("no"), BOOL).at_start(),
    row(
        "syslog-facility",
        Text("local0"),
        OneOf(&[
            "user", "local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7",
        ]),
    )
    .at_start(),
    row("syslog-ident", Text("redis"), TEXT).at_start(),
    row("tcp-backlog", Text("511"), int(0, I32)).at_start(),
    row("tcp-keepalive", Text("300"), int(0, I32)),
    row("timeout", field!(idle_timeout), int(0, I32)),
    row("tls-auth-clients", Text("yes"), OneOf(&["no", "yes", "optional"])),
    row("tls-ca-cert-dir", Text(""), TEXT),
    row("tls-ca-cert-file", Text(""), TEXT),
    row("tls-cert-file", Text(""), TEXT),
    row("tls-ciphers", Text(""), TEXT),
    row("tls-ciphersuites", Text(""), TEXT),
    row("tls-client-cert-file", Text(""), TEXT),
    row("tls-client-key-file", Text(""), TEXT),
    row("tls-client-key-file-pass", Text(""), TEXT),
    row("tls-cluster", Text("no"), BOOL),
    row("tls-dh-params-file", Text(""), TEXT),
    row("tls-key-file", Text(""), TEXT),
    row("tls-key-file-pass", Text(""), TEXT),
    row("tls-port", Text("0"), PORT),
    row("tls-prefer-server-ciphers", Text("no"), BOOL),
    row("tls-protocols", Text(""), TEXT),
    row("tls-replication", Text("no"), BOOL),
    row("tls-session-cache-size", Text("20480"), int(0, I32)),
    row("tls-session-cache-timeout", Text("300"), int(0, I32)),
    row("tls-session-caching", Text("yes"), BOOL),
    row("tracking-table-max-keys", field!(tracking_table_max_keys), int(0, I64)),
    row("unixsocket", Text(""), TEXT).at_start(),
    row("unixsocketperm", Text("0"), TEXT).at_start(),
    row("zset-max-listpack-entries", Text("128"), int(0, I64)).alias("zset-max-ziplist-entries"),
    row("zset-max-listpack-value", Text("64"), MEMORY).alias("zset-max-ziplist-value"),
];
