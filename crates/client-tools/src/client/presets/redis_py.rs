//! redis-py: reloads the map and resends after connection errors and timeouts.

use super::{Library, Preset, TIMEOUTS, seconds};
use crate::client::failure::Messages;
use crate::client::option::OptionValue::{Count, Off};
use crate::client::option::{ClientOption, OptionKind};
use crate::client::policy::{
    BASE, Connections, Delay, Discovery, DiscoveryOrder, Policy, Reaction, Reload, ReloadTriggers,
    RetryLimits,
};
use slotlab_common::primitives::Millis;

pub(super) const V5: Preset = Preset {
    name: "redis-py:5.2",
    title: "redis-py 5.2",
    library: Library::RedisPy,
    measured_version: Some("5.2.1"),
    options: &[TIMEOUT, RETRY_ATTEMPTS, CONNECT_TIMEOUT],
    policy: &POLICY_5,
};

pub(super) const V8: Preset = Preset {
    name: "redis-py:8.2",
    title: "redis-py 8.2",
    library: Library::RedisPy,
    measured_version: Some("8.2.1"),
    options: &[TIMEOUT.with_default(seconds(5)), RETRY, CONNECT_TIMEOUT.with_default(seconds(5))],
    policy: &POLICY_8,
};

const TIMEOUT: ClientOption =
    ClientOption::new("socket_timeout", &["timeout"], OptionKind::SocketTimeout, Off, TIMEOUTS)
        .in_seconds();
const CONNECT_TIMEOUT: ClientOption = ClientOption::new(
    "socket_connect_timeout",
    &["connect_timeout"],
    OptionKind::ConnectTimeout,
    Off,
    TIMEOUTS,
)
.in_seconds();
const RETRY_ATTEMPTS: ClientOption = ClientOption::new(
    "cluster_error_retry_attempts",
    &["retry", "retries"],
    OptionKind::MaxRetries,
    Count(3),
    &[Count(0), Count(1), Count(3), Count(10)],
);
const RETRY: ClientOption = ClientOption::new(
    "retry",
    &["retries", "cluster_error_retry_attempts"],
    OptionKind::MaxRetries,
    Count(10),
    &[Count(0), Count(1), Count(3), Count(10), Count(20)],
);

/// There is no backoff. The pause is the time that Python takes to rebuild the map, as measured.
const RETRY_5: Reaction =
    Reaction::RETRY.with_delay(Delay::Fixed(12)).with_reload(Reload::Blocking);
const RETRY_8: Reaction = Reaction::RETRY
    .with_delay(Delay::Jittered { min: 0, base: 10, cap: 1000 })
    .with_reload(Reload::Deferred);
const ON_CLUSTER_DOWN: Reaction =
    Reaction::RETRY.with_delay(Delay::Fixed(250)).with_reload(Reload::Blocking);

const POLICY_5: Policy = Policy {
    discovery: Discovery {
        order: DiscoveryOrder::Sorted,
        avoids_failed: true,
        keeps_seeds: false,
        timeout: None,
    },
    triggers: ReloadTriggers { moved_count: 5, ..BASE.triggers },
    connections: Connections { pipelines_asking: false, ..BASE.connections },
    retry_limits: RetryLimits { redirects: 15, ..BASE.retry_limits },
    patches_on_moved: true,
    on_moved: Reaction::REDIRECT.with_reload(Reload::Blocking),
    on_refused: RETRY_5,
    on_closed: RETRY_5,
    on_error: &[
        (
            &["TRYAGAIN"],
            Reaction::REDIRECT
                .with_delay(Delay::AfterImmediate { immediate_attempts: 8, pause: 50 }),
        ),
        (&["CLUSTERDOWN"], ON_CLUSTER_DOWN),
    ],
    messages: &MESSAGES,
    ..BASE
};

const POLICY_8: Policy = Policy {
    discovery: Discovery { order: DiscoveryOrder::Shuffled, ..POLICY_5.discovery },
    triggers: ReloadTriggers { min_interval: Millis::from_s(1), ..POLICY_5.triggers },
    on_moved: Reaction::REDIRECT.with_reload(Reload::Deferred),
    on_refused: RETRY_8,
    on_closed: RETRY_8,
    messages: &Messages {
        read_timeout: "TimeoutError: Timeout reading from {host}:{port}",
        ..MESSAGES
    },
    ..POLICY_5
};

const MESSAGES: Messages = Messages {
    connect: "ConnectionError: Error {errno} connecting to {host}:{port}. {error}.",
    connect_timeout: "TimeoutError: Timeout connecting to server",
    closed: "ConnectionError: Connection closed by server.",
    reset: "ConnectionError: Error while reading from {host}:{port} : (104, 'Connection reset by peer')",
    read_timeout: "TimeoutError: Timeout reading from socket",
    reply: "ResponseError: {error}",
    replies: &[
        ("ERR", "ResponseError: {detail}"),
        ("CLUSTERDOWN", "ClusterDownError: {detail}"),
        ("LOADING", "BusyLoadingError: {detail}"),
        ("NOAUTH", "AuthenticationError: {detail}"),
        ("WRONGPASS", "AuthenticationError: {detail}"),
        ("NOPERM", "NoPermissionError: {detail}"),
        ("OOM", "OutOfMemoryError: {detail}"),
        ("READONLY", "ReadOnlyError: {detail}"),
    ],
    no_redirects: "ClusterError: TTL exhausted.",
    no_map: Some("Redis Cluster cannot be connected. Please provide at least one reachable node"),
    ..Messages::PLAIN
};
