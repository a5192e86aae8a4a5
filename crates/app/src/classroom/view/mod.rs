//! View data for the teacher's dialog.

pub mod class_plan;
pub(crate) mod classes;
pub mod command_line;
pub mod draft;
pub(crate) mod feedback;
pub(crate) mod grade_changes;
pub mod gradebook;
pub mod outside_work;
pub mod results;
pub(crate) mod scorm;
pub mod teacher_dialog;
