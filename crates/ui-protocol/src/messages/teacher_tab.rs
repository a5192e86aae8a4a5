//! The tabs of the teacher's dialog. Their names are stored in the session storage.

use serde::{Deserialize, Serialize};

/// A tab of the teacher's dialog.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TeacherTab {
    Teach,
    HandOut,
    Grade,
}
