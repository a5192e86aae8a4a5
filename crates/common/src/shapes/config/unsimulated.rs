//! Settings of 7.0.15 that turn on something the simulator does not have.
//!
//! A project's diagnostics and CONFIG SET both read this table, so neither accepts one silently.

/// A directive, and whether a value, as CONFIG GET shows it, asks for what is absent.
type Row = (&'static str, fn(&str) -> bool);

const NOT_ZERO: fn(&str) -> bool = |value| value != "0" && value != "0%";
const YES: fn(&str) -> bool = |value| value == "yes";

const UNSIMULATED: [Row; 11] = [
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
    ("unixsocket", |value| !value.is_empty()),
];

impl super::Config {
    /// The directives whose present value has no effect here although it has one in Redis.
    pub fn unsimulated(&self) -> impl Iterator<Item = &'static str> {
        let is_set = |(name, asks): &&Row| self.get(name).is_some_and(|value| asks(&value));
        UNSIMULATED.iter().filter(is_set).map(|(name, _)| *name)
    }
}
