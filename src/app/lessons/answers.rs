//! The open part's graded questions, and recording answers.
//!
//! In assigned work the answers are in the attempt, so restarting a part or reloading gives no tries back.

use super::{Class, PartPhase};
use crate::app::lessons::handler::LessonHandler;
use crate::app::lessons::query::LessonState;
use crate::teach::answer_log::MAX_ANSWER_CHARS;
use crate::teach::{AnswerValue, ExpectedAnswer, RecordedAnswer, TypedQuestion};
use crate::timeline::BranchId;

/// A graded question and how far the learner is with it.
pub(crate) struct QuestionState<'a> {
    pub(crate) question: &'a TypedQuestion,
    pub(crate) expected: &'a ExpectedAnswer,
    /// The learner's right answer, or else the last one.
    pub(crate) answer: Option<&'a str>,
    pub(crate) is_right: bool,
    /// None outside of assigned work, where tries are unlimited.
    pub(crate) tries_left: Option<usize>,
}

impl QuestionState<'_> {
    pub(crate) fn is_open(&self) -> bool {
        !self.is_right && self.tries_left != Some(0)
    }
}

impl Class {
    /// The right answers to the open part's graded questions.
    pub fn expected_answers(&self) -> &[ExpectedAnswer] {
        self.at.as_ref().map_or(&[], |at| &at.expected)
    }
}

impl<'a> LessonState<'a> {
    #[inline(never)]
    pub(crate) fn questions(self) -> Vec<QuestionState<'a>> {
        let Some((lesson, at)) = self.class.open_lesson().filter(|it| !it.1.expected.is_empty())
        else {
            return Vec::new();
        };
        let log = self.given().map_or(&at.answers, |given| &given.log);
        let all = lesson.questions(at.part).iter().zip(&at.expected).enumerate();
        all.map(|(index, (question, expected))| {
            let tries = self.given().map(|_| question.tries);
            let answers = || log.typed(at.part, index).take(tries.unwrap_or(usize::MAX));
            let right = answers().find(|it| expected.accepts(it) == Some(true));
            QuestionState {
                question,
                expected,
                answer: right.or(answers().last()),
                is_right: right.is_some(),
                tries_left: tries.map(|it| it - answers().count()),
            }
        })
        .collect()
    }

    /// Whether the open exercise belongs to an assignment that shows no solutions.
    pub(crate) fn withholds_solutions(self) -> bool {
        self.given().is_some_and(|given| given.withholds_solutions)
    }
}

impl LessonHandler<'_> {
    /// Takes an answer to a graded question. One that is too long or of the wrong type costs no try.
    #[inline(never)]
    pub(crate) fn submit_answer(&mut self, index: usize, text: &str) {
        // Another tab may have used tries.
        self.keep_given();
        let text = text.trim().replace(char::is_control, " ");
        let Some(at) = self.class.at.as_mut().filter(|at| at.stage == PartPhase::Work) else {
            return;
        };
        at.looked = (BranchId(0), 0, 0);
        let questions = self.lesson_state().questions();
        let Some(state) = questions.get(index).filter(|it| it.is_open()) else { return };
        if MAX_ANSWER_CHARS < text.chars().count() {
            self.class.screen.submitted = Some((index, Some(text)));
            return;
        }
        let is_valid =
            state.expected.accepts(&text).is_some() || state.question.choices.contains(&text);
        self.class.screen.submitted = Some((index, is_valid.then(|| text.clone())));
        if is_valid {
            self.record_answer(AnswerValue::Typed(index, text));
        }
    }

    /// Answers the first open question, for a class that watches.
    pub(crate) fn reveal_answer(&mut self) {
        let questions = self.lesson_state().questions();
        let open = questions.iter().position(QuestionState::is_open);
        if let Some(index) = open.filter(|_| self.class.presented().is_some()) {
            let text = questions[index].expected.to_string();
            self.submit_answer(index, &text);
        }
    }

    /// Records a prediction. The first one in a part counts, and the others are only listed.
    pub(crate) fn record_prediction(&mut self, part: usize, choice: usize) {
        let Some(given) = self.given_mut() else { return };
        given.hand.guess(part, choice);
        if !given.hand.guesses.contains(&(part, choice)) {
            self.record_answer(AnswerValue::Prediction(choice));
        }
    }

    #[inline(never)]
    pub(crate) fn record_answer(&mut self, response: AnswerValue) {
        let (Some(at), Some(run)) = (&mut self.class.at, &self.cx.run) else { return };
        let now = run.world().now();
        let since = at.begin().map_or(0, |begin| now.max(begin.at).micros_since(begin.at));
        let given = self.visit.as_mut().and_then(|visit| visit.given.as_mut());
        let log = given.map_or(&mut at.answers, |given| &mut given.log);
        log.record(RecordedAnswer { part: at.part, response, at: since });
        self.keep_given();
    }
}
