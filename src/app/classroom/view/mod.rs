//! View data for the teacher's dialog.

pub mod draft;
pub(crate) mod feedback;
pub mod gradebook;
pub(crate) mod results;
pub mod teacher_dialog;
