//! The course's end: the learner's design, and what to look at again.

use super::{button, par, review, with_score};
use crate::app::{Session, design};
use crate::protocol::internal::Message;
use crate::protocol::internal::button::Button;
use crate::protocol::internal::challenges::{ChallengesMessage, CourseEnding};
use crate::protocol::internal::design::DesignMessage;
use crate::protocol::msg::course::CourseMsg;
use crate::say::{text, word};

pub(super) fn draw(session: &Session) -> CourseEnding {
    let (lang, class) = (session.page.lang, &session.class);
    let steps = class.course.steps().count();
    let done = class.course.steps().filter(|at| class.progress.is_step_done(*at)).count();
    let mut ending = CourseEnding {
        steps: text(lang, "ending-steps", &[("done", done.into()), ("of", steps.into())]),
        title: word(lang, if done == steps { "course-complete" } else { "ending-unfinished" }),
        text: word(lang, "ending-no-design"),
        design: design::view::saved(session),
        review: review::rows(session, steps - done),
        share: None,
        main: button(lang, "course-to-playground", ChallengesMessage::Leave),
    };
    let Some((step, lesson)) = class.design_step() else { return ending };
    let best = class.results().best(&lesson.id);
    ending.share = best.map(|_| button(lang, "share", ChallengesMessage::Share));
    let Some(design) = &ending.design else {
        let open = Message::Course(CourseMsg::Step(step.chapter, step.step));
        return CourseEnding { main: Button::new(word(lang, "ending-design"), open), ..ending };
    };
    ending.title = word(lang, "ending-built");
    ending.text = text(lang, "ending-survived", &[("nodes", design.nodes.into())]);
    if let Some(par) = par(lesson) {
        ending.text = format!("{} {}", ending.text, with_score(lang, "ending-par", lesson, par));
    }
    ending.main = Button::new(word(lang, "ending-play"), Message::Design(DesignMessage::OpenSaved));
    ending
}
