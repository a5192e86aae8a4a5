//! Saves the best score and the mistakes of the open lesson part. Assigned work is not saved here, because a class may
//! share a browser.

use crate::formats::{Lesson, Task};
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use crate::lessons::saved_progress::results::{BestScore, SavedChallenge, SavedMistake};
use crate::lessons::{Lessons, PartPhase, ValuesAt};
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_ui_protocol::view::rich::Rich;

/// A summary of the open part's state that changes whenever there may be a new result to save.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Revision {
    run: u64,
    part: usize,
    phase: PartPhase,
    score: Option<u64>,
    hints: usize,
    answers: usize,
}

impl Revision {
    /// The current revision; `None` outside of self-study.
    pub(crate) fn of(state: LessonState<'_>) -> Option<Revision> {
        state.visit.filter(|visit| visit.is_self_study())?;
        let at = state.lessons.active.as_ref()?;
        Some(Revision {
            run: at.run_instance_id,
            part: at.part,
            phase: at.phase,
            score: state.best_score(),
            hints: at.hints,
            answers: at.answers.answers.len(),
        })
    }
}

impl Lessons {
    /// The whole challenge whose scored part is open, also as a step of the course.
    pub(crate) fn open_challenge(&self) -> Option<&Lesson> {
        let (lesson, at) = self.open_lesson().filter(|it| it.0.challenge.is_some())?;
        self.named(lesson.source_id()).filter(|_| at.part == 0 && at.presented.is_none())
    }
}

impl LessonState<'_> {
    /// The name of the open challenge, and the learner's result in this visit.
    pub(crate) fn challenge_result(self) -> Option<(String, SavedChallenge)> {
        let (id, at) = (&self.lessons.open_challenge()?.id, self.lessons.active.as_ref()?);
        let Task::Exercise(exercise) = &self.part()?.task else { return None };
        let has_seen_solution = exercise.hints_before_solution() < at.hints
            || self.lessons.results().challenges.get(id).is_some_and(|it| it.has_seen_solution);
        let best = self.best_score().map(|score| BestScore {
            score,
            is_assisted: has_seen_solution,
            solution: self.best_solution().map(|it| it.to_text()),
        });
        Some((id.clone(), SavedChallenge { best, has_seen_solution }))
    }
}

/// A wrong prediction or answer in the open step of the course.
pub(crate) fn current_mistake(state: LessonState<'_>, lang: Lang) -> Option<String> {
    let filled = |it: &str| Rich::from_markup(&state.interpolate(lang, ValuesAt::Now, it));
    let (part, at) =
        (state.part()?, state.lessons.course_step().and(state.lessons.active.as_ref())?);
    let quoted = |choice: &str| Arg::from(filled(choice.trim_end_matches('.')).to_text());
    if let (Task::Predict(predict), PartPhase::Watched(prediction_run)) = (&part.task, at.phase)
        && let Some((guess, _)) =
            prediction_run.guess.zip(prediction_run.outcome).filter(|it| it.0 != it.1)
    {
        let guess = quoted(&predict.choices.get(guess)?.0);
        return Some(text(lang, "ending-predicted", &[("answer", guess)]));
    }
    let why = part
        .why_question()
        .zip(at.follow_up_answer)
        .filter(|(why, answer)| why.correct_index != *answer);
    let chosen = why.and_then(|(why, answer)| why.choices.get(answer)).map(|it| quoted(it));
    let typed = state.questions().iter().filter(|it| !it.is_right).find_map(|it| it.answer);
    Some(text(lang, "ending-answered", &[("answer", chosen.or(typed.map(Arg::from))?)]))
}

impl LessonHandler<'_> {
    pub(crate) fn save_challenge(&mut self, id: String, result: SavedChallenge) {
        if result != SavedChallenge::default()
            && self.lessons.results_mut().challenges.entry(id).or_default().merge(result)
        {
            self.persist_progress();
        }
    }

    /// Saves a mistake in the open step of the course. Without one, a right answer clears the saved mistake.
    pub(crate) fn save_mistake(&mut self, text: Option<String>) {
        let Some(step) = self.lessons.course_step().and_then(|it| self.lessons.course.name_of(it))
        else {
            return;
        };
        let Some(at) = &self.lessons.active else {
            return;
        };
        let saved = self.lessons.results().mistake(&step);
        let is_answered = match at.phase {
            PartPhase::Watched(prediction_run) => prediction_run.guess.is_some(),
            phase => phase.is_finished(),
        };
        let is_corrected = is_answered
            && self.lessons.pending_follow_up().is_none()
            && saved.is_some_and(|it| it.text.is_some());
        if text.is_some() || is_corrected {
            let date = self.date.max(saved.map_or(0, |it| it.date.saturating_add(1)));
            let (lang, run) = (self.cx.page.lang.tag().into(), at.run_instance_id);
            self.lessons
                .results_mut()
                .mistakes
                .insert(step, SavedMistake { text, lang, run, date });
            self.persist_progress();
        }
    }
}
