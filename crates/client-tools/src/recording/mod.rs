//! A recording: the spec, seed and actions from which a moment of a simulation can be replayed.
//!
//! Shared links, bug reports and students' submissions are all recordings. `link` converts them to and from text, and
//! `check` validates untrusted ones. Playback is in `timeline`.

pub mod check;
pub mod context;
pub mod link;
mod revisions;

pub use context::RecordingContext;

use serde::{Deserialize, Serialize};
use slotlab_common::model::Spec;
use slotlab_common::model::action::Action;
use slotlab_common::primitives::Seed;

/// Everything needed to reproduce a moment of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Recording {
    /// The containers and networks of the run.
    pub spec: Spec,
    /// The seed of the run's randomness.
    pub seed: Seed,
    /// The actions, each with its time in microseconds since the start.
    pub actions: Vec<(u64, Action)>,
    /// The recorded moment, in microseconds since the start.
    pub at: u64,
    /// A fingerprint of the state at that moment. Another version of Slotlab may reach a different state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fingerprint: Option<u64>,
    /// The origin of the page's clock, in microseconds since the start.
    #[serde(default, skip_serializing_if = "is_start")]
    #[serde(rename = "zero")]
    pub clock_origin: u64,
    /// The project files and page state, if they were shared too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "setting")]
    pub context: Option<Box<RecordingContext>>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde hands it over so")]
fn is_start(zero: &u64) -> bool {
    *zero == 0
}

impl Recording {
    /// A recording without any actions.
    pub fn new(spec: Spec, seed: Seed) -> Recording {
        let (actions, at) = (Vec::new(), 0);
        Recording { spec, seed, actions, at, fingerprint: None, clock_origin: 0, context: None }
    }
}
