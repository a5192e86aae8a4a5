//! Builds the screen at the end of the course, which shows the learner's cluster design.

use crate::Session;
use crate::lessons::design;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::challenges::ChallengesMessage;
use slotlab_ui_protocol::view::design::DesignMessage;
use slotlab_ui_protocol::view::learn::CourseEnding;

pub(super) fn draw(session: &Session) -> CourseEnding {
    let (lang, lessons) = (session.page.lang, &session.lessons);
    let design = design::view::saved(session);
    let (label, message) = match (&design, lessons.design_step()) {
        (Some(_), _) => ("ending-play", Message::Design(DesignMessage::OpenSaved)),
        (None, Some(at)) => {
            ("ending-design", Message::Course(CourseMessage::Step(at.chapter, at.step)))
        }
        (None, None) => ("course-to-playground", Message::Challenges(ChallengesMessage::Leave)),
    };
    let is_complete = lessons.course.steps().all(|at| lessons.progress.is_step_done(at));
    let (title, text) = match &design {
        Some(it) => ("ending-built", text(lang, "ending-survived", &[("nodes", it.nodes.into())])),
        None if is_complete => ("course-complete", word(lang, "ending-no-design")),
        None => ("ending-unfinished", word(lang, "ending-no-design")),
    };
    CourseEnding {
        title: word(lang, title),
        text,
        design,
        main: Button::new(word(lang, label), message),
    }
}
