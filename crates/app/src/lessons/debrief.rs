//! What an incident's debrief reports. It is saved with the lesson's lab, because the replay moves the cursor.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Debrief {
    /// A moment shortly before the fault.
    pub(crate) replay_from: Time,
    /// The microseconds from the first failed write to the alert.
    pub(crate) outage_before_us: u64,
    /// The microseconds from the alert to the last failed write.
    pub(crate) outage_after_us: u64,
    /// The writes that failed after the alert.
    pub(crate) failed_writes: usize,
    /// The keys that were damaged after the alert. `None` if the history is incomplete.
    pub(crate) damaged_keys: Option<i64>,
    /// The output of each `evidence` command at the time of the alert, and whether each line is marked.
    pub(crate) outputs: Vec<Vec<(String, bool)>>,
}
