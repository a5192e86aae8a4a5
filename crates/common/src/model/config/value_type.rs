//! Validates the arguments of a configuration directive against its type, and normalizes them.
//!
//! In Redis: the `set` functions of config.c. The text of a [`ConfigError`] is Redis's own, as it appears in `*** FATAL
//! CONFIG FILE ERROR` and in the errors of `CONFIG SET`.

use super::errors::ConfigError;
use super::events;
use super::limits::{parse_limits, parse_memory};
use std::net::IpAddr;

/// The type of value that a configuration directive accepts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueType {
    /// `yes` or `no`.
    Bool,
    /// A whole number in an inclusive range.
    Integer {
        /// The minimum.
        min: i64,
        /// The maximum.
        max: i64,
    },
    /// A number of bytes: `1mb` is 1048576, `1m` is 1000000.
    Memory,
    /// A memory size of at least this many bytes.
    MemoryAtLeast(u64),
    /// Bytes, or a percentage of `maxmemory`.
    MemoryOrPercent,
    /// One of these keywords, ignoring case.
    OneOf(&'static [&'static str]),
    /// Shutdown options: one or more of these keywords, in any order.
    Shutdown(&'static [&'static str]),
    /// The flags of `notify-keyspace-events`.
    Events,
    /// Any text.
    Text,
    /// A hostname, or an empty string.
    Hostname,
    /// Addresses to listen on. A leading `-` makes one optional, and `*` means all.
    Addresses,
    /// Pairs of seconds and changes.
    SavePoints,
    /// Groups of a client class, a hard limit, a soft limit and seconds.
    OutputLimits,
    /// Any number of arguments, which are not validated.
    List,
}

impl ValueType {
    /// Validates the arguments, and returns the value as `CONFIG GET` shows it.
    pub(super) fn check(self, args: &[&str]) -> Result<String, ConfigError> {
        match self {
            ValueType::Addresses => return addresses(args),
            ValueType::SavePoints => return save_points(args),
            ValueType::OutputLimits => {
                let text = args.join(" ");
                return parse_limits(&text).map(|_| text);
            }
            ValueType::List => return Ok(args.join(" ")),
            ValueType::Shutdown(words) => return shutdown(args, words),
            _ => {}
        }
        let [text] = args else { return Err(ConfigError::WrongCount) };
        match self {
            ValueType::Bool => one_of(text, &["yes", "no"]).ok_or(ConfigError::NotBool),
            ValueType::OneOf(words) => one_of(text, words).ok_or(ConfigError::NotOneOf(words)),
            ValueType::Integer { min, max } => integer(text, min, max),
            ValueType::Memory => {
                parse_memory(text).map(|n| n.to_string()).ok_or(ConfigError::NotMemory)
            }
            ValueType::MemoryAtLeast(minimum) => memory_at_least(text, minimum),
            ValueType::MemoryOrPercent => memory_or_percent(text),
            ValueType::Hostname => hostname(text),
            ValueType::Events => events::checked(text),
            ValueType::Text
            | ValueType::Addresses
            | ValueType::SavePoints
            | ValueType::OutputLimits
            | ValueType::Shutdown(_)
            | ValueType::List => Ok((*text).into()),
        }
    }
}

fn one_of(text: &str, words: &[&str]) -> Option<String> {
    words.iter().find(|word| word.eq_ignore_ascii_case(text)).map(|word| (*word).into())
}

/// Normalizes shutdown options to each word once, in the order of `words`. The first of those, `default`, is dropped if
/// there are others.
fn shutdown(args: &[&str], words: &'static [&'static str]) -> Result<String, ConfigError> {
    let given: Vec<&str> = args.iter().flat_map(|arg| arg.split(' ')).collect();
    if given.is_empty() || given.iter().any(|word| one_of(word, words).is_none()) {
        return Err(ConfigError::NotOneOf(words));
    }
    let has = |word: &&&str| given.iter().any(|other| other.eq_ignore_ascii_case(word));
    let chosen: Vec<&str> = words.iter().skip(1).filter(has).copied().collect();
    match chosen.as_slice() {
        [] => Ok("default".into()),
        ["save", "nosave", ..] => Err(ConfigError::SaveAndNosave),
        _ => Ok(chosen.join(" ")),
    }
}

/// Parses an integer as Redis does: `None` for a `+` sign, leading zeros, spaces or overflow.
pub fn strict_integer(text: &[u8]) -> Option<i64> {
    let digits = text.strip_prefix(b"-").unwrap_or(text);
    let is_canonical = match digits {
        [b'0'] => digits.len() == text.len(),
        [b'1'..=b'9', rest @ ..] => rest.iter().all(u8::is_ascii_digit),
        _ => false,
    };
    if !is_canonical {
        return None;
    }
    std::str::from_utf8(text).ok()?.parse().ok()
}

fn integer(text: &str, min: i64, max: i64) -> Result<String, ConfigError> {
    let number = strict_integer(text.as_bytes()).ok_or(ConfigError::NotInteger)?;
    if number < min || max < number {
        return Err(ConfigError::OutOfRange { min, max });
    }
    Ok(number.to_string())
}

fn memory_at_least(text: &str, minimum: u64) -> Result<String, ConfigError> {
    let bytes = parse_memory(text).ok_or(ConfigError::NotMemory)?;
    match i64::try_from(bytes) {
        Ok(_) if minimum <= bytes => Ok(bytes.to_string()),
        Ok(_) | Err(_) => Err(ConfigError::OutOfRange { min: minimum as i64, max: i64::MAX }),
    }
}

fn memory_or_percent(text: &str) -> Result<String, ConfigError> {
    let percent = text.strip_suffix('%').and_then(|digits| strict_integer(digits.as_bytes()));
    match percent {
        Some(0..=100) => Ok(text.into()),
        Some(_) => Err(ConfigError::NotMemoryOrPercent),
        None => parse_memory(text).map(|n| n.to_string()).ok_or(ConfigError::NotMemoryOrPercent),
    }
}

fn hostname(text: &str) -> Result<String, ConfigError> {
    if 256 <= text.len() {
        return Err(ConfigError::HostnameTooLong);
    }
    let is_allowed = |c: u8| c.is_ascii_alphanumeric() || c == b'-' || c == b'.';
    if text.bytes().all(is_allowed) { Ok(text.into()) } else { Err(ConfigError::NotHostname) }
}

fn addresses(args: &[&str]) -> Result<String, ConfigError> {
    let words: Vec<&str> = args.iter().flat_map(|arg| arg.split_whitespace()).collect();
    let is_valid = |word: &&str| {
        let bare = word.trim_start_matches('-');
        bare == "*" || bare == "::*" || bare.parse::<IpAddr>().is_ok()
    };
    if words.iter().all(is_valid) { Ok(words.join(" ")) } else { Err(ConfigError::CannotBind) }
}

fn save_points(args: &[&str]) -> Result<String, ConfigError> {
    let words: Vec<&str> = args.iter().flat_map(|arg| arg.split_whitespace()).collect();
    let fits = |(i, word): (usize, &&str)| {
        let minimum = if i % 2 == 0 { 1 } else { 0 };
        word.parse::<i64>().is_ok_and(|n| minimum <= n)
    };
    if words.len().is_multiple_of(2) && words.iter().enumerate().all(fits) {
        Ok(words.join(" "))
    } else {
        Err(ConfigError::InvalidSavePoints)
    }
}
