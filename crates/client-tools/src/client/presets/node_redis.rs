//! node-redis: queues commands for a disconnected node, and never resends one.

use super::{Library, Preset, SWITCH, TIMEOUTS, seconds};
use crate::client::failure::Messages;
use crate::client::option::OptionValue::{Count, Off};
use crate::client::option::{ClientOption, OptionKind};
use crate::client::policy::{
    BASE, Connections, Delay, Disconnected, Discovery, Offline, Policy, Reaction, Reconnect,
    Reload, RetryLimits, Timeouts,
};
use slotlab_common::primitives::Millis;

pub(super) const V4: Preset = Preset {
    name: "node-redis:4.7",
    title: "node-redis 4.7",
    library: Library::NodeRedis,
    measured_version: Some("4.7.1"),
    options: &[OFFLINE_QUEUE, REDIRECTIONS],
    policy: &policy(Delay::Linear { step: 50, cap: 500 }, &MESSAGES),
};

pub(super) const V5: Preset = Preset {
    name: "node-redis:5.12",
    title: "node-redis 5.12",
    library: Library::NodeRedis,
    measured_version: Some("5.12.5"),
    options: &[TIMEOUT, OFFLINE_QUEUE, REDIRECTIONS],
    policy: &policy(DOUBLING, &MESSAGES),
};

pub(super) const V6: Preset = Preset {
    name: "node-redis:6.4",
    title: "node-redis 6.4",
    library: Library::NodeRedis,
    measured_version: Some("6.4.0"),
    options: &[
        SOCKET_TIMEOUT,
        TIMEOUT.with_default(seconds(5)),
        REJECT_IN_FLIGHT,
        REFRESH,
        OFFLINE_QUEUE,
        REDIRECTIONS,
    ],
    policy: &policy(DOUBLING, &MESSAGES_6),
};

const SOCKET_TIMEOUT: ClientOption = ClientOption::new(
    "socketTimeout",
    &["socket.socketTimeout"],
    OptionKind::SocketTimeout,
    Off,
    TIMEOUTS,
);
const TIMEOUT: ClientOption = ClientOption::new(
    "commandOptions.timeout",
    &["timeout", "commandTimeout"],
    OptionKind::QueueTimeout,
    Off,
    TIMEOUTS,
);
const REJECT_IN_FLIGHT: ClientOption = ClientOption::new(
    "rejectInFlight",
    &["commandOptions.rejectInFlight"],
    OptionKind::RejectInFlight,
    Off,
    SWITCH,
);
const REFRESH: ClientOption = ClientOption::new(
    "topologyRefreshOnReconnectionAttemptStrategy",
    &["topologyRefresh"],
    OptionKind::RefreshAfterReconnecting,
    seconds(5),
    &[Off, seconds(1), seconds(2), seconds(5), seconds(10)],
);
const OFFLINE_QUEUE: ClientOption =
    ClientOption::new("disableOfflineQueue", &[], OptionKind::DisableOfflineQueue, Off, SWITCH);
const REDIRECTIONS: ClientOption = ClientOption::new(
    "maxCommandRedirections",
    &["maxRedirections", "maxRedirects"],
    OptionKind::MaxRedirects,
    Count(16),
    &[Count(0), Count(1), Count(5), Count(16)],
);

const DOUBLING: Delay = Delay::Doubling { first: 50, cap: 2000, tick: 1, jitter: 200 };

const fn policy(delay: Delay, messages: &'static Messages) -> Policy {
    let reconnect = Reconnect { delay, is_eager: true, offline: Offline::Queue, replays: false };
    Policy {
        discovery: Discovery { avoids_failed: true, ..BASE.discovery },
        timeouts: Timeouts {
            connect: Some(Millis::from_s(5)),
            restarts_on_send: true,
            covers_sent: false,
            ..BASE.timeouts
        },
        connections: Connections {
            when_disconnected: Disconnected::Reconnect(reconnect),
            close_removed_after: Some(Millis(0)),
            ..BASE.connections
        },
        retry_limits: RetryLimits { last_try_updates_map: false, ..BASE.retry_limits },
        on_moved: Reaction::REDIRECT.with_reload(Reload::Blocking),
        messages,
        ..BASE
    }
}

const MESSAGES: Messages = Messages {
    connect: "Error: connect {code} {host}:{port}",
    connect_timeout: "ConnectionTimeoutError: Connection timeout",
    closed: "SocketClosedUnexpectedlyError: Socket closed unexpectedly",
    reset: "Error: read ECONNRESET",
    queue_timeout: "TimeoutError",
    offline: "ClientOfflineError: The client is offline",
    removed: "DisconnectsClientError: Disconnects client",
    no_map: Some("RootNodesUnavailableError: All the root nodes are unavailable"),
    ..Messages::PLAIN
};

const MESSAGES_6: Messages = Messages {
    read_timeout: "SocketTimeoutError: Socket timeout timeout. Expecting data, but didn't receive any in {ms}ms.",
    call_timeout: "TimeoutReadError: Command timed out after {ms}ms waiting for a reply; it may have been executed",
    queue_timeout: "TimeoutError: Command timed out after {ms}ms waiting to be sent",
    no_redirects: "MaxCommandRedirectionsError: Too many Cluster redirections",
    ..MESSAGES
};
