//! The state of the playground's controls in a lesson.

pub(crate) mod view;

#[derive(Debug, Default)]
pub(crate) struct LessonControls {}
