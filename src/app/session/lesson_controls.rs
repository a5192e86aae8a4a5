//! The messages of the playground's controls in a lesson.

use crate::app::Session;
use crate::protocol::internal::lesson_controls::LessonControlsMessage;

pub(super) fn update(_session: &mut Session, message: LessonControlsMessage) {
    match message {}
}

/// Runs after every message.
pub(super) fn follow(_session: &mut Session) {}
