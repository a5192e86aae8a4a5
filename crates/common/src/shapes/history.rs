//! What a page needs to know of a history without playing it: how a line of it is named, how a link to it is told from
//! other texts, and how large it may be. Absent: the history (`timeline`).

use serde::{Deserialize, Serialize};

/// A lane's place among those of its timeline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct LaneId(pub usize);

/// What stands before a run in an address.
pub const MARK: &str = "#run=";
/// The most bytes of JSON that are read.
pub const MOST_JSON: usize = 32 << 20;
/// The most files that travel.
pub const MOST_FILES: usize = 200;
