//! What the user can assume or vary: directives, latency and the clients' load.

use super::{Cluster, Error};

use crate::shapes::profile::UnknownProfile;
use crate::shapes::spec::{Latency, Program};
use crate::words::{Millis, quote};
use std::ops::{Range, RangeInclusive};

pub(crate) const NODE_TIMEOUT: &str = "cluster-node-timeout";
/// One way, in milliseconds.
pub(crate) const LATENCY: &str = "latency";
pub(crate) const WRITE_RATE: &str = "write-rate";
pub(crate) const WAIT: &str = "wait";
/// The version of all servers.
pub(crate) const SERVER: &str = "server";
/// Replicas per master. It changes the layout, so it can be compared but not assumed.
pub(crate) const REPLICAS: &str = "replicas";

/// A run simulates several node timeouts.
const NODE_TIMEOUTS: RangeInclusive<u64> = 1..=600_000;
/// A client waits a second for a reply.
const MAX_LATENCY_MS: u64 = 400;
const MAX_SEEDS: u64 = 1_000_000;

impl Cluster {
    /// Overrides one setting for the analysis.
    ///
    /// | `name` | `value` |
    /// |---|---|
    /// | `latency` | One-way network latency in milliseconds, 0 to 400 |
    /// | `write-rate` | Writes per second of each client, 1 to 1000; the default is 10 |
    /// | `wait` | Replicas that a client waits for with `WAIT` after each write, 0 (the default) to 9 |
    /// | `server` | The version of all servers, such as `valkey:9.1` |
    /// | A `redis.conf` directive | Its arguments, applied to all servers |
    ///
    /// # Errors
    /// If there is no such setting, or the value is invalid.
    pub fn assume(&mut self, name: &str, value: &str) -> Result<(), Error> {
        let (name, value) = (name.trim().to_ascii_lowercase(), value.trim());
        match name.as_str() {
            LATENCY => {
                let base_us = parse_micros(&name, value, 0..=MAX_LATENCY_MS)?;
                let usual = Latency::default();
                self.spec.latency = Latency {
                    base_us: base_us.max(usual.base_us),
                    jitter_us: usual.jitter_us.max(base_us / 5),
                };
            }
            SERVER => {
                let invalid = |error: UnknownProfile| Error::InvalidDirective {
                    name: name.clone(),
                    value: value.into(),
                    reason: error.to_string(),
                };
                self.spec = self.spec.clone().with_profile(value.parse().map_err(invalid)?);
            }
            WRITE_RATE => self.write_rate = parse_number(&name, value, 1..=1000)?,
            WAIT => self.wait = parse_number(&name, value, 0..=9)? as u32,
            NODE_TIMEOUT => {
                let millis = parse_micros(&name, value, NODE_TIMEOUTS)? / 1000;
                self.set_directive(&name, &millis.to_string())?;
            }
            _ => self.set_directive(&name, value)?,
        }
        Ok(())
    }

    /// Whether the version of each server has this directive.
    pub(super) fn has_directive(&self, name: &str) -> bool {
        self.configs().all(|config| config.profile().directive(name).is_some())
    }

    fn set_directive(&mut self, name: &str, value: &str) -> Result<(), Error> {
        if !self.has_directive(name) {
            return Err(Error::UnknownSetting(name.into()));
        }
        let invalid = |reason: String| Error::InvalidDirective {
            name: name.into(),
            value: value.into(),
            reason,
        };
        let words = quote::split(value.as_bytes())
            .ok_or_else(|| invalid("Unbalanced quotes in configuration line".into()))?;
        let words: Vec<_> = words.iter().map(|word| String::from_utf8_lossy(word)).collect();
        let args: Vec<&str> =
            if words.is_empty() { vec![""] } else { words.iter().map(AsRef::as_ref).collect() };
        for container in &mut self.spec.containers {
            if let Program::Server(server) = &mut container.program {
                // In a file, the lines of `save` add up.
                if name == "save" {
                    server.config.save.clear();
                }
                server
                    .config
                    .apply(name, &args)
                    .map_err(|complaint| invalid(complaint.to_string()))?;
            }
        }
        self.assumed.retain(|line| line.split(' ').next() != Some(name));
        self.assumed.push(format!("{name} {}", if value.is_empty() { "\"\"" } else { value }));
        Ok(())
    }

    /// A setting's present value, as [`Cluster::assume`] reads it; None if the nodes differ.
    pub(crate) fn setting(&self, name: &str) -> Option<String> {
        let values: Vec<String> = match name {
            LATENCY if self.spec.latency == Latency::default() => vec!["0".into()],
            LATENCY => vec![millis(self.spec.latency.base_us)],
            SERVER => self.configs().map(|config| config.profile().name().into()).collect(),
            WRITE_RATE => vec![self.write_rate.to_string()],
            WAIT => vec![self.wait.to_string()],
            REPLICAS => {
                self.masters().map(|master| self.replicas(master.ix).count().to_string()).collect()
            }
            _ => self.configs().filter_map(|config| config.get(name)).collect(),
        };
        values.first().filter(|first| values.iter().all(|value| value == *first)).cloned()
    }

