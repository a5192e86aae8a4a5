//! Defines where a directive's value is stored: in a typed field of `Config` that the engine acts on, or as plain text.
//!
//! A [`ConfigValue`] is a field that can be read and written in the format of `CONFIG GET`. Text is validated against
//! its directive's `ValueType` before it is written, so a mismatch is a bug in Slotlab.

use super::{AppendFsync, Config, EndpointType};
use crate::primitives::Millis;
use std::fmt;
use std::net::IpAddr;

/// Where a directive's value is stored.
pub(super) enum ConfigField {
    /// In a field of [`Config`].
    Field(fn(&Config) -> &dyn ConfigValue, fn(&mut Config) -> &mut dyn ConfigValue),
    /// As text in [`Config::others`]. Holds the default value.
    Text(&'static str),
}

impl fmt::Debug for ConfigField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConfigField::Field(..) => f.write_str("Field"),
            ConfigField::Text(default) => write!(f, "Kept({default:?})"),
        }
    }
}

macro_rules! field {
    ($name:ident) => {
        $crate::model::config::setting::ConfigField::Field(
            |config| &config.$name,
            |config| &mut config.$name,
        )
    };
}
pub(super) use field;

/// A field with a text form.
pub(super) trait ConfigValue {
    fn read(&self) -> String;
    fn write(&mut self, text: &str);
}

impl ConfigValue for bool {
    fn read(&self) -> String {
        (if *self { "yes" } else { "no" }).into()
    }
    fn write(&mut self, text: &str) {
        *self = text != "no";
    }
}

macro_rules! numbers {
    ($($number:ty)*) => { $(
        impl ConfigValue for $number {
            fn read(&self) -> String {
                self.to_string()
            }
            fn write(&mut self, text: &str) {
                *self = text.parse().expect("the shape of the directive fits its field");
            }
        }
    )* };
}
numbers!(u16 u32 u64 i64);

impl ConfigValue for Millis {
    fn read(&self) -> String {
        self.0.to_string()
    }
    fn write(&mut self, text: &str) {
        self.0.write(text);
    }
}

impl ConfigValue for String {
    fn read(&self) -> String {
        self.clone()
    }
    fn write(&mut self, text: &str) {
        *self = text.into();
    }
}

impl ConfigValue for Option<String> {
    fn read(&self) -> String {
        self.clone().unwrap_or_default()
    }
    fn write(&mut self, text: &str) {
        *self = if text.is_empty() { None } else { Some(text.into()) };
    }
}

impl ConfigValue for Option<IpAddr> {
    fn read(&self) -> String {
        self.map(|ip| ip.to_string()).unwrap_or_default()
    }
    fn write(&mut self, text: &str) {
        *self = text.parse().ok();
    }
}

impl ConfigValue for Vec<IpAddr> {
    fn read(&self) -> String {
        if self.is_empty() {
            return "* -::*".into();
        }
        self.iter().map(IpAddr::to_string).collect::<Vec<_>>().join(" ")
    }
    fn write(&mut self, text: &str) {
        let words = || text.split(' ').map(|word| word.trim_start_matches('-'));
        let is_wildcard = |word: &str| word == "*" || word == "::*" || word == "0.0.0.0";
        *self = if words().any(is_wildcard) {
            Vec::new()
        } else {
            words().filter_map(|word| word.parse().ok()).collect()
        };
    }
}

impl ConfigValue for Vec<(u64, u64)> {
    fn read(&self) -> String {
        let point = |(seconds, changes): &(u64, u64)| format!("{seconds} {changes}");
        self.iter().map(point).collect::<Vec<_>>().join(" ")
    }
    fn write(&mut self, text: &str) {
        let numbers: Vec<u64> = text.split_whitespace().filter_map(|w| w.parse().ok()).collect();
        *self = numbers.as_chunks::<2>().0.iter().map(|pair| (pair[0], pair[1])).collect();
    }
}

impl ConfigValue for EndpointType {
    fn read(&self) -> String {
        match self {
            EndpointType::Ip => "ip",
            EndpointType::Hostname => "hostname",
            EndpointType::UnknownEndpoint => "unknown-endpoint",
        }
        .into()
    }
    fn write(&mut self, text: &str) {
        *self = match text {
            "hostname" => EndpointType::Hostname,
            "unknown-endpoint" => EndpointType::UnknownEndpoint,
            _ => EndpointType::Ip,
        };
    }
}

impl ConfigValue for AppendFsync {
    fn read(&self) -> String {
        match self {
            AppendFsync::Always => "always",
            AppendFsync::EverySec => "everysec",
            AppendFsync::No => "no",
        }
        .into()
    }
    fn write(&mut self, text: &str) {
        *self = match text {
            "always" => AppendFsync::Always,
            "no" => AppendFsync::No,
            _ => AppendFsync::EverySec,
        };
    }
}
