//! The tabs of the teacher's dialog. Their names are stored in the session storage.

use serde::{Deserialize, Serialize};

/// A tab of the teacher's dialog.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TeacherTab {
    /// Lists the classes that can be presented.
    Teach,
    /// Makes assignments and the links for students.
    HandOut,
    /// Grades the work that students have handed in.
    Grade,
}
