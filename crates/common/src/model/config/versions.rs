//! The directives that later versions add or change, and which version a configuration is for.

use super::setting::ConfigField::Text;
use super::setting::field;
use super::table::{BOOL, I32, I64, MEMORY, PORT, TEXT, int, row};
use super::{Config, ConfigDirective, DIRECTIVES};
use crate::model::config::value_type::ValueType::{self, OneOf};
use crate::model::profile::Profile;

/// The entry of [`Config::others`] that holds the profile. It is the first, and absent for Redis 7.0.15.
const PROFILE: &str = "server";

const SHUTDOWN: ValueType =
    ValueType::Shutdown(&["default", "save", "nosave", "now", "force", "safe", "failover"]);

static REDIS_7_4: &[ConfigDirective] = &[
    row("aof_rewrite_cpulist", Text(""), TEXT).alias("aof-rewrite-cpulist").at_start(),
    row("bgsave_cpulist", Text(""), TEXT).alias("bgsave-cpulist").at_start(),
    row("bio_cpulist", Text(""), TEXT).alias("bio-cpulist").at_start(),
    row("server_cpulist", Text(""), TEXT).alias("server-cpulist").at_start(),
    row("cluster-announce-human-nodename", Text(""), TEXT),
    row("hide-user-data-from-log", Text("no"), BOOL),
    row("locale-collate", Text(""), TEXT),
    row("loglevel", Text("notice"), OneOf(&["debug", "verbose", "notice", "warning", "nothing"])),
    row("max-new-connections-per-cycle", Text("10"), int(1, 1000)),
    row("max-new-tls-connections-per-cycle", Text("1"), int(1, 1000)),
    row("rdb-key-save-delay", Text("0"), int(-I32 - 1, I32)),
    row("set-max-listpack-entries", Text("128"), int(0, I64)),
    row("set-max-listpack-value", Text("64"), int(0, I64)),
];

static REDIS_8_8: &[ConfigDirective] = &[
    row("aof-load-corrupt-tail-max-size", Text("0"), MEMORY),
    row("array-slice-size", Text("4096"), int(0, I32)),
    row("array-sparse-kmax", Text("10"), int(0, I32)),
    row("array-sparse-kmin", Text("5"), int(0, I32)),
    row("cluster-compatibility-sample-ratio", Text("0"), int(0, 100)),
    row("cluster-slot-migration-handoff-max-lag-bytes", Text("1048576"), MEMORY),
    row("cluster-slot-migration-max-archived-tasks", Text("32"), int(1, I32)),
    row("cluster-slot-migration-write-pause-timeout", Text("10000"), int(0, I64)),
    row("cluster-slot-stats-enabled", Text("no"), OneOf(&["no", "yes", "cpu", "net", "mem"])),
    row("key-memory-histograms", Text("no"), BOOL),
    row("lookahead", Text("16"), int(1, I32)),
    row(
        "maxmemory-policy",
        Text("noeviction"),
        OneOf(&[
            "volatile-lru",
            "volatile-lfu",
            "volatile-random",
            "volatile-ttl",
            "volatile-lrm",
            "allkeys-lru",
            "allkeys-lfu",
            "allkeys-random",
            "allkeys-lrm",
            "noeviction",
        ]),
    ),
    row("repl-rdb-channel", Text("yes"), BOOL),
    row("replica-full-sync-buffer-limit", Text("0"), MEMORY),
    row("slowlog-entry-max-argc", Text("32"), int(2, I32)),
    row("slowlog-entry-max-string-len", Text("128"), int(1, I32)),
    row("stream-idmp-duration", Text("100"), int(1, I32)),
    row("stream-idmp-maxsize", Text("100"), int(1, I32)),
    row("tls-auth-clients-user", Text("off"), OneOf(&["CN", "off"])),
    row("vset-force-single-threaded-execution", Text("no"), BOOL),
];

