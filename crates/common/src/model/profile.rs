//! The Redis and Valkey versions that can be simulated.
//!
//! Pass a [`Profile`] to [`Config::with_profile`](crate::model::Config::with_profile) for one
//! server, or to [`Spec::with_profile`](crate::model::Spec::with_profile) for all. It selects the
//! server's behaviour, directives and messages.
//!
//! A difference in behaviour between versions is a named rule (`rules`). Every rule is off in Redis 7.0, whose runs
//! must not change. The version itself only selects data (the tables of commands and directives, help texts, the
//! catalog) and decides what the Compose reader accepts. The catalog rewords a program's own messages, never data.

mod catalog;
mod rdb;
mod rules;

pub use catalog::Section;
pub use rdb::RdbFormat;
pub use rules::{AtomicMigration, Rules};

use std::fmt;
use std::str::FromStr;

/// A release of Redis or Valkey whose behaviour is simulated.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
#[non_exhaustive]
pub enum Profile {
    /// Redis 7.0.15, the default.
    #[default]
    Redis70,
    /// Redis 7.4.7.
    Redis74,
    /// Redis 8.8.0.
    Redis88,
    /// Valkey 9.1.0.
    Valkey91,
}

impl Profile {
    /// All profiles: Redis from oldest to newest, then Valkey.
    pub const ALL: &[Profile] =
        &[Profile::Redis70, Profile::Redis74, Profile::Redis88, Profile::Valkey91];

    /// The profile of an image without a version, such as `redis:latest`.
    const LATEST: Profile = Profile::Redis88;

    /// Its name in options and files: `redis:8.8`.
    pub const fn name(self) -> &'static str {
        match self {
            Profile::Redis70 => "redis:7.0",
            Profile::Redis74 => "redis:7.4",
            Profile::Redis88 => "redis:8.8",
            Profile::Valkey91 => "valkey:9.1",
        }
    }

    /// The Docker image of exactly this release.
    pub const fn image(self) -> &'static str {
        match self {
            Profile::Redis70 => "redis:7.0.15",
            Profile::Redis74 => "redis:7.4.7",
            Profile::Redis88 => "redis:8.8.0",
            Profile::Valkey91 => "valkey/valkey:9.1.0",
        }
    }

    /// The product name: `Redis` or `Valkey`.
    pub const fn product(self) -> &'static str {
        if matches!(self, Profile::Valkey91) { "Valkey" } else { "Redis" }
    }

    /// The full version number, such as `8.8.0`.
    pub fn version(self) -> &'static str {
        self.image().rsplit(':').next().unwrap_or_default()
    }

    /// The nearest profile for a Docker image; None if its name is neither Redis nor Valkey.
    ///
    /// A tag without a minor version means the newest release of its major version.
    pub fn of_image(image: &str) -> Option<Profile> {
        let (name, version) = name_and_version(image);
        if name.starts_with("valkey") {
            return Some(Profile::Valkey91);
        }
        let mut numbers = version.split('.').map(str::parse::<u32>);
        name.starts_with("redis").then(|| match (numbers.next(), numbers.next()) {
            (Some(Ok(..7)), _) | (Some(Ok(7)), Some(Ok(0))) => Profile::Redis70,
            (Some(Ok(7)), _) => Profile::Redis74,
            _ => Profile::LATEST,
        })
    }

    /// Whether the image is of this product and names this minor version, as `redis:7.4-alpine` does for Redis 7.4.7.
    pub fn is_named_by(self, image: &str) -> bool {
        let minor = |version| str::split(version, '.').take(2);
        Profile::of_image(image) == Some(self)
            && minor(name_and_version(image).1).eq(minor(self.version()))
    }
}

/// `("redis", "7.4")` of `docker.io/redis:7.4-alpine@sha256:…`.
fn name_and_version(image: &str) -> (&str, &str) {
    let image = image.split('@').next().unwrap_or(image);
    let last = image.rsplit('/').next().unwrap_or(image);
    let (name, tag) = last.split_once(':').unwrap_or((last, ""));
    (name, tag.split('-').next().unwrap_or(tag))
}

/// The product and version, such as `Redis 8.8.0`.
impl fmt::Display for Profile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.product(), self.version())
    }
}

/// The error from parsing a string that names no [`Profile`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UnknownProfile(String);

impl fmt::Display for UnknownProfile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = Profile::ALL.iter().map(|profile| profile.name()).collect();
        write!(f, "{:?} is not a simulated server; choose one of {}", self.0, names.join(", "))
    }
}

impl std::error::Error for UnknownProfile {}

/// Reads a profile's name, or a part or all of its version: `valkey`, `redis:8`, `redis:7.0.15`, `redis:latest`.
impl FromStr for Profile {
    type Err = UnknownProfile;

    fn from_str(text: &str) -> Result<Profile, UnknownProfile> {
        let lower = text.trim().to_ascii_lowercase();
        let (name, version) = name_and_version(&lower);
        let fits = |profile: &Profile| {
            let is_prefix = format!("{}.", profile.version()).starts_with(&format!("{version}."));
            name.eq_ignore_ascii_case(profile.product())
                && (is_prefix || ["", "latest"].contains(&version))
        };
        Profile::of_image(&lower).filter(fits).ok_or_else(|| UnknownProfile(text.to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::Profile::{self, Redis70, Redis74, Redis88, Valkey91};

    #[test]
    fn an_image_gets_the_nearest_profile() {
        for (image, profile, is_named) in [
            ("redis", Redis88, false),
            ("redis:alpine", Redis88, false),
            ("redis:6.2", Redis70, false),
            ("redis:7.0.4-alpine", Redis70, true),
            ("redis:7.2", Redis74, false),
            ("redis:7", Redis74, false),
            ("localhost:5000/bitnami/redis-cluster:7.4@sha256:00", Redis74, true),
            ("redis:8.0.2", Redis88, false),
            ("valkey/valkey:8", Valkey91, false),
            ("valkey/valkey:9.1.0", Valkey91, true),
        ] {
            assert_eq!(Profile::of_image(image), Some(profile), "{image}");
            assert_eq!(profile.is_named_by(image), is_named, "{image}");
        }
        assert_eq!(Profile::of_image("alpine:3"), None);
    }

    #[test]
    fn a_name_is_read_only_if_it_is_simulated() {
        for &profile in Profile::ALL {
            assert_eq!(profile.name().parse(), Ok(profile));
            assert_eq!(profile.image().parse(), Ok(profile));
        }
        assert_eq!(" Valkey ".parse(), Ok(Valkey91));
        for other in ["", "redis:7.2", "valkey:8", "redisson", "redis:8.80"] {
            assert!(other.parse::<Profile>().is_err(), "{other}");
        }
    }
}
