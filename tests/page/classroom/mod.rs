//! Tests of the teacher's side.

pub(crate) mod classes;
pub(crate) mod gradable;
pub(crate) mod gradebook;
pub(crate) mod hand_ins;
pub(crate) mod hand_out;
pub(crate) mod individual;
pub(crate) mod reloaded;
pub(crate) mod teacher_dialog;
