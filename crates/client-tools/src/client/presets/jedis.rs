//! Jedis: retries until a deadline, and reloads the map after two connection errors in a row.

use super::{Library, PERIODS, Preset, TIMEOUTS, millis, seconds};
use crate::client::failure::Messages;
use crate::client::option::OptionValue::{Count, Off};
use crate::client::option::{ClientOption, OptionKind};
use crate::client::policy::{
    BASE, Connections, Delay, Discovery, DiscoveryOrder, Policy, Reaction, Reload, ReloadTriggers,
};

pub(super) const V7: Preset = Preset {
    name: "jedis:7.5",
    title: "Jedis 7.5",
    library: Library::Jedis,
    measured_version: Some("7.5.3"),
    options: &[TIMEOUT, ATTEMPTS, DEADLINE, PERIOD, CONNECT_TIMEOUT],
    policy: &POLICY,
};

const TIMEOUT: ClientOption = ClientOption::new(
    "socketTimeoutMillis",
    &["timeout", "socketTimeout", "soTimeout", "spring.data.redis.timeout"],
    OptionKind::SocketTimeout,
    seconds(2),
    TIMEOUTS,
);
const ATTEMPTS: ClientOption = ClientOption::new(
    "maxAttempts",
    &["attempts", "maxRedirects", "spring.data.redis.cluster.max-redirects"],
    OptionKind::MaxAttempts,
    Count(5),
    &[Count(1), Count(2), Count(3), Count(5), Count(10)],
);
const DEADLINE: ClientOption = ClientOption::new(
    "maxTotalRetriesDuration",
    &[],
    OptionKind::RetryDeadline,
    seconds(10),
    &[seconds(2), seconds(5), seconds(10), seconds(30), seconds(60)],
);
const PERIOD: ClientOption = ClientOption::new(
    "topologyRefreshPeriod",
    &["period", "refreshPeriod"],
    OptionKind::RefreshPeriod,
    Off,
    PERIODS,
);
const CONNECT_TIMEOUT: ClientOption = ClientOption::new(
    "connectionTimeoutMillis",
    &["connectionTimeout", "connectTimeout"],
    OptionKind::ConnectTimeout,
    seconds(2),
    &[millis(500), seconds(1), seconds(2), seconds(5), seconds(10)],
);

const ON_CONNECTION_ERROR: Reaction =
    Reaction::RETRY.with_delay(Delay::UntilDeadline).with_reload(Reload::Blocking);

const POLICY: Policy = Policy {
    discovery: Discovery { order: DiscoveryOrder::SeedsFirst, ..BASE.discovery },
    triggers: ReloadTriggers { error_count: 2, ..BASE.triggers },
    connections: Connections { notices_close: false, pipelines_asking: false, ..BASE.connections },
    on_moved: Reaction::RETRY.with_reload(Reload::Blocking),
    on_ask: Reaction::RETRY,
    on_refused: ON_CONNECTION_ERROR,
    on_closed: ON_CONNECTION_ERROR,
    messages: &Messages {
        closed: "Unexpected end of stream.",
        reset: "java.net.SocketException: Connection reset",
        read_timeout: "java.net.SocketTimeoutException: Read timed out",
        no_retries: "No more cluster attempts left.",
        deadline: "Cluster retry deadline exceeded.",
        no_map: Some("Could not initialize cluster slots cache."),
        ..Messages::PLAIN
    },
    ..BASE
};
