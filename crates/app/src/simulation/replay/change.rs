//! The one thing in which a replay differs from its original.

use crate::simulation::server_version;
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::{Config, Profile, Spec};
use slotlab_common::primitives::{Millis, duration};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::application::ReplayMessage;
use slotlab_what_if::analysis::{NODE_TIMEOUT, configure};
use std::fmt;
use std::ops::RangeInclusive;

const NODE_TIMEOUTS_MS: RangeInclusive<u64> = 100..=600_000;
pub(super) const FULL_COVERAGE: &str = "cluster-require-full-coverage";

pub(super) const fn yes_or_no(is_on: bool) -> &'static str {
    if is_on { "yes" } else { "no" }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Change {
    /// Another library, or other options.
    Client(ClientConfig),
    NodeTimeout(Millis),
    Server(Profile),
    /// `cluster-require-full-coverage`
    FullCoverage(bool),
    /// The application runs on the other side of the partition.
    OtherSide,
}

impl Change {
    /// Reads the `Display` text. The error is a sentence for the user.
    pub(crate) fn parse(lang: Lang, given: &str) -> Result<Change, String> {
        let unknown = || {
            let name: String = given.chars().take(40).collect();
            text(lang, "replay-unknown", &[("name", name.into())])
        };
        let (kind, value) = given.split_once(':').unwrap_or((given, ""));
        match (kind.trim(), value.trim()) {
            ("client", client) => ClientConfig::parse(&client.replace(',', " "))
                .map(Change::Client)
                .map_err(|error| error.message(lang)),
            ("node-timeout", timeout) => {
                let micros = duration::parse_micros(timeout, Some(Millis(1)));
                let millis = micros.map(|it| it / 1000).filter(|it| NODE_TIMEOUTS_MS.contains(it));
                millis.map(|it| Change::NodeTimeout(Millis(it))).ok_or_else(unknown)
            }
            ("server", name) => {
                name.parse().map(Change::Server).map_err(|_| server_version::unknown(lang, name))
            }
            ("full-coverage", value @ ("yes" | "no")) => Ok(Change::FullCoverage(value == "yes")),
            ("other-side", "") => Ok(Change::OtherSide),
            _ => Err(unknown()),
        }
    }

    pub(crate) fn msg(&self) -> Message {
        ReplayMessage::Change(self.to_string()).into()
    }

    pub(crate) fn client(&self) -> Option<&ClientConfig> {
        if let Change::Client(config) = self { Some(config) } else { None }
    }

    pub(super) fn apply_to(&self, mut spec: Spec) -> Spec {
        match self {
            Change::Server(profile) => spec.with_profile(*profile),
            Change::NodeTimeout(timeout) => {
                // A server that does not take it is reported through `holds_for`.
                _ = configure(&mut spec, &[(NODE_TIMEOUT.into(), timeout.0.to_string())]);
                spec
            }
            Change::FullCoverage(is_on) => {
                _ = configure(&mut spec, &[(FULL_COVERAGE.into(), yes_or_no(*is_on).into())]);
                spec
            }
            Change::Client(_) | Change::OtherSide => spec,
        }
    }

    /// Whether a server has the change. One that a typed command started or configured may not.
    pub(super) fn holds_for(&self, config: &Config) -> bool {
        match self {
            Change::Server(profile) => config.profile() == *profile,
            Change::NodeTimeout(timeout) => config.cluster_node_timeout == *timeout,
            Change::FullCoverage(is_on) => config.require_full_coverage == *is_on,
            Change::Client(_) | Change::OtherSide => true,
        }
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Client(config) => write!(f, "client:{}", config.to_string().replace(' ', ",")),
            Change::NodeTimeout(timeout) => write!(f, "node-timeout:{}", timeout.0),
            Change::Server(profile) => write!(f, "server:{}", profile.name()),
            Change::FullCoverage(is_on) => write!(f, "full-coverage:{}", yes_or_no(*is_on)),
            Change::OtherSide => f.write_str("other-side"),
        }
    }
}
