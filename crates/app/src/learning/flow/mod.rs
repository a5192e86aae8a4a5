//! The operations of a lesson that involve several features: opening it, performing its lines, and going from step
//! to step. They take the whole session, and `session` routes the messages to them.

pub(crate) mod challenges;
pub(crate) mod controls;
pub(crate) mod course;
pub(crate) mod course_steps;
pub(crate) mod design;
pub(crate) mod drafts;
pub(crate) mod evidence;
pub(crate) mod feedback;
pub(crate) mod incident;
pub(crate) mod input;
pub(crate) mod lab;
pub(crate) mod lessons;
pub(crate) mod node_line;
pub(crate) mod practice;
pub(crate) mod presentation;
pub(crate) mod resume;
pub(crate) mod screen;
pub(crate) mod stage;
mod teacher;
pub(crate) mod topology_refresh;
pub(crate) mod undo;