static VALKEY_9_1: &[ConfigDirective] = &[
    row("active-defrag-cycle-us", Text("500"), int(0, 100_000)),
    row("availability-zone", Text(""), TEXT),
    row("cluster-announce-client-ipv4", Text(""), TEXT),
    row("cluster-announce-client-ipv6", Text(""), TEXT),
    row("cluster-announce-client-port", Text("0"), PORT),
    row("cluster-announce-client-tls-port", Text("0"), PORT),
    row("cluster-blacklist-ttl", Text("60"), int(0, I64)),
    row("cluster-config-save-behavior", Text("sync"), OneOf(&["sync", "best-effort"])),
    row("cluster-databases", Text("1"), int(1, I32)).at_start(),
    row("cluster-manual-failover-timeout", Text("5000"), int(1, I32)),
    row("cluster-slot-migration-log-max-len", Text("1000"), int(0, I64)),
    row("cluster-slot-stats-enabled", Text("no"), BOOL),
    row("commandlog-large-reply-max-len", Text("128"), int(0, I64)),
    row("commandlog-large-request-max-len", Text("128"), int(0, I64)),
    row("commandlog-reply-larger-than", Text("1048576"), int(-1, I64)),
    row("commandlog-request-larger-than", Text("1048576"), int(-1, I64)),
    row("dual-channel-replication-enabled", Text("no"), BOOL),
    row("extended-redis-compatibility", Text("no"), BOOL),
    row("hash-seed", Text(""), TEXT).at_start(),
    row("hide-user-data-from-log", Text("yes"), BOOL),
    row("import-mode", Text("no"), BOOL),
    row("lazyfree-lazy-eviction", Text("yes"), BOOL),
    row("lazyfree-lazy-expire", Text("yes"), BOOL),
    row("lazyfree-lazy-server-del", Text("yes"), BOOL),
    row("lazyfree-lazy-user-del", Text("yes"), BOOL),
    row("lazyfree-lazy-user-flush", Text("yes"), BOOL),
    row("log-format", Text("legacy"), OneOf(&["legacy", "logfmt", "json"])),
    row("log-timestamp-format", Text("legacy"), OneOf(&["legacy", "iso8601", "milliseconds"])),
    row("masterauth", field!(masterauth), TEXT).alias("primaryauth"),
    row("masteruser", Text(""), TEXT).alias("primaryuser"),
    row("mptcp", Text("no"), BOOL).at_start(),
    row("prefetch-batch-max-size", Text("16"), int(0, 128)),
    row("rdb-version-check", Text("strict"), OneOf(&["strict", "relaxed"])),
    row("rdma-bind", Text(""), ValueType::List),
    row("rdma-completion-vector", Text("-1"), int(-1, 1024)).at_start(),
    row("rdma-port", Text("0"), PORT),
    row("rdma-rx-size", Text("1048576"), MEMORY).at_start(),
    row("repl-mptcp", Text("no"), BOOL).at_start(),
    row("replica-lazy-flush", Text("yes"), BOOL).alias("slave-lazy-flush"),
    row("shutdown-on-sigint", Text("default"), SHUTDOWN),
    row("shutdown-on-sigterm", Text("default"), SHUTDOWN),
    row("slot-migration-max-failover-repl-bytes", Text("0"), int(-1, I64)),
    row("slowlog-log-slower-than", field!(slowlog_slower_than), int(-1, I64))
        .alias("commandlog-execution-slower-than"),
    row("slowlog-max-len", field!(slowlog_max_len), int(0, I64))
        .alias("commandlog-slow-execution-max-len"),
    row("syslog-ident", Text("valkey"), TEXT).at_start(),
    row("tls-auth-clients-user", Text("off"), OneOf(&["CN", "URI", "off"])),
    row("tls-auto-reload-interval", Text("0"), int(0, I32)),
    row("unixsocketgroup", Text(""), TEXT).at_start(),
];

impl Profile {
    /// The version's tables of directives. A row overrides rows of the same name in later tables.
    fn directive_tables(self) -> [&'static [ConfigDirective]; 3] {
        match self {
            Profile::Redis70 => [&[], &[], DIRECTIVES],
            Profile::Redis74 => [&[], REDIS_7_4, DIRECTIVES],
            Profile::Redis88 => [REDIS_8_8, REDIS_7_4, DIRECTIVES],
            Profile::Valkey91 => [VALKEY_9_1, REDIS_7_4, DIRECTIVES],
        }
    }

    /// Looks up a directive of this version by name or alias.
    pub fn directive(self, name: &str) -> Option<&'static ConfigDirective> {
        let in_table =
            |table: &'static [ConfigDirective]| table.iter().find(|row| row.has_name(name));
        self.directive_tables().into_iter().find_map(in_table)
    }

    /// All directives of this version.
    pub fn directives(self) -> impl Iterator<Item = &'static ConfigDirective> {
        let tables = self.directive_tables();
        (0..tables.len()).flat_map(move |nth| {
            let is_replaced =
                move |name| tables[..nth].iter().copied().flatten().any(|row| row.name == name);
            tables[nth].iter().filter(move |row| !is_replaced(row.name))
        })
    }

    /// Whether CONFIG GET shows a directive only when it is asked for by name, not by a pattern.
    pub fn hides_directive(self, name: &str) -> bool {
        const ALWAYS: [&str; 4] = [
            "aof-disable-auto-gc",
            "cluster-slot-migration-max-archived-tasks",
            "rdb-key-save-delay",
            "repl-rdb-channel",
        ];
        let deprecated: &[&str] = match self {
            Profile::Redis70 => return false,
            Profile::Redis74 => &[],
            Profile::Redis88 => &["io-threads-do-reads"],
            Profile::Valkey91 => &["io-threads-do-reads", "dynamic-hz"],
        };
        ALWAYS.contains(&name) || deprecated.contains(&name)
    }
}

impl Config {
    /// The version of the server that has this configuration.
    pub fn profile(&self) -> Profile {
        let stored = self.others.first().filter(|(name, _)| name == PROFILE);
        stored.and_then(|(_, value)| named(value)).unwrap_or_default()
    }

    /// The same configuration for another version. Directives and values that it does not know are dropped, and
    /// `repl-backlog-size` follows its default.
    #[must_use]
    pub fn with_profile(mut self, profile: Profile) -> Config {
        let before = self.profile();
        if before == profile {
            return self;
        }
        if self.repl_backlog_size == before.rules().backlog_size {
            self.repl_backlog_size = profile.rules().backlog_size;
        }
        self.others.retain(|(name, value)| {
            let accepts = |row: &ConfigDirective| row.value_type.check(&[value]).is_ok();
            name == super::acl::USER || profile.directive(name).is_some_and(accepts)
        });
        if profile != Profile::default() {
            self.others.insert(0, (PROFILE.into(), profile.name().into()));
        }
        self
    }

    /// The value of a directive that is a number; None if this version does not have it.
    pub fn number(&self, name: &str) -> Option<i64> {
        self.get(name)?.parse().ok()
    }

    /// Whether a full synchronization uses a second connection.
    pub fn uses_rdb_channel(&self) -> bool {
        self.repl_diskless_sync && self.get("repl-rdb-channel").is_some_and(|value| value == "yes")
    }
}

fn named(name: &str) -> Option<Profile> {
    Profile::ALL.iter().copied().find(|profile| profile.name() == name)
}
