//! The errors of parsing, building and checking a learner's cluster design.

use super::Setting;
use slotlab_common::i18n::{Arg, Lang, text};
use std::fmt;

/// An error in a design.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DesignError {
    /// This word of the design's line is neither a node nor a setting.
    UnknownWord(String),
    /// The design's line has this port or setting twice.
    Repeated(String),
    /// The setting's value is not a number within its range.
    OutOfRange(Setting),
    /// The design has no master to own the slots.
    NoMaster,
    /// A replica refers to this port, which is not a master's.
    NotAMaster(u16),
    /// The design has more nodes than this limit.
    TooManyNodes(usize),
    /// The design has more hosts than this limit.
    TooManyHosts(usize),
    /// Nodes were added, moved or removed where only the masters of replicas may change.
    FixedNodes,
    /// The task does not offer this setting's value.
    NotOffered(Setting),
    /// The world has no cluster that the editor can make.
    UnsupportedCluster,
    /// The cluster did not form.
    NotBuilt,
}

impl DesignError {
    /// Its message's id and arguments.
    pub fn message(&self) -> (&'static str, Vec<(&'static str, Arg)>) {
        let name_arg = |name: &str| vec![("name", name.into())];
        match self {
            Self::UnknownWord(word) => ("design-error-word", name_arg(word)),
            Self::Repeated(word) => ("design-error-repeated", name_arg(word)),
            Self::OutOfRange(setting) => {
                let (min, max) = setting.range().into_inner();
                let range = vec![("min", min.to_string().into()), ("max", max.to_string().into())];
                ("design-error-range", [name_arg(setting.name()), range].concat())
            }
            Self::NoMaster => ("design-error-no-master", Vec::new()),
            Self::NotAMaster(port) => ("design-error-not-a-master", name_arg(&port.to_string())),
            Self::TooManyNodes(max) => ("design-error-nodes", vec![("max", (*max).into())]),
            Self::TooManyHosts(max) => ("design-error-hosts", vec![("max", (*max).into())]),
            Self::FixedNodes => ("design-error-fixed", Vec::new()),
            Self::NotOffered(setting) => ("design-error-not-offered", name_arg(setting.name())),
            Self::UnsupportedCluster => ("design-error-other-cluster", Vec::new()),
            Self::NotBuilt => ("design-error-not-built", Vec::new()),
        }
    }

    /// The error as a sentence in this language.
    pub fn text(&self, lang: Lang) -> String {
        let (id, args) = self.message();
        text(lang, id, &args)
    }
}

impl fmt::Display for DesignError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Lang::En))
    }
}
