//! The open part's graded questions, and recording answers.
//!
//! In assigned work the answers are in the attempt, so restarting a part or reloading gives no tries back.

use super::{Lessons, PartPhase};
use crate::formats::answer_log::MAX_ANSWER_CHARS;
use crate::formats::question::key::AnswerKey;
use crate::formats::{AnswerValue, ExpectedAnswer, RecordedAnswer};
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use slotlab_engine::timeline::BranchId;

/// A graded question and how far the learner is with it.
pub(crate) struct QuestionState<'a> {
    pub(crate) key: AnswerKey<'a>,
    /// The learner's right answer, or else the last one.
    pub(crate) answer: Option<&'a str>,
    /// In assigned work, an answer that was typed but not recorded.
    pub(crate) draft: Option<&'a str>,
    pub(crate) is_right: bool,
    /// None outside of assigned work, where tries are unlimited.
    pub(crate) tries_left: Option<usize>,
    /// The values that the recorded answers name, used to ignore a repeated answer.
    answered_values: Vec<String>,
}

impl QuestionState<'_> {
    pub(crate) fn is_open(&self) -> bool {
        !self.is_right && self.tries_left != Some(0)
    }

    /// Whether an answer was not tried before. `None` if it is too long or ambiguous.
    pub(super) fn is_new(&self, text: &str) -> Option<bool> {
        let is_short = text.chars().count() <= MAX_ANSWER_CHARS;
        is_short.then(|| self.key.read(text).ok())?.map(|it| !self.answered_values.contains(&it))
    }
}

/// An answer as it is recorded.
pub(super) fn normalize(text: &str) -> String {
    text.trim().replace(char::is_control, " ")
}

impl Lessons {
    /// The right answers to the open part's graded questions.
    pub fn expected_answers(&self) -> &[ExpectedAnswer] {
        self.active.as_ref().map_or(&[], |at| &at.expected)
    }

    /// The answer key for each of the open part's graded questions.
    #[inline(never)]
    pub(crate) fn answer_keys(&self) -> Vec<AnswerKey<'_>> {
        let Some((lesson, at)) = self.open_lesson() else { return Vec::new() };
        let questions = lesson.questions(at.part).iter().zip(&at.expected);
        questions
            .map(|(question, expected)| AnswerKey::new(question, expected, &at.servers))
            .collect()
    }
}

impl<'a> LessonState<'a> {
    pub(crate) fn questions(self) -> Vec<QuestionState<'a>> {
        let Some(at) = self.lessons.active.as_ref().filter(|at| !at.expected.is_empty()) else {
            return Vec::new();
        };
        let log = self.open_attempt().map_or(&at.answers, |attempt| &attempt.log);
        let keys = self.lessons.answer_keys().into_iter().enumerate();
        keys.map(|(index, key)| {
            let (omitted, was_right) = log.omitted.tries(at.part, index);
            let tries = self.open_attempt().map(|_| key.question.tries.saturating_sub(omitted));
            let verdicts = key.judge(log.typed(at.part, index), tries.unwrap_or(usize::MAX));
            let right_index = verdicts.iter().position(|it| it.is_right);
            let shown_index =
                right_index.or(verdicts.iter().rposition(|it| it.canonical.is_some()));
            QuestionState {
                key,
                answer: shown_index.and_then(|nth| log.typed(at.part, index).nth(nth)),
                draft: self
                    .open_attempt()
                    .and_then(|it| it.draft((at.part, index)))
                    .filter(|it| !it.is_empty()),
                is_right: was_right || right_index.is_some(),
                tries_left: tries
                    .map(|max_tries| max_tries - verdicts.iter().filter(|it| it.uses_try).count()),
                answered_values: verdicts.into_iter().filter_map(|it| it.canonical).collect(),
            }
        })
        .collect()
    }

    /// An answer in the open part, at the cursor's time.
    pub(super) fn recorded_answer(self, response: AnswerValue) -> Option<RecordedAnswer> {
        let (at, now) = (self.lessons.active.as_ref()?, self.run.as_ref()?.world().now());
        let elapsed_us =
            at.part_start().map_or(0, |begin| now.max(begin.at).micros_since(begin.at));
        Some(RecordedAnswer { part: at.part, response, at: elapsed_us })
    }

    /// Whether the open exercise belongs to an assignment that shows no solutions.
    pub(crate) fn withholds_solutions(self) -> bool {
        self.open_attempt().is_some_and(|attempt| attempt.withholds_solutions)
    }
}

impl LessonHandler<'_> {
    /// Submits an answer to a graded question. It is recorded only if it is unambiguous and was not tried before.
    #[inline(never)]
    pub(crate) fn submit_answer(&mut self, index: usize, text: &str) {
        // Another tab may have used tries.
        self.save_attempt();
        let text = normalize(text);
        let Some(at) = self.lessons.active.as_mut().filter(|at| at.phase == PartPhase::Working)
        else {
            return;
        };
        at.checked_at = (BranchId(0), 0, 0);
        let questions = self.lesson_state().questions();
        let Some(state) = questions.get(index).filter(|it| it.is_open()) else { return };
        let is_new = state.is_new(&text) == Some(true);
        self.lessons.screen.submitted = Some((index, text.clone()));
        if is_new {
            self.record_answer(AnswerValue::Typed(index, text));
            self.save_draft(index, "");
        }
    }

    /// Saves an answer without using a try.
    #[inline(never)]
    pub(crate) fn save_draft(&mut self, index: usize, text: &str) {
        let Some(question) = self.lessons.active.as_ref().map(|at| (at.part, index)) else {
            return;
        };
        let Some(attempt) = self.attempt_mut() else { return };
        if attempt.draft(question).unwrap_or_default() != text {
            attempt.drafts.retain(|it| it.0 != question);
            // Keep one character more than the limit, so that an overlong answer is still rejected.
            attempt.drafts.push((question, text.chars().take(MAX_ANSWER_CHARS + 1).collect()));
            self.save_attempt();
        }
    }

    /// Fills in the right answer to the first open question, during a presentation.
    pub(crate) fn reveal_answer(&mut self) {
        let questions = self.lesson_state().questions();
        let open = questions.iter().position(QuestionState::is_open);
        if let Some(index) = open.filter(|_| self.lessons.presented().is_some()) {
            let text = questions[index].key.expected.to_string();
            self.submit_answer(index, &text);
        }
    }

    /// Records a prediction. The first one in a part counts, and the others are only listed.
    pub(crate) fn record_prediction(&mut self, part: usize, choice: usize) {
        let Some(attempt) = self.attempt_mut() else { return };
        attempt.hand_in.guess(part, choice);
        if !attempt.hand_in.guesses.contains(&(part, choice)) {
            self.record_answer(AnswerValue::Prediction(choice));
        }
    }

    #[inline(never)]
    pub(crate) fn record_answer(&mut self, response: AnswerValue) {
        let answer = self.lesson_state().recorded_answer(response);
        let (Some(at), Some(answer)) = (&mut self.lessons.active, answer) else { return };
        let attempt = self.visit.as_mut().and_then(|visit| visit.attempt.as_mut());
        let log = attempt.map_or(&mut at.answers, |attempt| &mut attempt.log);
        log.record(answer);
        self.save_attempt();
    }
}
