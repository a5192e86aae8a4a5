//! Directives that servers accept beyond Slotlab's table for Redis 7.0.15, by version.
//!
//! The names are those that CONFIG GET returns in Redis 7.0.15, 7.2.11, 7.4.7 and 8.8.0 and in Valkey 9.1.0, including
//! hidden ones. Any minor version of Redis 8 or Valkey gets the list of its whole family.

use crate::compose::image::ServerVersion::{self, Redis8, Redis70, Redis72, Redis74, Valkey};
use slotlab_common::model::config::ConfigError;
use slotlab_common::model::{Config, Profile};

/// Deprecated directives that every version silently ignores.
const DEPRECATED: &str = "list-max-ziplist-entries list-max-ziplist-value lua-replicate-commands";

/// Directives without effect here, by the version that brought them. `name=word` is a new value of a known
/// directive, `name>other` an alias, and `prefix*` stands for the settings of a bundled module.
const ADDED: [(ServerVersion, &str); 5] = [
    (
        Redis70,
        "key-load-delay loading-process-events-interval-bytes lua-enable-deprecated-api \
         rdb-key-save-delay use-exit-on-panic watchdog-period",
    ),
    (
        Redis72,
        "cluster-announce-human-nodename cluster-ping-interval locale-collate loglevel=nothing \
         set-max-listpack-entries set-max-listpack-value",
    ),
    (
        Redis74,
        "aof-rewrite-cpulist>aof_rewrite_cpulist bgsave-cpulist>bgsave_cpulist \
         bio-cpulist>bio_cpulist server-cpulist>server_cpulist hide-user-data-from-log \
         max-new-connections-per-cycle max-new-tls-connections-per-cycle",
    ),
    (
        Redis8,
        "aof-load-corrupt-tail-max-size array-slice-size array-sparse-kmax array-sparse-kmin \
         cluster-compatibility-sample-ratio cluster-slot-migration-handoff-max-lag-bytes \
         cluster-slot-migration-max-archived-tasks cluster-slot-migration-sync-buffer-drain-timeout \
         cluster-slot-migration-write-pause-timeout cluster-slot-stats-enabled key-memory-histograms \
         lazyexpire-nested-arbitrary-keys lookahead maxmemory-policy=allkeys-lrm \
         maxmemory-policy=volatile-lrm prefetch-batch-max-size repl-diskless-load=flushdb \
         repl-rdb-channel replica-full-sync-buffer-limit slowlog-entry-max-argc \
         slowlog-entry-max-string-len stream-idmp-duration stream-idmp-maxsize \
         tls-auth-clients-user vset-force-single-threaded-execution bf-* cf-* search-* ts-*",
    ),
    (
        Valkey,
        "primaryauth>masterauth primaryuser>masteruser \
         commandlog-execution-slower-than>slowlog-log-slower-than \
         commandlog-slow-execution-max-len>slowlog-max-len active-defrag-cycle-us availability-zone \
         cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-announce-client-port \
         cluster-announce-client-tls-port cluster-blacklist-ttl cluster-config-save-behavior \
         cluster-databases cluster-manual-failover-timeout cluster-message-gossip-perc \
         cluster-slot-migration-log-max-len cluster-slot-stats-enabled commandlog-large-reply-max-len \
         commandlog-large-request-max-len commandlog-reply-larger-than commandlog-request-larger-than \
         debug-context dual-channel-replication-enabled enable-debug-assert events-per-io-thread \
         extended-redis-compatibility hash-seed import-mode io-threads-always-active log-format \
         log-timestamp-format lua-enable-insecure-api min-io-threads-avoid-copy-reply \
         min-string-size-avoid-copy-reply min-string-size-avoid-copy-reply-threaded mptcp \
         prefetch-batch-max-size rdb-version-check rdma-bind rdma-completion-vector rdma-port \
         rdma-rx-size repl-diskless-load=flush-before-load repl-mptcp shutdown-on-sigint=failover \
         shutdown-on-sigint=safe shutdown-on-sigterm=failover shutdown-on-sigterm=safe \
         slot-migration-max-failover-repl-bytes tls-auth-clients-user tls-auto-reload-interval \
         unixsocketgroup",
    ),
];

