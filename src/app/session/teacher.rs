//! The ways into the teacher's dialog: its address, and text that is pasted while it is open.

use crate::app::Session;
use crate::app::address::{TEACHERS, value};
use crate::app::classroom::ClassroomMsg;
use crate::protocol::page::Dialog;

/// Opens the dialog if the address names it. The dialog of a link comes first.
pub(super) fn follow_address(session: &mut Session, pairs: &[(String, String)]) {
    if value(pairs, TEACHERS).is_some()
        && session.article.is_none()
        && session.page.dialog.is_none()
    {
        session.show_dialog(Some(Dialog::Desk));
    }
}

/// The browser's Back or Forward leaves the dialog.
pub(super) fn close(session: &mut Session) {
    if session.page.dialog == Some(Dialog::Desk) {
        session.show_dialog(None);
    }
}

/// While the dialog is open, any text may be a roster or hold hand-ins.
pub(super) fn paste(session: &mut Session, text: String) {
    if session.page.dialog != Some(Dialog::Desk) {
        session.paste(&text);
    } else if !text.trim().is_empty() {
        session.update_classroom(ClassroomMsg::Take(text));
    }
}
