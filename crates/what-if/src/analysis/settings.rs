//! Parses and applies the settings that the user can override or compare in an analysis: directives, latency and client
//! load.

pub(super) mod client;
mod directives;
mod left_out;

pub use crate::redact::conf_text::parse_directives;
pub(super) use directives::is_per_node;
pub use directives::{ConfigureResult, configure};

use super::{Cluster, Error};
use crate::redact::conf_text::{MASK, is_password_directive, name_and_value};
use client::is_client_setting;

use slotlab_common::model::profile::UnknownProfile;
use slotlab_common::model::spec::Latency;
use slotlab_common::primitives::{Millis, duration};
use std::ops::{Range, RangeInclusive};

/// The setting for how long a node may be silent before it is suspected, in milliseconds.
pub const NODE_TIMEOUT: &str = "cluster-node-timeout";
/// The name of the setting for one-way network latency, in milliseconds.
pub const LATENCY: &str = "latency";
/// The setting for the writes per second of each simulated client, from 1 to 1000.
pub const WRITE_RATE: &str = "write-rate";
/// The setting for how many replicas a client waits for with `WAIT` after each write, from 0 to 9.
pub const WAIT: &str = "wait";
/// The version of all servers.
pub const SERVER: &str = "server";
/// Replicas per master. It changes the layout, so it can be compared but not assumed.
pub const REPLICAS: &str = "replicas";

