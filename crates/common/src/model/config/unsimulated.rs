//! Lists the settings that turn on a feature that the simulator does not have.
//!
//! A project's diagnostics and CONFIG SET both read this table, so neither accepts one silently.

/// A directive, and a test for whether its value (as `CONFIG GET` shows it) enables an unsimulated feature.
type Row = (&'static str, fn(&str) -> bool);

const NOT_ZERO: fn(&str) -> bool = |value| value != "0" && value != "0%";
const YES: fn(&str) -> bool = |value| value == "yes";

const NOT_EMPTY: fn(&str) -> bool = |value| !value.is_empty();
const NOT_LEGACY: fn(&str) -> bool = |value| value != "legacy";

const UNSIMULATED: &[Row] = &[
    ("auto-aof-rewrite-min-size", |value| value != "67108864"),
    ("auto-aof-rewrite-percentage", |value| value != "100" && value != "0"),
    ("latency-monitor-threshold", NOT_ZERO),
    ("loglevel", |value| value == "debug"),
    ("maxmemory-clients", NOT_ZERO),
    ("repl-diskless-load", |value| value == "swapdb"),
    ("syslog-enabled", YES),
    ("tls-cluster", YES),
    ("tls-port", NOT_ZERO),
    ("tls-replication", YES),
    ("unixsocket", NOT_EMPTY),
    // Later versions.
    ("cluster-announce-client-ipv4", NOT_EMPTY),
    ("cluster-announce-client-ipv6", NOT_EMPTY),
    ("cluster-announce-client-port", NOT_ZERO),
    ("cluster-compatibility-sample-ratio", NOT_ZERO),
    ("cluster-databases", |value| value != "1"),
    ("cluster-slot-stats-enabled", |value| value != "no"),
    ("dual-channel-replication-enabled", YES),
    ("extended-redis-compatibility", YES),
    ("import-mode", YES),
    ("log-format", NOT_LEGACY),
    ("log-timestamp-format", NOT_LEGACY),
    ("maxmemory-policy", |value| value.ends_with("-lrm")),
    ("rdma-port", NOT_ZERO),
];

impl super::Config {
    /// The names of the directives whose current value enables a feature that is not simulated.
    pub fn unsimulated(&self) -> impl Iterator<Item = &'static str> {
        let is_set = |(name, enables): &&Row| self.get(name).is_some_and(|value| enables(&value));
        UNSIMULATED.iter().filter(is_set).map(|(name, _)| *name)
    }
}
