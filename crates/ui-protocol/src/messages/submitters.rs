//! The teacher's decisions on whose work a hand-in is, and on which grade counts.

use serde::{Deserialize, Serialize};

/// A teacher's decision about hand-ins or grades.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum SubmittersMessage {
    /// Answers the question with this label, or takes the answer back.
    Answer(String, Option<OwnerAnswer>),
    /// Leaves out all hand-ins that match nobody on the roster.
    LeaveOutUnmatched,
    /// Removes the hand-ins in this row of the gradebook.
    RemoveRow(usize),
    /// Replaces the roster's different grades with these ids, or keeps them.
    ReplaceGrades(Vec<u64>, bool),
}

/// For whom a hand-in counts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum OwnerAnswer {
    /// The student in this row of the gradebook.
    Row(usize),
    /// Each student who submitted it.
    Each,
    /// No student on the roster.
    Nobody,
}
