//! Identifiers for the branches of a timeline, and the limits and URL marker of recorded runs.

use serde::{Deserialize, Serialize};

/// The index of a branch in a timeline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct BranchId(pub usize);

/// The text that precedes a recorded run in a URL.
pub const URL_PREFIX: &str = "#run=";
/// The maximum size of a recording, in bytes of JSON.
pub const MAX_JSON_BYTES: usize = 32 << 20;
/// The maximum number of project files in a recording.
pub const MAX_FILES: usize = 200;
