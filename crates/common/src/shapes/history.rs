//! Identifiers for the branches of a timeline.

use serde::{Deserialize, Serialize};

/// The index of a branch in a timeline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct BranchId(pub usize);

/// What stands before a run in an address.
#[doc(hidden)]
pub const MARK: &str = "#run=";
/// The most bytes of JSON that are read.
#[doc(hidden)]
pub const MAX_JSON: usize = 32 << 20;
/// The most files that travel.
#[doc(hidden)]
pub const MAX_FILES: usize = 200;

#[doc(hidden)]
pub use self::{BranchId as LaneId, MAX_FILES as MOST_FILES, MAX_JSON as MOST_JSON};
