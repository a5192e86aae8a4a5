//! Sends each navigation message to the feature that handles it.

use super::{history, teacher};
use crate::Session;
use crate::learning::flow::{course_steps, screen};
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::EntryId;
use slotlab_ui_protocol::effect::HistoryUpdate;
use slotlab_ui_protocol::messages::Navigation;

pub(super) fn update(session: &mut Session, msg: Navigation) {
    let state = &mut session.navigation;
    match msg {
        Navigation::Start(pairs, pace) => {
            session.apply_address(&pairs, pace);
            teacher::apply_address(session, &pairs);
        }
        Navigation::Return(lab, pairs) => {
            teacher::close(session);
            course_steps::close_history_dialog(session);
            if screen::is_copy_of(session, lab) {
                screen::return_to_lesson(session, HistoryUpdate::Replace);
            } else if course_steps::apply_address(session, &pairs) {
                super::pins::apply_address(session, &pairs);
            } else {
                history::on_return(session, lab, &pairs);
            }
            teacher::apply_address(session, &pairs);
        }
        Navigation::View(view) => state.set_view(view),
        Navigation::AsText(is_text) => state.is_text = is_text,
        Navigation::Requests(msg) => state.requests.update(msg, session.run.as_ref()),
        Navigation::Tab(tab) => state.front_tab = tab,
        Navigation::Slot(slot) => state.slot = Slot::new(slot),
        Navigation::Event(id) => state.event = id.map(EntryId),
    }
}