    /// Refuses a node timeout that would take too long to simulate.
    pub(super) fn check_timeout(&self) -> Result<(), Error> {
        parse_number(NODE_TIMEOUT, &self.node_timeout().0.to_string(), NODE_TIMEOUTS).map(|_| ())
    }

    pub(super) fn write_interval(&self) -> Millis {
        Millis(1000 / self.write_rate)
    }
}

/// Microseconds as milliseconds, with as many decimals as it takes.
pub(super) fn millis(micros: u64) -> String {
    format!("{}.{:03}", micros / 1000, micros % 1000)
        .trim_end_matches('0')
        .trim_end_matches('.')
        .to_owned()
}

fn out_of_range(name: &str, value: &str, range: &RangeInclusive<u64>) -> Error {
    Error::OutOfRange {
        name: name.into(),
        value: value.into(),
        min: *range.start(),
        max: *range.end(),
    }
}

pub(crate) fn parse_number(
    name: &str,
    value: &str,
    range: RangeInclusive<u64>,
) -> Result<u64, Error> {
    value
        .trim()
        .parse()
        .ok()
        .filter(|number| range.contains(number))
        .ok_or_else(|| out_of_range(name, value, &range))
}

/// `250`, `0.5 ms` or `2 s` in microseconds. The range is in milliseconds.
pub(super) fn parse_micros(
    name: &str,
    value: &str,
    range: RangeInclusive<u64>,
) -> Result<u64, Error> {
    let text = value.trim();
    let seconds = text.strip_suffix('s').map(|number| (number, 6));
    let (number, digits) =
        text.strip_suffix("ms").map(|number| (number, 3)).or(seconds).unwrap_or((text, 3));
    let (whole, fraction) = number.trim().split_once('.').unwrap_or((number.trim(), ""));
    let is_number =
        !whole.is_empty() && whole.chars().chain(fraction.chars()).all(|c| c.is_ascii_digit());
    let micros = format!("{whole}{fraction:0<digits$.digits$}").parse::<u64>().ok();
    let is_in_range = |micros: &u64| (range.start() * 1000..=range.end() * 1000).contains(micros);
    micros
        .filter(|_| is_number)
        .filter(is_in_range)
        .ok_or_else(|| out_of_range(name, value, &range))
}

/// Parses a count of seeds (`20` means `0..20`) or a range (`20..40` or `20..=39`).
///
/// # Errors
/// If the text has another form, a number exceeds `u32::MAX`, or the range is empty or has more
/// than a million seeds.
pub fn parse_seeds(text: &str) -> Result<Range<u64>, Error> {
    let number = |text: &str| text.trim().parse::<u32>().ok().map(u64::from);
    let (first, end) = text.split_once("..").unwrap_or(("0", text));
    let end =
        end.strip_prefix('=').map_or_else(|| number(end), |last| number(last).map(|last| last + 1));
    let range =
        number(first).zip(end).filter(|(first, end)| first < end && end - first <= MAX_SEEDS);
    range.map(|(first, end)| first..end).ok_or_else(|| Error::InvalidSeeds(text.into()))
}

/// Splits `redis.conf` text into names and values for [`Cluster::assume`], without validating them.
///
/// A semicolon also ends a line. Blank lines and comment lines are skipped.
pub fn parse_directives(text: &str) -> Vec<(&str, &str)> {
    let lines = text
        .split(['\n', '\r', ';'])
        .map(|line| line.trim_matches(|c: char| c.is_whitespace() || c == '\u{feff}'));
    let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(|line| line.split_once(char::is_whitespace).unwrap_or((line, ""))).collect()
}

#[cfg(test)]
mod tests {
    use super::{parse_micros, parse_seeds};

    #[test]
    fn durations_are_milliseconds_unless_they_have_a_unit() {
        let read = |text| parse_micros("latency", text, 0..=10_000).ok();
        assert_eq!(
            ["250", " 0.5 ms", "2s", "1.5 s"].map(read),
            [250_000, 500, 2_000_000, 1_500_000].map(Some)
        );
        assert_eq!(
            ["", "s", "-1", "+1", "1e3", "11 s", "1.2.3", "99999999999999999999"].map(read),
            [None; 8]
        );
    }

    #[test]
    fn a_range_of_seeds_excludes_its_end() {
        assert_eq!(["3", "10..20", "10..=19"].map(parse_seeds), [Ok(0..3), Ok(10..20), Ok(10..20)]);
        assert!(
            ["0", "5..5", "9..3", "a..b", "..", "0..9999999"]
                .into_iter()
                .all(|text| parse_seeds(text).is_err())
        );
    }
}
