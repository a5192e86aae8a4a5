//! The view of the playground's controls in a lesson.

use crate::app::Session;
use crate::protocol::internal::lesson_controls::LessonControlsView;

pub(crate) fn draw(_session: &Session) -> Option<LessonControlsView> {
    None
}
