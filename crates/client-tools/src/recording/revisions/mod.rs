//! The specs of the built-in labs, frozen, so that a link can name one instead of carrying it.
//!
//! Invariant: a revision is never edited or removed, because links to it exist. A change to a lab, or to what the
//! compose reader makes of it, adds a revision. `crates/app/tests/page/labs/short_links.rs` checks both.

mod switched;

pub(super) use switched::SwitchedLab;

use slotlab_common::model::Spec;
use slotlab_common::model::recording_error::RecordingError;
use slotlab_common::primitives::from_json;

macro_rules! revision {
    ($name:literal, $number:literal) => {
        ($name, $number, include_str!(concat!($name, ".", $number, ".json")))
    };
}

/// Name, revision, and the spec as JSON.
static REVISIONS: &[(&str, u32, &str)] = &[
    revision!("tutorial-6", 1),
    revision!("three-hosts", 1),
    revision!("bus-port-forgotten", 1),
    revision!("by-hand", 1),
    revision!("three-masters", 1),
    revision!("three-zones", 1),
];

/// The most characters of an unknown name that an error repeats.
const MAX_NAME_CHARS: usize = 40;

/// The name and revision of the built-in lab with exactly this spec.
pub(super) fn identify(spec: &Spec) -> Option<(&'static str, u32)> {
    let is_same = |json: &str| from_json::<Spec>(json).is_ok_and(|frozen| frozen == *spec);
    REVISIONS.iter().find(|(_, _, json)| is_same(json)).map(|(name, number, _)| (*name, *number))
}

/// The spec of a revision. One that is not here was added by a newer release.
#[inline(never)] // Keeps the table out of the page's first download.
pub(super) fn spec(name: &str, number: u32) -> Result<Spec, RecordingError> {
    from_json(json(name, number)?).map_err(|why| RecordingError::NotARecording(why.to_string()))
}

fn json(name: &str, number: u32) -> Result<&'static str, RecordingError> {
    match REVISIONS.iter().find(|known| (known.0, known.1) == (name, number)) {
        Some((_, _, json)) => Ok(json),
        None => Err(RecordingError::NewerVersion {
            version: format!("{name:.MAX_NAME_CHARS$}@{number}"),
        }),
    }
}
