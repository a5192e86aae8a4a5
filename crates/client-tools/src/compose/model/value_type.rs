//! The types of values in a Compose file, and the values that Compose or Docker accepts for each.

use crate::compose::image_contents::split;
use crate::compose::yaml::{YamlKind, YamlStyle, YamlValue};
use std::net::IpAddr;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ValueType {
    Null,
    List,
    /// A list without duplicates.
    Set,
    Map,
    Scalar,
    /// A scalar that YAML does not read as a number or a boolean.
    Text,
    /// Text that is not empty.
    Name,
    /// One of these words, which are separated by spaces.
    OneOf(&'static str),
    /// `name=value`.
    Assignment,
    Bool,
    Integer,
    /// An integer that is not negative.
    Count,
    Number,
    Size,
    /// A size that is not a plain number.
    SizeText,
    Duration,
    Image,
    ContainerName,
    PullPolicy,
    PortMapping,
    /// A mount in the short syntax.
    Volume,
    Address,
    /// An address in `extra_hosts`.
    HostAddress,
    /// A name and a [`ValueType::HostAddress`].
    HostEntry,
}

impl ValueType {
    pub(super) fn accepts(self, value: &YamlValue) -> bool {
        match &value.kind {
            YamlKind::Null => self == Self::Null,
            YamlKind::List(_) => matches!(self, Self::List | Self::Set),
            YamlKind::Map(_) => self == Self::Map,
            YamlKind::Scalar(text) => self.accepts_scalar(text, value.style),
        }
    }

    fn accepts_scalar(self, text: &str, style: YamlStyle) -> bool {
        let is_typed = ["true", "false"].contains(&text)
            || text.ends_with(|it: char| it.is_ascii_digit()) && text.parse::<f64>().is_ok();
        let is_text = !is_typed || style != YamlStyle::Plain;
        match self {
            Self::Null | Self::List | Self::Set | Self::Map => false,
            Self::Scalar => true,
            Self::Text => is_text,
            Self::Name => is_text && !text.is_empty(),
            Self::OneOf(words) => words.split(' ').any(|it| it == text),
            Self::Assignment => text.contains('='),
            Self::Bool => {
                "true false yes no y n on off".split(' ').any(|it| it.eq_ignore_ascii_case(text))
            }
            Self::Integer => number(text).is_some_and(|it| it.fract() == 0.0),
            Self::Count => number(text).is_some_and(|it| it.fract() == 0.0 && 0.0 <= it),
            Self::Number => number(text).is_some(),
            Self::Size => amount(text).is_some(),
            Self::SizeText => is_text && amount(text).is_some(),
            Self::Duration => is_text && is_duration(text),
            Self::Image => is_text && is_image(text),
            Self::ContainerName => is_text && is_container_name(text),
            Self::PullPolicy => {
                Self::OneOf("always never build if_not_present missing refresh daily weekly")
                    .accepts_scalar(text, style)
                    || text.strip_prefix("every_").is_some_and(is_duration)
            }
            Self::Volume => is_text && !text.split(':').any(str::is_empty),
            Self::PortMapping => !text.contains(' '),
            Self::Address => text.is_empty() || is_address(text),
            Self::HostAddress => is_host_address(text),
            Self::HostEntry => {
                text.split_once('=').or_else(|| text.split_once(':')).is_some_and(|(name, list)| {
                    !name.is_empty() && list.split(',').all(is_host_address)
                })
            }
        }
    }

    /// A valid scalar, for a type that restricts it.
    pub(super) fn example(self) -> Option<&'static str> {
        Some(match self {
            Self::Null | Self::List | Self::Set | Self::Map | Self::Scalar => return None,
            Self::Text | Self::Name => return None,
            Self::OneOf(words) => words.split(' ').next()?,
            Self::Assignment => "name=value",
            Self::Bool => "true",
            Self::Integer | Self::Count => "3",
            Self::Number => "0.5",
            Self::Size | Self::SizeText => "512m",
            Self::Duration => "1m30s",
            Self::Image => "redis:7.4",
            Self::ContainerName => "redis-1",
            Self::PullPolicy => "missing",
            Self::Volume => "./data:/data",
            Self::PortMapping => "\"7000:6379\"",
            Self::Address | Self::HostAddress => "10.0.0.2",
            Self::HostEntry => "db:10.0.0.2",
        })
    }
}

/// The value of a number, or of a size such as `1.5GiB`.
pub(super) fn amount(text: &str) -> Option<f64> {
    let lower = text.to_ascii_lowercase();
    let rest = lower.strip_suffix("ib").or(lower.strip_suffix('b')).unwrap_or(&lower);
    let mut units = (1..).zip("kmgtp".chars());
    let unit = units.find_map(|(power, unit)| Some((power, rest.strip_suffix(unit)?)));
    let (power, digits) = unit.unwrap_or((0, rest));
    Some(number(digits.trim_end())? * (1_u64 << (10 * power)) as f64)
}

/// YAML also has numbers such as `1_000` and `0x10`.
fn number(text: &str) -> Option<f64> {
    let digits = text.replace('_', "");
    let in_base = |prefix, base| u32::from_str_radix(digits.strip_prefix(prefix)?, base).ok();
    digits.parse().ok().or_else(|| in_base("0x", 16).or(in_base("0o", 8)).map(f64::from))
}

/// Only a registry and a tag may have capitals, and a name has no spaces.
fn is_image(text: &str) -> bool {
    let name = split(text).0.rsplit('/').next().unwrap_or_default();
    !name.contains(|it: char| it.is_ascii_uppercase() || it == ' ')
}

fn is_container_name(text: &str) -> bool {
    let name = text.strip_prefix('/').unwrap_or(text);
    1 < name.len() && name.starts_with(|it: char| it.is_ascii_alphanumeric()) && is_identifier(name)
}

/// Whether a service, network, volume, config or secret may have this name.
pub(super) fn is_identifier(text: &str) -> bool {
    text.chars().all(|it| it.is_ascii_alphanumeric() || "._-".contains(it))
}

/// An IPv6 address may have brackets and a zone.
fn is_address(text: &str) -> bool {
    let address = text.trim_matches(['[', ']']).split('%').next().unwrap_or_default();
    address.parse::<IpAddr>().is_ok()
}

fn is_host_address(text: &str) -> bool {
    text == "host-gateway" || is_address(text)
}

fn is_duration(text: &str) -> bool {
    const UNITS: [&str; 11] = ["", "ns", "us", "µs", "μs", "ms", "s", "m", "h", "d", "w"];
    let is_digit_or_point = |letter: char| letter.is_ascii_digit() || letter == '.';
    let text = text.trim_start_matches(['+', '-']);
    text == "0"
        || text.starts_with(is_digit_or_point)
            && !text.ends_with(is_digit_or_point)
            && text.split(is_digit_or_point).all(|unit| UNITS.contains(&unit))
}
