//! The library versions that can be simulated.
//!
//! Each file has one library's options, policy and error messages. An option's default is applied
//! to the policy, which therefore does not repeat it. Stored runs depend on all of these values.

pub(crate) mod built_in;
mod go_redis;
mod ioredis;
mod jedis;
mod lettuce;
pub mod measured;
mod node_redis;
mod redis_py;
pub(super) mod version;

use super::error::ClientError;
use super::option::OptionValue::{self, Off, On};
use super::option::{ClientOption, is_same_name};
use super::policy::Policy;
use slotlab_common::primitives::Millis;
use std::fmt;
use version::Version;

/// A client library.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Library {
    /// Slotlab's own client: it reloads the slot map after each failure and never resends.
    Slotlab,
    /// Lettuce, for Java. Spring Boot uses it by default.
    Lettuce,
    /// Jedis, for Java.
    Jedis,
    /// redis-py's synchronous client, for Python.
    RedisPy,
    /// ioredis, for Node.js.
    Ioredis,
    /// node-redis, for Node.js.
    NodeRedis,
    /// go-redis, for Go.
    GoRedis,
    /// A client without cluster support: it talks to one node, and `MOVED` reaches the caller.
    Standalone,
}

/// One version of a library.
#[non_exhaustive]
pub struct Preset {
    name: &'static str,
    title: &'static str,
    /// The library.
    pub library: Library,
    /// The release that was measured against real servers; `None` if it is no real library.
    pub measured_version: Option<&'static str>,
    /// The options that can be changed, most important first.
    pub options: &'static [ClientOption],
    pub(super) policy: &'static Policy,
}

impl Preset {
    /// Slotlab's own client.
    pub const DEFAULT: &'static Preset = &built_in::DEFAULT;
    /// Every preset. The versions of a library are in ascending order.
    pub const ALL: &'static [Preset] = &[
        built_in::DEFAULT,
        lettuce::V6,
        lettuce::V7,
        jedis::V7,
        redis_py::V5,
        redis_py::V8,
        ioredis::V5,
        ioredis::V6,
        node_redis::V4,
        node_redis::V5,
        node_redis::V6,
        go_redis::V9_21,
        go_redis::V9_22,
        built_in::STANDALONE,
    ];

    /// The name on the command line and in stored runs: `lettuce:6.8`, `default`, `standalone`.
    pub fn name(&self) -> &'static str {
        self.name
    }
    /// The name for display, such as `Lettuce 6.8`. It is not translated.
    pub fn title(&self) -> &'static str {
        self.title
    }

    /// The option with this name or alias, ignoring case, `-` and `_`.
    ///
    /// # Errors
    /// If there is none.
    pub fn option(&self, name: &str) -> Result<&'static ClientOption, ClientError> {
        let matches = |option: &&ClientOption| {
            option.aliases.iter().chain([&option.name]).any(|it| is_same_name(it, name))
        };
        self.options.iter().find(matches).ok_or_else(|| ClientError::UnknownOption {
            client: self.name,
            name: name.trim().to_owned(),
            known: self.options.iter().map(|option| option.name).collect(),
        })
    }

    /// The name without its version.
    pub(super) fn library_name(&self) -> &'static str {
        self.name.split(':').next().unwrap_or_default()
    }

    /// The preset for `LIBRARY[:VERSION]`, and that version unless it names just this preset.
    pub(super) fn find(name: &str) -> Result<(&'static Preset, Option<Version>), ClientError> {
        let (library, version) =
            name.split_once([':', '@']).or_else(|| name.split_once(' ')).unwrap_or((name, ""));
        let presets: Vec<_> =
            Preset::ALL.iter().filter(|it| is_same_name(it.library_name(), library)).collect();
        let Some(&newest) = presets.last() else {
            let known = Preset::ALL.iter().map(Preset::name).collect();
            return Err(ClientError::UnknownLibrary { name: library.to_owned(), known });
        };
        if library == name {
            return Ok((newest, None));
        }
        let unknown = || {
            let known = presets.iter().map(|it| it.name).collect();
            ClientError::UnknownVersion { name: name.to_owned(), known }
        };
        let version = Version::parse(version).ok_or_else(unknown)?;
        let nearest = version.nearest(&presets).ok_or_else(unknown)?;
        let is_exact = presets.iter().filter(|it| version.matches(it)).count() == 1;
        Ok((nearest, (!is_exact).then_some(version)))
    }
}

impl PartialEq for Preset {
    fn eq(&self, other: &Preset) -> bool {
        self.name == other.name
    }
}

impl Eq for Preset {}

impl fmt::Debug for Preset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

const SWITCH: &[OptionValue] = &[Off, On];
const TIMEOUTS: &[OptionValue] =
    &[Off, millis(500), seconds(1), seconds(2), seconds(5), seconds(10)];
const PERIODS: &[OptionValue] =
    &[Off, seconds(1), seconds(5), seconds(10), seconds(30), seconds(60)];

const fn millis(ms: u64) -> OptionValue {
    OptionValue::Duration(Millis(ms))
}

const fn seconds(seconds: u64) -> OptionValue {
    millis(seconds * 1000)
}
