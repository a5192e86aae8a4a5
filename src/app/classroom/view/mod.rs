//! View data for the teacher's dialog.

pub(crate) mod class_plan;
pub(crate) mod classes;
pub(crate) mod command_line;
pub mod draft;
pub(crate) mod feedback;
pub(crate) mod grade_changes;
pub mod gradebook;
pub(crate) mod outside_work;
pub(crate) mod results;
pub(crate) mod scorm;
pub mod teacher_dialog;
