//! The configurations that were run with the real libraries, besides each preset's defaults.
//!
//! An option can behave unlike its description, so only these support a claim about a real library.
//! A test compares the tables with `tests/oracle/clients/` and `tests/live/snippets/configs.txt`.

use super::{Preset, go_redis, ioredis, lettuce, millis, node_redis, redis_py, seconds};
use crate::client::config::ClientConfig;
use crate::client::option::OptionKind::{
    self, AdaptiveRefresh, CommandTimeout, ConnectTimeout, DisableOfflineQueue, DisableReplay,
    MaxRedirects, MaxRetries, QueueTimeout, RefreshAfterReconnecting, RefreshPeriod,
    RejectInFlight, RejectWhileDisconnected, RetryDelay, SocketTimeout,
};
use crate::client::option::OptionValue::{self, Count, Ignored, Off, On};

/// The behaviour that a run with a real library measured.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Measurement {
    /// Whether the client follows a failover.
    Recovery,
    /// Whether a write is applied twice.
    Duplicates,
}

/// A preset and all of its changed options, in the preset's order.
type Row = (&'static Preset, &'static [(OptionKind, OptionValue)]);

const BOTH: &[Row] = &[
    (&lettuce::V6, &[(AdaptiveRefresh, On)]),
    (&lettuce::V6, &[(CommandTimeout, seconds(1)), (RefreshPeriod, seconds(5))]),
    (&lettuce::V7, &[(CommandTimeout, seconds(1))]),
    (&lettuce::V7, &[(RefreshPeriod, seconds(5))]),
    (&lettuce::V7, &[(CommandTimeout, seconds(1)), (RefreshPeriod, seconds(5))]),
    (&redis_py::V5, &[(SocketTimeout, seconds(1))]),
    (&redis_py::V8, &[(SocketTimeout, seconds(1))]),
    (&ioredis::V6, &[(SocketTimeout, seconds(1))]),
    (&ioredis::V6, &[(CommandTimeout, seconds(1))]),
    (&ioredis::V6, &[(CommandTimeout, seconds(1)), (RefreshPeriod, seconds(5))]),
];

const DUPLICATES_ONLY: &[Row] = &[
    (&lettuce::V6, &[(DisableReplay, On)]),
    (&lettuce::V6, &[(RejectWhileDisconnected, On)]),
    (&go_redis::V9_22, &[(SocketTimeout, Ignored(-1))]),
    (&go_redis::V9_22, &[(SocketTimeout, Off)]),
];

const RECOVERY_ONLY: &[Row] = &[
    (
        &redis_py::V5,
        &[(SocketTimeout, millis(1500)), (MaxRetries, Count(0)), (ConnectTimeout, seconds(2))],
    ),
    (
        &redis_py::V8,
        &[(SocketTimeout, seconds(1)), (MaxRetries, Count(1)), (ConnectTimeout, seconds(2))],
    ),
    (&redis_py::V8, &[(SocketTimeout, Off), (MaxRetries, Count(0)), (ConnectTimeout, Off)]),
    (
        &ioredis::V5,
        &[(SocketTimeout, seconds(1)), (MaxRetries, Count(64)), (RetryDelay, millis(500))],
    ),
    (&ioredis::V5, &[(CommandTimeout, seconds(1)), (RefreshPeriod, seconds(5))]),
    (&ioredis::V6, &[(RefreshPeriod, seconds(5))]),
    (&ioredis::V6, &[(SocketTimeout, seconds(1)), (MaxRetries, Count(5)), (RetryDelay, Off)]),
    (&node_redis::V4, &[(DisableOfflineQueue, On), (MaxRedirects, Count(5))]),
    (&node_redis::V5, &[(QueueTimeout, seconds(1))]),
    (&node_redis::V5, &[(DisableOfflineQueue, On), (MaxRedirects, Count(5))]),
    (&node_redis::V6, &[(SocketTimeout, seconds(1))]),
    (&node_redis::V6, &[(QueueTimeout, seconds(1)), (RejectInFlight, On)]),
    (
        &node_redis::V6,
        &[(SocketTimeout, seconds(2)), (QueueTimeout, seconds(1)), (RejectInFlight, On)],
    ),
    (
        &node_redis::V6,
        &[
            (SocketTimeout, seconds(1)),
            (RefreshAfterReconnecting, seconds(1)),
            (DisableOfflineQueue, On),
            (MaxRedirects, Count(0)),
        ],
    ),
    (&node_redis::V6, &[(QueueTimeout, Off), (RefreshAfterReconnecting, Off)]),
];

impl Measurement {
    /// The configurations with changed options for which this was measured.
    pub fn configurations(self) -> impl Iterator<Item = &'static Row> {
        BOTH.iter().chain(match self {
            Measurement::Recovery => RECOVERY_ONLY,
            Measurement::Duplicates => DUPLICATES_ONLY,
        })
    }

    /// Whether the client stands for a real release and options for which this was not measured.
    pub fn is_missing(self, config: &ClientConfig) -> bool {
        config.requested.is_some() || self.is_missing_for_options(config)
    }

    pub(in crate::client) fn is_missing_for_options(self, config: &ClientConfig) -> bool {
        let changed: Vec<_> =
            config.changed().iter().map(|(it, value)| (it.kind, *value)).collect();
        config.preset().measured_version.is_some()
            && !changed.is_empty()
            && !self
                .configurations()
                .any(|(preset, options)| *preset == config.preset() && *options == changed)
    }
}
