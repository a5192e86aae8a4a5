//! The learner's mistakes in words: when they are made, and at the course's end.

use crate::app::Session;
use crate::app::lessons::PartPhase;
use crate::app::lessons::view::lesson_panel::filled;
use crate::protocol::internal::Message;
use crate::protocol::internal::challenges::{ChallengesMessage, ReviewRow};
use crate::protocol::view::rich::Rich;
use crate::say::{Arg, text, word};
use crate::teach::Task;
use crate::teach::course::CourseStep;

const MAX_MISTAKES: usize = 3;

/// A wrong prediction or answer in the open step of the course, or a `mistake` line that holds.
pub(crate) fn current_mistake(session: &Session) -> Option<String> {
    let (lang, state) = (session.page.lang, session.lesson_state());
    let (part, at) = (state.part()?, session.class.course_step().and(session.class.at.as_ref())?);
    let quoted = |choice: &str| Arg::from(filled(session, choice.trim_end_matches('.')).to_text());
    if let (Task::Predict(predict), PartPhase::Seen(seeing)) = (&part.task, at.stage)
        && let Some((guess, _)) = seeing.guess.zip(seeing.happened).filter(|it| it.0 != it.1)
    {
        let guess = quoted(&predict.choices.get(guess)?.0);
        return Some(text(lang, "ending-predicted", &[("answer", guess)]));
    }
    let why = part.follow_up().zip(at.why).filter(|(why, answer)| why.right != *answer);
    let chosen = why.and_then(|(why, answer)| why.choices.get(answer)).map(|it| quoted(it));
    let typed = state.questions().iter().filter(|it| !it.is_right).find_map(|it| it.answer);
    match chosen.or(typed.map(Arg::from)) {
        Some(answer) => Some(text(lang, "ending-answered", &[("answer", answer)])),
        None => state.mistakes().first().map(|it| filled(session, it).to_text()),
    }
}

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
