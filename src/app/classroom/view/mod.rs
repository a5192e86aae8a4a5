//! View data for the teacher's dialog.

pub mod draft;
pub mod gradebook;
pub mod results;
pub mod teacher_dialog;
