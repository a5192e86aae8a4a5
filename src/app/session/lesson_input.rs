//! The messages of a lesson's input form.

use crate::app::Session;
use crate::protocol::internal::lesson_input::LessonInputMessage;

pub(super) fn update(_session: &mut Session, message: LessonInputMessage) {
    match message {}
}

/// Runs after every message.
pub(super) fn follow(_session: &mut Session) {}
