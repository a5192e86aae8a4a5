//! Slotlab's own clients, and one without cluster support.

use super::{Library, Preset, millis, seconds};
use crate::client::option::{ClientOption, OptionKind};
use crate::client::policy::{
    BASE, Connections, Delay, Discovery, DiscoveryOrder, Endpoints, Policy, Reaction, Reload,
    ReloadTriggers, RetryLimits, Routing, Timeouts,
};
use slotlab_common::primitives::Millis;

pub(super) const DEFAULT: Preset = Preset {
    name: "default",
    title: "Slotlab",
    library: Library::Slotlab,
    measured_version: None,
    options: &[TIMEOUT],
    policy: &APPLICATION,
};

pub(super) const STANDALONE: Preset = Preset {
    name: "standalone",
    title: "Standalone",
    library: Library::Standalone,
    measured_version: None,
    options: &[TIMEOUT.with_default(seconds(2))],
    policy: &Policy {
        routing: Routing::FirstSeed,
        on_moved: Reaction::FAIL,
        on_ask: Reaction::FAIL,
        ..BASE
    },
};

const TIMEOUT: ClientOption = ClientOption::new(
    "timeout",
    &["socketTimeout"],
    OptionKind::SocketTimeout,
    millis(500),
    &[millis(500), seconds(1), seconds(2), seconds(5), seconds(10)],
);

const TEMPORARY_ERRORS: &[&str] =
    &["TRYAGAIN", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "NOREPLICAS", "READONLY"];
const FAIL_AND_RELOAD: Reaction = Reaction::FAIL.with_reload(Reload::Deferred);
const RETRY_SOON: Reaction = Reaction::RETRY.with_delay(Delay::Fixed(50));

/// Never resends, and reloads the map before the call that follows a failure.
const APPLICATION: Policy = Policy {
    endpoints: Endpoints::IpOnly,
    discovery: Discovery { order: DiscoveryOrder::Rotating, keeps_seeds: false, ..BASE.discovery },
    connections: Connections {
        has_handshake: false,
        notices_close: false,
        pipelines_asking: false,
        ..BASE.connections
    },
    retry_limits: RetryLimits { redirects: 5, ..BASE.retry_limits },
    patches_on_moved: true,
    on_refused: FAIL_AND_RELOAD,
    on_closed: FAIL_AND_RELOAD,
    on_error: &[(TEMPORARY_ERRORS, FAIL_AND_RELOAD)],
    ..BASE
};

/// Has no timeout, and retries for half a minute whatever was certainly not applied.
pub(crate) const LOAD: Policy = Policy {
    retry_limits: RetryLimits { retries: 599, ..BASE.retry_limits },
    on_moved: Reaction::RETRY,
    on_ask: Reaction::RETRY,
    on_refused: RETRY_SOON.with_reload(Reload::Blocking),
    on_closed: Reaction::FAIL,
    on_error: &[(TEMPORARY_ERRORS, RETRY_SOON)],
    ..APPLICATION
};

/// Never resends, and reloads the map in the background. Its handshake keeps requests from piling up at a frozen node.
pub(crate) const PIPELINE: Policy = Policy {
    routing: Routing::SlotMap,
    discovery: Discovery { avoids_failed: true, ..BASE.discovery },
    triggers: ReloadTriggers {
        min_interval: Millis(250),
        period: Some(Millis(1000)),
        ..BASE.triggers
    },
    patches_on_moved: true,
    on_moved: Reaction::REDIRECT.with_reload(Reload::Background),
    on_refused: Reaction::FAIL.with_reload(Reload::Background),
    on_closed: Reaction::FAIL.with_reload(Reload::Background),
    retry_limits: APPLICATION.retry_limits,
    ..STANDALONE_PIPELINE
};

/// The policy for pipelined calls to a server without cluster mode.
pub(crate) const STANDALONE_PIPELINE: Policy = Policy {
    routing: Routing::FirstSeed,
    timeouts: Timeouts { read: Some(Millis(2000)), ..BASE.timeouts },
    ..BASE
};

pub(crate) const WRITER_TIMEOUT: Millis = Millis(1000);

/// Tries the nodes of one shard in turn, so that it never waits for another shard.
pub(crate) const WRITER: Policy = Policy {
    routing: Routing::EachSeed,
    endpoints: Endpoints::Named,
    timeouts: Timeouts { read: Some(WRITER_TIMEOUT), ..BASE.timeouts },
    connections: APPLICATION.connections,
    retry_limits: RetryLimits { redirects: 3, ..BASE.retry_limits },
    on_ask: Reaction::FAIL,
    ..BASE
};
