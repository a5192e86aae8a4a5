//! Sends each navigation message to the feature that handles it.

use super::{course_steps, history, lesson_screen, replay};
use crate::app::Session;
use crate::app::effects::Visit;
use crate::seam::msg::navigation::NavigationMsg;
use crate::sim::EntryId;
use crate::words::Slot;

pub(super) fn update(session: &mut Session, msg: NavigationMsg) {
    let state = &mut session.navigation;
    match msg {
        NavigationMsg::Start(pairs, pace) => session.follow_address(&pairs, pace),
        NavigationMsg::Application(msg) => replay::on_application(session, msg),
        NavigationMsg::Return(lab, pairs) => {
            if lesson_screen::is_copy_of(session, lab) {
                lesson_screen::return_to_lesson(session, Visit::Same);
            } else if !course_steps::follow_address(session, &pairs) {
                history::on_return(session, lab, &pairs);
            }
        }
        NavigationMsg::Feedback(msg) => super::feedback::update(session, msg),
        NavigationMsg::CopyConf => session.copy_conf(),
        NavigationMsg::UndoAction => history::undo_action(session),
        NavigationMsg::Lesson(msg) => lesson_screen::update(session, msg),
        NavigationMsg::Answer(question, text) => session.lessons().submit_answer(question, &text),
        NavigationMsg::Replay(msg) => replay::on_replay(session, msg),
        NavigationMsg::View(view) => state.set_view(view),
        NavigationMsg::AsText(is_text) => state.is_text = is_text,
        NavigationMsg::Requests(msg) => state.requests.update(msg, session.run.as_ref()),
        NavigationMsg::AllTools(is_on) => session.tools.show_all(is_on, &mut session.effects),
        NavigationMsg::Course(msg) => course_steps::on_course(session, msg),
        NavigationMsg::Tab(tab) => state.front = tab,
        NavigationMsg::Slot(slot) => state.slot = Slot::new(slot),
        NavigationMsg::Event(id) => state.event = id.map(EntryId),
        _ => {}
    }
}
