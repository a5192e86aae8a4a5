//! The release of a library that the user names, and the preset that models it.

use super::Preset;
use std::cmp::Reverse;
use std::fmt;

/// A preset is not used for a release that is more than this many major versions away.
const MAX_MAJOR_DISTANCE: u32 = 2;

/// The major version, and the minor and patch versions if they are given.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(in crate::client) struct Version(Vec<u32>);

impl Version {
    /// Reads the forms found in dependency files: `6.6`, `v9.7.0`, `^5.4.1`, `6.x`, `6.6.0.RELEASE`.
    pub(in crate::client) fn parse(text: &str) -> Option<Version> {
        let text = text.trim().to_ascii_lowercase();
        let text = text.trim_start_matches(['v', '^', '~']);
        let parts = text.trim_end_matches(".release").trim_end_matches(".x").splitn(3, '.');
        parts.map(|part| part.parse().ok()).collect::<Option<_>>().map(Version)
    }

    /// Whether this is the preset's measured release, or short for it.
    pub(super) fn matches(&self, preset: &Preset) -> bool {
        Version::of(preset).is_some_and(|measured| measured.0.starts_with(&self.0))
    }

    /// Prefers the same major version, and then an earlier release: a later one may have safer defaults.
    pub(super) fn nearest(&self, presets: &[&'static Preset]) -> Option<&'static Preset> {
        let wanted = self.series();
        let ranked = presets.iter().filter_map(|preset| {
            let measured = Version::of(preset)?.series();
            let rank = (
                measured.0 == wanted.0,
                (measured <= wanted).then_some(measured),
                Reverse(measured),
            );
            (measured.0.abs_diff(wanted.0) <= MAX_MAJOR_DISTANCE).then_some((rank, *preset))
        });
        ranked.max_by_key(|(rank, _)| *rank).map(|(_, preset)| preset)
    }

    fn of(preset: &Preset) -> Option<Version> {
        Version::parse(preset.measured_version?)
    }

    /// A missing minor version stands for the newest.
    fn series(&self) -> (u32, u32) {
        (self.0[0], self.0.get(1).copied().unwrap_or(u32::MAX))
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.iter().map(u32::to_string).collect::<Vec<_>>().join("."))
    }
}
