//! The learner's mistakes and open steps, at the course's end.

use crate::app::Session;
use crate::protocol::internal::Message;
use crate::protocol::internal::challenges::{ChallengesMessage, ReviewRow};
use crate::protocol::view::rich::Rich;
use crate::say::{text, word};
use crate::teach::course::CourseStep;

const MAX_MISTAKES: usize = 3;

/// The first mistakes in the course's order, and the first of the steps that are still open.
pub(super) fn rows(session: &Session, open_steps: usize) -> Vec<ReviewRow> {
    let (lang, class) = (session.page.lang, &session.class);
    let row = |at: CourseStep, text: String| {
        let (lesson, part) = class.course.part(at)?;
        let open = Message::Challenges(ChallengesMessage::Review(at.chapter, at.step));
        Some(ReviewRow { title: Rich::marked(&lesson.parts[part].title).to_text(), text, open })
    };
    let mistakes = class.course.steps().filter_map(|at| {
        let saved = class.results().mistakes.get(&class.course.name_of(at)?)?;
        let text = saved.text.clone()?;
        row(at, if saved.lang == lang.tag() { text } else { word(lang, "ending-mistake") })
    });
    let skipped = class.next_open_step(CourseStep::default()).and_then(|at| {
        let ReviewRow { title: first, open, .. } = row(at, String::new())?;
        let title = text(lang, "ending-skipped", &[("count", open_steps.into())]);
        Some(ReviewRow { title, text: text(lang, "lesson-next", &[("title", first.into())]), open })
    });
    mistakes.take(MAX_MISTAKES).chain(skipped).collect()
}
