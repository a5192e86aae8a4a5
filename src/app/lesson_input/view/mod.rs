//! The view of a lesson's input form.

use crate::app::Session;
use crate::protocol::internal::lesson_input::LessonInputView;

pub(crate) fn draw(_session: &Session) -> Option<LessonInputView> {
    None
}
