//! ioredis: one budget for redirections and retries. A command outlives its timeout.

use super::{Library, PERIODS, Preset, TIMEOUTS, millis, seconds};
use crate::client::failure::Messages;
use crate::client::option::OptionValue::{Count, Off};
use crate::client::option::{ClientOption, OptionKind};
use crate::client::policy::{
    BASE, Connections, Delay, Disconnected, Discovery, Policy, Reaction, Reload, RetryLimits,
    Target, Timeouts,
};
use slotlab_common::primitives::Millis;

pub(super) const V5: Preset = Preset {
    name: "ioredis:5.11",
    title: "ioredis 5.11",
    library: Library::Ioredis,
    measured_version: Some("5.11.1"),
    options: OPTIONS,
    policy: &POLICY,
};

pub(super) const V6: Preset = Preset {
    name: "ioredis:6.2",
    title: "ioredis 6.2",
    library: Library::Ioredis,
    measured_version: Some("6.2.0"),
    options: OPTIONS,
    policy: &POLICY,
};

const OPTIONS: &[ClientOption] =
    &[COMMAND_TIMEOUT, SOCKET_TIMEOUT, PERIOD, REDIRECTIONS, RETRY_DELAY];
const COMMAND_TIMEOUT: ClientOption = ClientOption::new(
    "commandTimeout",
    &["timeout", "redisOptions.commandTimeout"],
    OptionKind::CommandTimeout,
    Off,
    TIMEOUTS,
);
const SOCKET_TIMEOUT: ClientOption = ClientOption::new(
    "socketTimeout",
    &["redisOptions.socketTimeout"],
    OptionKind::SocketTimeout,
    Off,
    TIMEOUTS,
);
const PERIOD: ClientOption = ClientOption::new(
    "slotsRefreshInterval",
    &["period", "refreshPeriod"],
    OptionKind::RefreshPeriod,
    Off,
    PERIODS,
);
const REDIRECTIONS: ClientOption = ClientOption::new(
    "maxRedirections",
    &["maxRedirects", "retries"],
    OptionKind::MaxRetries,
    Count(16),
    &[Count(0), Count(5), Count(16), Count(64)],
);
const RETRY_DELAY: ClientOption = ClientOption::new(
    "retryDelayOnFailover",
    &[],
    OptionKind::RetryDelay,
    millis(100),
    &[Off, millis(100), millis(500), seconds(1)],
);

const RETRY_ELSEWHERE: Reaction =
    Reaction::RETRY.with_delay(Delay::Fixed(100)).with_target(Target::RandomMaster);
const RELOAD_AND_RETRY: Reaction = RETRY_ELSEWHERE.with_reload(Reload::Blocking);
const CLOSED: &str = "Error: Connection is closed.";
const TIMED_OUT: &str = "Error: Command timed out";

const POLICY: Policy = Policy {
    discovery: Discovery {
        avoids_failed: true,
        timeout: Some(Millis::from_s(1)),
        ..BASE.discovery
    },
    timeouts: Timeouts { connect: Some(Millis::from_s(10)), keeps_command: true, ..BASE.timeouts },
    connections: Connections {
        when_disconnected: Disconnected::Avoid,
        // The default of `disconnectTimeout`.
        close_removed_after: Some(Millis::from_s(2)),
        ..BASE.connections
    },
    retry_limits: RetryLimits { last_try_updates_map: false, ..BASE.retry_limits },
    patches_on_moved: true,
    on_moved: Reaction::RETRY.with_reload(Reload::Background),
    on_ask: Reaction::RETRY,
    on_refused: RELOAD_AND_RETRY,
    on_closed: RELOAD_AND_RETRY,
    on_removed: RELOAD_AND_RETRY,
    on_error: &[(&["TRYAGAIN"], RETRY_ELSEWHERE), (&["CLUSTERDOWN"], RELOAD_AND_RETRY)],
    messages: &Messages {
        connect: CLOSED,
        connect_timeout: CLOSED,
        closed: CLOSED,
        reset: CLOSED,
        read_timeout: CLOSED,
        removed: CLOSED,
        call_timeout: TIMED_OUT,
        queue_timeout: TIMED_OUT,
        reply: "ReplyError: {error}",
        no_retries: "Error: Too many Cluster redirections. Last error: {last}",
        no_map: Some("ClusterAllFailedError: Failed to refresh slots cache."),
        ..Messages::PLAIN
    },
    ..BASE
};
