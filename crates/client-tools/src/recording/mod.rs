//! A moment as it can be told to others: spec, seed, and actions.
//!
//! A shared link, a bug report and a student's submission are all the same thing. How it becomes text is
//! `link`'s business, and what one from elsewhere must keep to `check`'s. Absent: playing it (`timeline`).

pub mod check;
pub mod link;
mod revisions;
pub mod setting;

pub use setting::Setting;

use crate::shapes::Spec;
use crate::shapes::action::Action;
use crate::words::Seed;
use serde::{Deserialize, Serialize};

/// Everything a moment depends on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Recording {
    /// What was built.
    pub spec: Spec,
    /// The randomness of the run.
    pub seed: Seed,
    /// What was done, and when: microseconds since the start.
    pub actions: Vec<(u64, Action)>,
    /// The moment itself: microseconds since the start.
    pub at: u64,
    /// What the moment looked like to whoever recorded it: another Slotlab may come to another one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fingerprint: Option<u64>,
    /// What the page's clock counts from: microseconds since the start.
    #[serde(default, skip_serializing_if = "is_start")]
    pub zero: u64,
    /// What lay around it, if somebody told that, too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub setting: Option<Box<Setting>>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde hands it over so")]
fn is_start(zero: &u64) -> bool {
    *zero == 0
}

impl Recording {
    /// Of a run in which nothing was done yet.
    pub fn new(spec: Spec, seed: Seed) -> Recording {
        let (actions, at) = (Vec::new(), 0);
        Recording { spec, seed, actions, at, fingerprint: None, zero: 0, setting: None }
    }
}
