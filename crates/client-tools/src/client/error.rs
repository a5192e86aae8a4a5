//! Errors in the choice of a client library and its options.

use super::option::{ClientOption, OptionValue};
use slotlab_common::i18n::{Lang, text};
use std::fmt;

/// Why a library, a version or an option was not accepted.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ClientError {
    /// No library has this name.
    UnknownLibrary {
        /// The name as it was given.
        name: String,
        /// The names of all presets.
        known: Vec<&'static str>,
    },
    /// The version is malformed, or far from all of the library's presets.
    UnknownVersion {
        /// The library and version as they were given.
        name: String,
        /// The names of the library's presets.
        known: Vec<&'static str>,
    },
    /// The preset has no option with this name.
    UnknownOption {
        /// The name of the preset.
        client: &'static str,
        /// The option's name as it was given.
        name: String,
        /// The names of the preset's options.
        known: Vec<&'static str>,
    },
    /// The value has the wrong type or is out of range.
    InvalidValue {
        /// The option.
        option: &'static ClientOption,
        /// The value as it was given.
        value: String,
    },
    /// The text does not have the form `NAME=VALUE`.
    MissingValue {
        /// The text as it was given.
        name: String,
    },
}

impl ClientError {
    /// The error as a sentence, with the accepted names or values.
    #[inline(never)]
    pub fn message(&self, lang: Lang) -> String {
        let (id, client, name, known) = match self {
            Self::UnknownLibrary { name, known } => ("client-error-library", "", name, &known[..]),
            Self::UnknownVersion { name, known } => ("client-error-version", "", name, &known[..]),
            Self::UnknownOption { client, name, known } => {
                ("client-error-option", *client, name, &known[..])
            }
            Self::MissingValue { name } => ("client-error-assignment", "", name, &[][..]),
            Self::InvalidValue { option, value } => return invalid_value(lang, option, value),
        };
        let (name, known) = (name.as_str().into(), known.join(", ").into());
        text(lang, id, &[("client", client.into()), ("name", name), ("known", known)])
    }
}

fn invalid_value(lang: Lang, option: &ClientOption, value: &str) -> String {
    let (min, max) = option.range();
    let id = match max {
        OptionValue::Off | OptionValue::On => "client-error-switch",
        OptionValue::Count(_) => "client-error-count",
        OptionValue::Duration(_) | OptionValue::Ignored(_) => "client-error-duration",
    };
    let choices: Vec<String> = option.choices.iter().map(ToString::to_string).collect();
    let args = [
        ("name", option.name.into()),
        ("value", value.into()),
        ("min", min.to_string().into()),
        ("max", max.to_string().into()),
        ("choices", choices.join(", ").into()),
    ];
    text(lang, id, &args)
}

impl fmt::Display for ClientError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message(Lang::En))
    }
}

impl std::error::Error for ClientError {}