/// The allowed node timeouts in milliseconds. They are limited because a run simulates several of them.
const NODE_TIMEOUTS: RangeInclusive<u64> = 1..=600_000;
/// The latency is limited because a client waits only a second for a reply.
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
    /// | `client` | The library that clients use, such as `lettuce:6.8` |
    /// | `client-option` | An option of that library, as `NAME=VALUE` |
    /// | `client.NAME` | The value of its option `NAME` |
    /// | A `redis.conf` directive | Its arguments, applied to all servers |
    ///
    /// # Errors
    /// If there is no such setting, or the value is invalid.
    pub fn assume(&mut self, name: &str, value: &str) -> Result<(), Error> {
        let (name, value) = (name.trim().to_ascii_lowercase(), value.trim());
        match name.as_str() {
            LATENCY => {
                let base_us = parse_micros(&name, value, 0..=MAX_LATENCY_MS)?;
                let default_latency = Latency::default();
                self.spec.latency = Latency {
                    base_us: base_us.max(default_latency.base_us),
                    jitter_us: default_latency.jitter_us.max(base_us / 5),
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
            WAIT => self.wait_replicas = parse_number(&name, value, 0..=9)? as u32,
            NODE_TIMEOUT => {
                let millis =
                    parse_micros(&name, value.trim_matches(['"', '\'']), NODE_TIMEOUTS)? / 1000;
                self.set_directive(&name, &millis.to_string())?;
            }
            _ if is_client_setting(&name) => self.assume_client(&name, value)?,
            _ => self.set_directive(&name, value)?,
        }
        Ok(())
    }

    /// Overrides several settings, such as the directives of a whole `redis.conf`.
    ///
    /// Unlike with [`Cluster::assume`], `save` lines add up. Directives that differ by node (`port`,
    /// `dir`, ...) or are not simulated are left out, and reports name them.
    ///
    /// # Errors
    /// If a setting is unknown or invalid, or names a file to read (`include`, `aclfile`).
    pub fn assume_all(&mut self, settings: &[(String, String)]) -> Result<(), Error> {
        self.assume_indexed(settings).map_err(|(_, error)| error)
    }

    /// [`Cluster::assume_all`], whose error comes with the index of its setting.
    pub fn assume_indexed(&mut self, settings: &[(String, String)]) -> Result<(), (usize, Error)> {
        let (mut indices, mut lines) = (Vec::new(), Vec::new());
        for (index, (name, value)) in settings.iter().enumerate() {
            let name = name.trim().to_ascii_lowercase();
            if [LATENCY, SERVER, WRITE_RATE, WAIT, NODE_TIMEOUT].contains(&name.as_str())
                || is_client_setting(&name)
            {
                self.assume(&name, value).map_err(|error| (index, error))?;
            } else {
                indices.push(index);
                lines.push((name, value.clone()));
            }
        }
        let ConfigureResult { ignored, changed } =
            configure(&mut self.spec, &lines).map_err(|(nth, error)| (indices[nth], error))?;
        changed.into_iter().for_each(|(key, line)| self.list_assumed(&key, line));
        self.ignored.retain(|name| !ignored.contains(name));
        self.ignored.extend(ignored);
        self.check_left_out(settings)
    }

    /// Whether the version of each server has this directive.
    pub(super) fn has_directive(&self, name: &str) -> bool {
        self.configs().all(|config| config.profile().directive(name).is_some())
    }

    fn set_directive(&mut self, name: &str, value: &str) -> Result<(), Error> {
        let (key, mut spec) = (directives::key(name, value), self.spec.clone());
        let mut is_changed = false;
        for (config, before) in
            directives::configs(&mut spec).zip(directives::configs(&mut self.spec))
        {
            directives::apply(config, name, value, false)?;
            is_changed |= directives::differs(config, before, &key);
        }
        if is_changed {
            self.spec = spec;
            self.list_assumed(&key, directives::masked_line(name, value));
        }
        directives::override_pasted(&mut self.spec, &key, value);
        Ok(())
    }

    fn list_assumed(&mut self, key: &str, line: String) {
        self.runtime_settings.persist(key);
        self.assumed.retain(|earlier| {
            let (name, value) = name_and_value(earlier);
            directives::key(name, value) != key
        });
        self.assumed.push(line);
    }

    /// A setting's present value, as [`Cluster::assume`] reads it; None if the nodes differ.
    /// A password is masked.
    pub fn setting(&self, name: &str) -> Option<String> {
        let values: Vec<String> = match name {
            LATENCY if self.spec.latency == Latency::default() => vec!["0".into()],
            LATENCY => vec![millis(self.spec.latency.base_us)],
            SERVER => self.configs().map(|config| config.profile().name().into()).collect(),
            WRITE_RATE => vec![self.write_rate.to_string()],
            WAIT => vec![self.wait_replicas.to_string()],
            REPLICAS => {
                self.masters().map(|master| self.replicas(master.ix).count().to_string()).collect()
            }
            _ if is_client_setting(name) => return self.client_setting(name),
            _ => self.configs().filter_map(|config| config.get(name)).collect(),
        };
        let value = values.first().filter(|first| values.iter().all(|value| value == *first))?;
        Some(if is_password_directive(name) && !value.is_empty() {
            MASK.into()
        } else {
            value.clone()
        })
    }

    /// Refuses a node timeout that would take too long to simulate.
    pub(super) fn check_timeout(&self) -> Result<(), Error> {
        parse_number(NODE_TIMEOUT, &self.node_timeout().0.to_string(), NODE_TIMEOUTS).map(|_| ())
    }
}

/// Microseconds as milliseconds, with as many decimals as it takes.
pub fn millis(micros: u64) -> String {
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

/// Parses a whole number within `range`. The error names the setting `name` and the range.
pub fn parse_number(name: &str, value: &str, range: RangeInclusive<u64>) -> Result<u64, Error> {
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
    let is_in_range = |micros: &u64| (range.start() * 1000..=range.end() * 1000).contains(micros);
    duration::parse_micros(value, Some(Millis(1)))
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

#[cfg(test)]
mod tests {
    use super::{Cluster, Error, parse_directives, parse_micros, parse_seeds};
    use slotlab_common::model::Config;
    use slotlab_common::primitives::{Millis, Seed, Time};
    use slotlab_engine::sim::World;

    fn assume(text: &str) -> Result<Cluster, Error> {
        let config = Config { cluster_enabled: true, ..Config::default() };
        let mut world = World::ready(Time::from_unix_s(1_700_000_000), 3, 0, &config, Seed(1));
        world.run_until(world.now() + Millis::from_s(10), &mut ());
        let mut cluster = Cluster::capture(&world, &[])?;
        let settings =
            parse_directives(text).into_iter().map(|(name, value)| (name.into(), value.into()));
        cluster.assume_all(&settings.collect::<Vec<_>>()).map(|()| cluster)
    }

    #[test]
    fn only_the_changes_of_a_pasted_file_are_listed_and_passwords_are_masked() {
        let text = "\u{feff}# Don't edit; ask\r\nport 1\nslave-announce-ip a\nhz 5; hz 10\ntls-cluster yes\n\
            save 3600 1 300 100 60 10000\nsave 5 5\nmasterauth a;b\nuser app on \">c; d\";wait 1";
        let cluster = assume(text).expect("it is valid");
        let listed = ["save 3600 1 300 100 60 10000 5 5", "masterauth ***", "user app on >***"];
        assert_eq!(cluster.assumed, listed);
        assert_eq!(cluster.ignored, ["port", "slave-announce-ip", "tls-cluster"]);
        assert_eq!((cluster.wait_replicas, cluster.setting("masterauth")), (1, Some("***".into())));
        for config in cluster.configs() {
            assert!(config.users()[1].accepts(b"c; d") && config.port != 1);
            assert_eq!(config.masterauth.as_deref(), Some("a;b"));
        }
    }

    #[test]
    fn every_version_refuses_a_misspelled_directive_and_a_file_to_read() {
        for server in ["redis:7.0", "redis:7.4", "redis:8.8", "valkey:9.1"] {
            let error = |line| assume(&format!("server {server}; loadmodule a.so; {line}")).err();
            assert_eq!(error("apendonly yes"), Some(Error::UnknownSetting("apendonly".into())));
            assert_eq!(error("aclfile a"), Some(Error::NeedsFile("aclfile".into())));
            assert_eq!(error("include a"), Some(Error::NeedsFile("include".into())));
            assert_eq!(error("lua-replicate-commands yes"), None);
        }
    }

    #[test]
    fn durations_are_milliseconds_unless_they_have_a_unit() {
        let read = |text| parse_micros("latency", text, 0..=10_000).ok();
        assert_eq!(
            ["250", " 0.5 ms", "2s", "1.5 s"].map(read),
            [250_000, 500, 2_000_000, 1_500_000].map(Some)
        );
        assert_eq!(["", "s", "-1", "11 s", "1.2.3", "99999999999999999999"].map(read), [None; 6]);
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
