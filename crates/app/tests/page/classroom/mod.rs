//! Tests of the teacher's side.

pub(crate) mod classes;
pub(crate) mod gradable;
pub(crate) mod gradebook;
pub(crate) mod hand_ins;
pub(crate) mod hand_out;
pub(crate) mod individual;
pub(crate) mod reloaded;
pub(crate) mod teacher_dialog;

use crate::browser::Browser;
use slotlab_app::Session;
use slotlab_ui_protocol::messages::Message;

/// Waits for the replays, and confirms any lower grades.
pub(crate) fn confirm_grades(browser: &mut Browser, session: &mut Session) {
    while session.classroom.is_busy() {
        browser.send(session, Message::Frame { elapsed: 0 });
    }
    if session.classroom.has_unsaved_change()
        && let Some(question) = crate::view::of(session).grade_changes
    {
        browser.send(session, question.confirm);
    }
}