/// Checks the value of a directive that CONFIG GET hides. Any other directive passes.
pub(super) fn check_hidden(name: &str, args: &[String]) -> Result<(), ConfigError> {
    let min = match name {
        "key-load-delay" | "rdb-key-save-delay" => Some(i32::MIN.into()),
        "loading-process-events-interval-bytes" => Some(1024),
        "watchdog-period"
        | "cluster-ping-interval"
        | "cluster-message-gossip-perc"
        | "prefetch-batch-max-size"
        | "cluster-slot-migration-sync-buffer-drain-timeout"
        | "min-io-threads-avoid-copy-reply"
        | "min-string-size-avoid-copy-reply"
        | "min-string-size-avoid-copy-reply-threaded" => Some(0),
        "lua-enable-deprecated-api"
        | "use-exit-on-panic"
        | "enable-debug-assert"
        | "io-threads-always-active"
        | "lazyexpire-nested-arbitrary-keys"
        | "lua-enable-insecure-api" => None,
        _ => return Ok(()),
    };
    let ([value], max) = (args, i32::MAX.into()) else { return Err(ConfigError::WrongCount) };
    let Some(min) = min else {
        let is_bool = ["yes", "no"].iter().any(|it| it.eq_ignore_ascii_case(value));
        return is_bool.then_some(()).ok_or(ConfigError::NotBool);
    };
    match value.parse::<i64>().ok().filter(|it| it.to_string() == *value) {
        None => Err(ConfigError::NotInteger),
        Some(number) if (min..=max).contains(&number) => Ok(()),
        Some(_) => Err(ConfigError::OutOfRange { min, max }),
    }
}

/// The directive's name, and why the nearest simulated release refuses its value.
pub(super) fn refusal(
    version: ServerVersion,
    name: &str,
    args: &[&str],
) -> Option<(&'static str, ConfigError)> {
    let profile = match version {
        Redis72 | Redis74 => Profile::Redis74,
        Redis8 => Profile::Redis88,
        Valkey => Profile::Valkey91,
        Redis70 | ServerVersion::Unknown => return None,
    };
    let known = profile.directive(name)?;
    Some((known.name, Config::default().with_profile(profile).apply(name, args).err()?))
}

/// Letters of `notify-keyspace-events` that Redis 8 added.
const EVENT_CLASSES: [char; 7] = ['a', 'c', 'o', 'I', 'S', 'T', 'V'];

/// A configuration line translated for Redis 7.0.15.
#[derive(PartialEq, Eq, Debug, Default)]
pub(super) struct Translated {
    /// The directive and its values, if something is left to apply.
    pub(super) line: Option<(String, Vec<String>)>,
    /// The directives or values that were dropped, each with the version that introduced it.
    pub(super) ignored: Vec<(ServerVersion, String)>,
}

/// Translates a line for a server of this version. An unknown directive is returned unchanged, to be rejected later.
pub(super) fn translate(version: ServerVersion, name: &str, args: &[String]) -> Translated {
    if args.len() == 1 && DEPRECATED.split(' ').any(|old| old == name) {
        return Translated::default();
    }
    let (mut known_name, mut ignored) = (name, Vec::new());
    let mut values = args.to_vec();
    if name.starts_with("shutdown-on-") {
        values = args.iter().flat_map(|arg| arg.split(' ')).map(str::to_owned).collect();
    }
    let known = ADDED.iter().filter(|(since, _)| version.includes(*since));
    for (since, entry) in known.flat_map(|(since, list)| list.split(' ').map(|it| (*since, it))) {
        let of_module = entry.strip_suffix('*').is_some_and(|prefix| name.starts_with(prefix));
        if (entry == name || of_module) && !args.is_empty() {
            return Translated { line: None, ignored: vec![(since, name.to_owned())] };
        }
        let rest = entry.strip_prefix(name).unwrap_or_default();
        if let Some(other) = rest.strip_prefix('>') {
            known_name = other;
        } else if let Some(word) = rest.strip_prefix('=')
            && let Some(at) = values.iter().position(|value| value.eq_ignore_ascii_case(word))
        {
            values.remove(at);
            ignored.push((since, format!("{name} {word}")));
        }
    }
    if let ("notify-keyspace-events", [letters]) = (name, &mut values[..])
        && version.includes(Redis8)
        && letters.contains(EVENT_CLASSES)
    {
        let newer: String = letters.matches(EVENT_CLASSES).collect();
        ignored.push((Redis8, format!("{name} {newer}")));
        *letters = letters.replace(EVENT_CLASSES, "");
    }
    let is_left = ignored.is_empty() || !values.is_empty();
    Translated { line: is_left.then(|| (known_name.to_owned(), values)), ignored }
}
