//! A library version together with the user's options.

use super::error::ClientError;
use super::option::{ClientOption, OptionKind, OptionValue};
use super::policy::Policy;
use super::presets::version::Version;
use super::presets::{Library, Preset};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use slotlab_common::model::application::{ApplicationSpec, ClientChoice};
use std::fmt;

/// The requested version is stored beside the preset's name, so that adding a nearer preset does
/// not change a stored run.
const REQUESTED_PREFIX: &str = "requested=";

/// A [`Preset`] and the values of its options. The default is Slotlab's own client.
///
/// It is displayed and serialized as text that [`ClientConfig::parse`] reads, such as
/// `lettuce:6.8 RedisURI.timeout=1s`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientConfig {
    preset: &'static Preset,
    /// One for each of the preset's options.
    values: Vec<OptionValue>,
    /// The version that the user named, if the preset is only the nearest to it.
    pub(super) requested: Option<Version>,
}

impl Default for ClientConfig {
    fn default() -> ClientConfig {
        ClientConfig::new(Preset::DEFAULT)
    }
}

impl ClientConfig {
    /// A preset with its default options.
    pub fn new(preset: &'static Preset) -> ClientConfig {
        let values = preset.options.iter().map(|it| it.default).collect();
        ClientConfig { preset, values, requested: None }
    }

    /// The configuration of an application's client.
    ///
    /// An unknown library gives Slotlab's own client; `Recording::check` rejects such a recording.
    pub fn of(spec: &ApplicationSpec) -> ClientConfig {
        match spec.client {
            // Stored runs may have a timeout outside the option's range.
            ClientChoice::BuiltIn { timeout } => ClientConfig {
                values: vec![OptionValue::Duration(timeout)],
                ..ClientConfig::default()
            },
            ClientChoice::Library(ref text) => ClientConfig::parse(text).unwrap_or_default(),
        }
    }

    /// Reads `lettuce:6.8`, `lettuce:6.8.2`, `lettuce:6`, or `lettuce` for the newest version.
    /// A nearby version, such as `lettuce:6.6`, gets the nearest preset.
    /// Options may follow as `NAME=VALUE`, separated by spaces.
    ///
    /// # Errors
    /// If the library, the version or an option is unknown, or a value is invalid.
    #[inline(never)]
    pub fn parse(text: &str) -> Result<ClientConfig, ClientError> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let (name, options) =
            words.split_at(words.iter().position(|it| it.contains('=')).unwrap_or(words.len()));
        let (preset, requested) = Preset::find(&name.join(" "))?;
        let mut config = ClientConfig { requested, ..ClientConfig::new(preset) };
        for option in options {
            match option.strip_prefix(REQUESTED_PREFIX).and_then(Version::parse) {
                Some(version) if preset.measured_version.is_some() => {
                    config.requested = Some(version)
                }
                _ => config.assign(option)?,
            }
        }
        Ok(config)
    }

    /// Sets an option by its name or an alias, ignoring case.
    ///
    /// # Errors
    /// If the option is unknown or the value is invalid. Nothing changes then.
    #[inline(never)]
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), ClientError> {
        let option = self.preset.option(name)?;
        let invalid = || ClientError::InvalidValue { option, value: value.trim().to_owned() };
        let value = option.parse(value).ok_or_else(invalid)?;
        if let Some(index) = self.index_of(option.kind) {
            self.values[index] = value;
        }
        Ok(())
    }

    /// Sets an option that is given as `NAME=VALUE`.
    ///
    /// # Errors
    /// If there is no `=`, or [`ClientConfig::set`] fails.
    pub fn assign(&mut self, assignment: &str) -> Result<(), ClientError> {
        let missing = || ClientError::MissingValue { name: assignment.to_owned() };
        let (name, value) = assignment.split_once('=').ok_or_else(missing)?;
        self.set(name, value)
    }

    /// The library version.
    pub fn preset(&self) -> &'static Preset {
        self.preset
    }
    /// The value of one of the preset's options.
    pub fn value(&self, option: &ClientOption) -> OptionValue {
        self.value_of(option.kind).unwrap_or(option.default)
    }
    /// The value of the option of this kind, if the preset has one.
    pub fn value_of(&self, option_kind: OptionKind) -> Option<OptionValue> {
        Some(self.values[self.index_of(option_kind)?])
    }
    /// The options that differ from their defaults, in the preset's order.
    pub fn changed(&self) -> Vec<(&'static ClientOption, OptionValue)> {
        self.options().filter(|(option, value)| option.default != *value).collect()
    }
    /// The first version of recordings whose readers simulate this library as this build does.
    pub(crate) fn recording_version(&self) -> u32 {
        let has_newer_option = self.changed().iter().any(|(option, value)| {
            matches!(value, OptionValue::Ignored(_))
                || matches!(
                    option.kind,
                    OptionKind::DisableReplay | OptionKind::RejectWhileDisconnected
                )
        });
        if has_newer_option || self.requested.is_some() { 6 } else { 4 }
    }

    /// The behaviour that results from the preset and the options.
    pub fn policy(&self) -> Policy {
        let mut policy = *self.preset.policy;
        for (option, value) in self.options() {
            let is_ignored = matches!(value, OptionValue::Ignored(_));
            policy.apply(option.kind, if is_ignored { option.default } else { value });
        }
        policy
    }

    fn options(&self) -> impl Iterator<Item = (&'static ClientOption, OptionValue)> {
        self.preset.options.iter().zip(self.values.iter().copied())
    }
    fn index_of(&self, option_kind: OptionKind) -> Option<usize> {
        self.preset.options.iter().position(|option| option.kind == option_kind)
    }
}

/// The library and version that the user named, if the preset is only the nearest: `lettuce:6.6`.
pub fn requested_name(config: &ClientConfig) -> Option<String> {
    Some(format!("{}:{}", config.preset.library_name(), config.requested.as_ref()?))
}

/// `NAME=VALUE` for each option that differs from its default.
pub fn changed_options(config: &ClientConfig) -> Vec<String> {
    config.changed().iter().map(|(option, value)| format!("{}={value}", option.name)).collect()
}

impl From<ClientConfig> for ClientChoice {
    fn from(config: ClientConfig) -> ClientChoice {
        match (config.preset.library, config.value_of(OptionKind::SocketTimeout)) {
            (Library::Slotlab, Some(OptionValue::Duration(timeout))) => {
                ClientChoice::BuiltIn { timeout }
            }
            _ => ClientChoice::Library(config.to_string()),
        }
    }
}

impl fmt::Display for ClientConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.preset.name())?;
        self.requested.iter().try_for_each(|version| write!(f, " {REQUESTED_PREFIX}{version}"))?;
        changed_options(self).iter().try_for_each(|option| write!(f, " {option}"))
    }
}

impl Serialize for ClientConfig {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.to_string())
    }
}

impl<'de> Deserialize<'de> for ClientConfig {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<ClientConfig, D::Error> {
        ClientConfig::parse(&String::deserialize(deserializer)?).map_err(de::Error::custom)
    }
}
