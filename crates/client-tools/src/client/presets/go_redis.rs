//! go-redis: retries a few times, but reloads the map only when it is redirected or the map is old.

use super::{Library, Preset, millis, seconds};
use crate::client::failure::Messages;
use crate::client::option::OptionValue::{Count, Ignored, Off};
use crate::client::option::{ClientOption, OptionKind};
use crate::client::policy::{
    BASE, Connections, Delay, Disconnected, Policy, Reaction, Reload, ReloadTriggers, Target,
};
use slotlab_common::primitives::Millis;

pub(super) const V9_21: Preset = Preset {
    name: "go-redis:9.21",
    title: "go-redis 9.21",
    library: Library::GoRedis,
    measured_version: Some("9.21.0"),
    options: &[RELOAD_INTERVAL, TIMEOUT, REDIRECTS, DIAL_TIMEOUT],
    policy: &POLICY,
};

pub(super) const V9_22: Preset = Preset {
    name: "go-redis:9.22",
    title: "go-redis 9.22",
    library: Library::GoRedis,
    measured_version: Some("9.22.0"),
    options: &[
        RELOAD_INTERVAL.with_default(seconds(60)),
        TIMEOUT.with_default(seconds(5)),
        REDIRECTS,
        DIAL_TIMEOUT,
    ],
    policy: &Policy {
        on_refused: RETRY_22,
        on_closed: RETRY_22,
        on_error: &[
            (TEMPORARY_ERRORS, RETRY_22),
            (&["READONLY"], RETRY_22.with_reload(Reload::Background)),
        ],
        ..POLICY
    },
};

// A bare number is in seconds, as in a go-redis URL.
const RELOAD_INTERVAL: ClientOption = ClientOption::new(
    "ClusterStateReloadInterval",
    &["period", "refreshPeriod"],
    OptionKind::MaxMapAge,
    seconds(10),
    &[seconds(1), seconds(5), seconds(10), seconds(30), seconds(60)],
)
.in_seconds();
/// The cluster's options turn -1 into 0, which each node's options turn into the default.
const TIMEOUT: ClientOption = ClientOption::new(
    "ReadTimeout",
    &["timeout", "socketTimeout"],
    OptionKind::SocketTimeout,
    seconds(3),
    &[Off, millis(500), seconds(1), seconds(3), seconds(5), seconds(10)],
)
.in_seconds()
.with_spellings(&[("-1", Ignored(-1)), ("-2", Off)]);
const REDIRECTS: ClientOption = ClientOption::new(
    "MaxRedirects",
    &["retries"],
    OptionKind::MaxRetries,
    Count(3),
    &[Count(0), Count(1), Count(3), Count(8)],
);
const DIAL_TIMEOUT: ClientOption = ClientOption::new(
    "DialTimeout",
    &["connectTimeout"],
    OptionKind::ConnectTimeout,
    seconds(5),
    &[millis(500), seconds(1), seconds(2), seconds(5)],
)
.in_seconds();

const TEMPORARY_ERRORS: &[&str] = &["TRYAGAIN", "CLUSTERDOWN", "LOADING", "MASTERDOWN"];
const RETRY_21: Reaction = Reaction::RETRY
    .with_delay(Delay::Jittered { min: 8, base: 8, cap: 512 })
    .with_target(Target::SameOnce);
const RETRY_22: Reaction = RETRY_21.with_delay(Delay::Jittered { min: 10, base: 10, cap: 1000 });

const POLICY: Policy = Policy {
    triggers: ReloadTriggers { min_interval: Millis(200), ..BASE.triggers },
    connections: Connections {
        // A pool fails fast after as many errors as it has connections: ten on two cores.
        when_disconnected: Disconnected::Redial { dials: 5, pause: Millis(100), max_failures: 10 },
        ..BASE.connections
    },
    on_moved: Reaction::RETRY.with_reload(Reload::Background),
    on_ask: Reaction::RETRY.with_reload(Reload::Background),
    on_refused: RETRY_21,
    on_closed: RETRY_21,
    on_error: &[
        (TEMPORARY_ERRORS, RETRY_21),
        (&["READONLY"], RETRY_21.with_reload(Reload::Background)),
    ],
    messages: &Messages {
        connect: "dial tcp {host}:{port}: connect: {lowercase}",
        connect_timeout: "dial tcp {host}:{port}: i/o timeout",
        closed: "EOF",
        // Go puts both ends' addresses before these two.
        reset: "read: connection reset by peer",
        read_timeout: "i/o timeout",
        no_map: Some("{last}"),
        ..Messages::PLAIN
    },
    ..BASE
};
