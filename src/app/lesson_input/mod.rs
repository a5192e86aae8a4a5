//! The state of a lesson's input form.

pub(crate) mod view;

#[derive(Debug, Default)]
pub(crate) struct LessonInput {}
