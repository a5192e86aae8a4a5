//! Opens and closes the teacher's dialog from the address, and passes it the text that is pasted while it is open.

use crate::Session;
use crate::address::{TEACHERS, value};
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::page::Dialog;

/// Opens the dialog if the address names it, unless a link has already opened another dialog.
pub(super) fn apply_address(session: &mut Session, pairs: &[(String, String)]) {
    if value(pairs, TEACHERS).is_some()
        && session.embed.article.is_none()
        && session.page.dialog.is_none()
    {
        session.show_dialog(Some(Dialog::Classroom));
    }
}

/// Closes the dialog when the browser's Back or Forward is used.
pub(super) fn close(session: &mut Session) {
    if session.page.dialog == Some(Dialog::Classroom) {
        session.show_dialog(None);
    }
}

/// Handles pasted text. While the teacher's dialog is open it gets all text, which may be a roster or hand-ins.
pub(super) fn paste(session: &mut Session, text: String) {
    if session.page.dialog != Some(Dialog::Classroom) {
        session.paste(&text);
    } else if !text.trim().is_empty() {
        session.update_classroom(ClassroomMessage::ImportText(text));
    }
}
