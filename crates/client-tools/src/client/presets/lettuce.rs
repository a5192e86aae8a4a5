//! Lettuce: queues commands for a disconnected node, and keeps failed nodes in its map.

use super::{Library, PERIODS, Preset, SWITCH, millis, seconds};
use crate::client::failure::Messages;
use crate::client::option::OptionValue::{Count, Off, On};
use crate::client::option::{ClientOption, OptionKind};
use crate::client::policy::{
    BASE, Connections, Delay, Disconnected, Discovery, DiscoveryOrder, Offline, Policy, Reaction,
    Reconnect, Reload, ReloadTriggers, RetryLimits, Timeouts,
};
use slotlab_common::primitives::Millis;

pub(super) const V6: Preset = Preset {
    name: "lettuce:6.8",
    title: "Lettuce 6.8",
    library: Library::Lettuce,
    measured_version: Some("6.8.2"),
    options: &[TIMEOUT, PERIOD, ADAPTIVE, REDIRECTS, REPLAY_FILTER, REJECT],
    policy: &POLICY,
};

pub(super) const V7: Preset = Preset {
    name: "lettuce:7.7",
    title: "Lettuce 7.7",
    library: Library::Lettuce,
    measured_version: Some("7.7.0"),
    options: &[TIMEOUT, PERIOD, ADAPTIVE.with_default(On), REDIRECTS, REPLAY_FILTER, REJECT],
    policy: &Policy {
        triggers: ReloadTriggers { min_interval: Millis::from_s(5), ..POLICY.triggers },
        ..POLICY
    },
};

const TIMEOUT: ClientOption = ClientOption::new(
    "RedisURI.timeout",
    &["timeout", "commandTimeout", "spring.data.redis.timeout"],
    OptionKind::CommandTimeout,
    seconds(60),
    &[millis(500), seconds(1), seconds(2), seconds(5), seconds(10), seconds(60)],
);
const PERIOD: ClientOption = ClientOption::new(
    "enablePeriodicRefresh",
    &[
        "period",
        "refreshPeriod",
        "periodicRefresh",
        "refresh.period",
        "lettuce.cluster.refresh.period",
        "spring.data.redis.lettuce.cluster.refresh.period",
    ],
    OptionKind::RefreshPeriod,
    Off,
    PERIODS,
)
.enabled_as(seconds(60));
const ADAPTIVE: ClientOption = ClientOption::new(
    "enableAllAdaptiveRefreshTriggers",
    &[
        "adaptive",
        "adaptiveRefresh",
        "refresh.adaptive",
        "lettuce.cluster.refresh.adaptive",
        "spring.data.redis.lettuce.cluster.refresh.adaptive",
    ],
    OptionKind::AdaptiveRefresh,
    Off,
    SWITCH,
);
const REDIRECTS: ClientOption = ClientOption::new(
    "maxRedirects",
    &["cluster.max-redirects", "spring.data.redis.cluster.max-redirects"],
    OptionKind::MaxRedirects,
    Count(5),
    &[Count(1), Count(3), Count(5), Count(10)],
);
const REPLAY_FILTER: ClientOption =
    ClientOption::new("replayFilter", &[], OptionKind::DisableReplay, Off, SWITCH);
/// Listed after the filter, which it overrides.
const REJECT: ClientOption = ClientOption::new(
    "disconnectedBehavior",
    &[],
    OptionKind::RejectWhileDisconnected,
    Off,
    SWITCH,
)
.with_spellings(&[("REJECT_COMMANDS", On), ("ACCEPT_COMMANDS", Off), ("DEFAULT", Off)]);

const TIMED_OUT: &str = "Command timed out after {duration}";
const UNABLE_TO_CONNECT: &str = "Unable to connect to {host}/<unresolved>:{port}";

const POLICY: Policy = Policy {
    discovery: Discovery { order: DiscoveryOrder::All, ..BASE.discovery },
    triggers: ReloadTriggers {
        min_interval: Millis::from_s(30),
        reconnect_count: Some(5),
        ..BASE.triggers
    },
    timeouts: Timeouts { connect: Some(Millis::from_s(10)), ..BASE.timeouts },
    connections: Connections {
        when_disconnected: Disconnected::Reconnect(Reconnect {
            // Netty's timer wheel advances every 100 ms.
            delay: Delay::Doubling { first: 1, cap: 30_000, tick: 100, jitter: 0 },
            is_eager: false,
            offline: Offline::Queue,
            replays: true,
        }),
        close_removed_after: Some(Millis(0)),
        ..BASE.connections
    },
    retry_limits: RetryLimits { last_try_updates_map: false, ..BASE.retry_limits },
    on_moved: Reaction::REDIRECT.with_reload(Reload::Background),
    on_ask: Reaction::REDIRECT.with_reload(Reload::Background),
    on_removed: Reaction::REDIRECT,
    on_uncovered: Some(Reaction::FAIL.with_reload(Reload::Background)),
    messages: &Messages {
        connect: UNABLE_TO_CONNECT,
        connect_timeout: UNABLE_TO_CONNECT,
        read_timeout: UNABLE_TO_CONNECT,
        closed: "Connection disconnected",
        reset: "java.net.SocketException: Connection reset",
        call_timeout: TIMED_OUT,
        queue_timeout: TIMED_OUT,
        offline: "Currently not connected. Commands are rejected.",
        uncovered: "Cannot determine a partition for slot {slot}.",
        no_map: Some("Unable to establish a connection to Redis Cluster"),
        ..Messages::PLAIN
    },
    ..BASE
};
