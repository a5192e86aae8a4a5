//! The errors that prevent an analysis from running, and their localized messages.

use serde::{Deserialize, Serialize};
use slotlab_common::i18n::{Lang, text, word};
use std::fmt;

/// The most characters of an input that a message repeats.
const MAX_QUOTED: usize = 80;

/// Why an analysis cannot run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum Error {
    /// No server has slots.
    NoCluster,
    /// The cluster is down already: this many slots are not served.
    Down(u32),
    /// With the assumed settings this many slots are not served, even without a fault.
    DownWithSettings(u32),
    /// A layout change, such as a failover or adding a replica, timed out on the named node.
    StepTimeout(String),
    /// There is no setting with this name.
    UnknownSetting(String),
    /// The directive `name` exists in the `known` versions, but not in the simulated `version`.
    OtherVersion { name: String, version: String, known: String },
    /// This directive names a file, which the library cannot read.
    NeedsFile(String),
    /// An `error` in a `line` of a configuration `file`.
    InFile { file: String, line: usize, error: Box<Error> },
    /// The `value` of the directive `name`, or the server version, is invalid for `reason`.
    InvalidDirective { name: String, value: String, reason: String },
    /// The `value` of `name` is not a number from `min` to `max`, inclusive.
    OutOfRange { name: String, value: String, min: u64, max: u64 },
    /// The `value` of `name` is not a valid choice. `known` lists choices, separated by commas.
    UnknownChoice { name: String, value: String, known: String },
    /// This text is not a valid count or range of seeds; see [`parse_seeds`](super::parse_seeds).
    InvalidSeeds(String),
    /// A comparison needs from one to this many values.
    ValueCount(usize),
    /// A search goal is neither a known name nor a valid lesson check. Holds the reason in each
    /// language of `Lang::ALL`.
    InvalidCheck(Vec<String>),
    /// Pairs were requested for a cluster with more than this many nodes.
    TooManyPairs(usize),
    /// The simulated cluster differs from its input before any fault. Holds the reason in each
    /// language of `Lang::ALL`, as do the next two.
    #[serde(rename = "Differs")]
    InputMismatch(Vec<String>),
    /// Writes are not acknowledged at the stated rate before any fault.
    NoWrites(Vec<String>),
    /// A script cannot be simulated to its end.
    Script(Vec<String>),
    /// A run has more writes than can be tracked.
    TooManyWrites,
    /// The named node cannot be given a new address.
    FixedAddress(String),
    /// The client library, its version or an option is unknown or invalid. Holds the reason in
    /// each language of `Lang::ALL`.
    Client(Vec<String>),
    /// The project's files have an error. Holds it in each language of `Lang::ALL`.
    Project(Vec<String>),
}

impl Error {
    /// Whether the cluster is down before any fault: [`Error::Down`] or
    /// [`Error::DownWithSettings`].
    pub fn is_cluster_down(&self) -> bool {
        matches!(self, Error::Down(_) | Error::DownWithSettings(_))
    }

    /// If the input is valid but allows no verdict: the name of the reason, as in the JSON output.
    pub fn no_verdict_reason(&self) -> Option<&'static str> {
        match self {
            Error::Down(_) | Error::DownWithSettings(_) => Some("down"),
            Error::InputMismatch(_) => Some("copy-differs"),
            Error::NoWrites(_) => Some("no-writes"),
            Error::Project(_) => Some("project-error"),
            Error::Script(_) => Some("script"),
            Error::InFile { error, .. } => error.no_verdict_reason(),
            Error::TooManyWrites => Some("too-many-writes"),
            _ => None,
        }
    }

    /// The error message in `lang`. `Display` gives it in English.
    pub fn message(&self, lang: Lang) -> String {
        let quoted = |text: &str| text.chars().take(MAX_QUOTED).collect::<String>().into();
        let with_arg = |id, name, value: &str| text(lang, id, &[(name, quoted(value))]);
        let count = |id, count: u64| text(lang, id, &[("count", count.into())]);
        let with_reason = |id, reasons: &[String]| {
            let reason = reasons.get(lang as usize).map_or("", String::as_str);
            text(lang, id, &[("reason", reason.into())])
        };
        match self {
            Error::NoCluster => word(lang, "what-if-no-cluster"),
            Error::Down(slots) => count("what-if-down", (*slots).into()),
            Error::DownWithSettings(slots) => count("what-if-down-with-settings", (*slots).into()),
            Error::StepTimeout(node) => with_arg("what-if-step-timeout", "node", node),
            Error::UnknownSetting(name) => with_arg("what-if-unknown-setting", "name", name),
            Error::OtherVersion { name, version, known } => {
                let args = [("name", name), ("version", version), ("known", known)];
                text(lang, "what-if-other-version", &args.map(|(key, it)| (key, quoted(it))))
            }
            Error::NeedsFile(name) => with_arg("what-if-needs-file", "name", name),
            Error::InFile { file, line, error } => {
                format!("{file}:{line}: {}", error.message(lang))
            }
            Error::InvalidDirective { name, value, reason } => {
                let args = [
                    ("name", quoted(name)),
                    ("value", quoted(value)),
                    ("reason", reason.as_str().into()),
                ];
                text(lang, "what-if-invalid-directive", &args)
            }
            Error::OutOfRange { name, value, min, max } => {
                let args = [
                    ("name", quoted(name)),
                    ("value", quoted(value)),
                    ("min", (*min).into()),
                    ("max", (*max).into()),
                ];
                text(lang, "what-if-out-of-range", &args)
            }
            Error::UnknownChoice { name, value, known } => {
                let args = [
                    ("name", quoted(name)),
                    ("value", quoted(value)),
                    ("known", known.as_str().into()),
                ];
                text(lang, "what-if-unknown-choice", &args)
            }
            Error::InvalidSeeds(value) => with_arg("what-if-invalid-seeds", "value", value),
            Error::ValueCount(max) => count("what-if-value-count", *max as u64),
            Error::InvalidCheck(reasons) => with_reason("what-if-invalid-check", reasons),
            Error::TooManyPairs(max) => count("what-if-too-many-pairs", *max as u64),
            Error::InputMismatch(reasons)
            | Error::NoWrites(reasons)
            | Error::Script(reasons)
            | Error::Project(reasons) => with_reason("what-if-no-verdict", reasons),
            Error::Client(reasons) => reasons.get(lang as usize).cloned().unwrap_or_default(),
            Error::TooManyWrites => word(lang, "what-if-too-many-writes"),
            Error::FixedAddress(node) => with_arg("what-if-fixed-address", "node", node),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message(Lang::En))
    }
}

impl std::error::Error for Error {}
