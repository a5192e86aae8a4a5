//! The fields of a part's graded questions, and their answers in the solution.

use super::{Draw, PieceView};
use crate::app::lessons::answers::QuestionState;
use crate::app::view::build::build;
use crate::protocol::view::lesson::AnswerField;
use crate::say::text;
use crate::teach::ExpectedAnswer;
use crate::teach::answer_log::MAX_ANSWER_CHARS;

impl Draw<'_> {
    pub(super) fn answer_fields(&self) -> Vec<AnswerField> {
        let questions = self.session.lesson_state().questions();
        questions.iter().enumerate().map(|(index, it)| self.answer_field(index, it)).collect()
    }

    #[inline(never)]
    fn answer_field(&self, index: usize, state: &QuestionState<'_>) -> AnswerField {
        let choices = match state.expected {
            ExpectedAnswer::YesOrNo(_) => vec!["yes".to_owned(), "no".to_owned()],
            _ => state.question.choices.clone(),
        };
        let submitted = self.session.class.screen.submitted.as_ref();
        let submitted = submitted.filter(|it| it.0 == index && state.is_open());
        let verdict = match submitted.map_or(state.answer, |it| it.1.as_deref()) {
            _ if state.is_right => Some(self.say("typed-right")),
            Some(answer) if MAX_ANSWER_CHARS < answer.chars().count() => {
                Some(text(self.lang, "typed-too-long", &[("max", MAX_ANSWER_CHARS.into())]))
            }
            Some(answer) => Some(text(
                self.lang,
                "typed-wrong",
                &[("answer", self.label(state, answer).into())],
            )),
            None => submitted.map(|_| {
                self.say(match state.expected {
                    _ if !choices.is_empty() => "typed-needs-choice",
                    ExpectedAnswer::Number(_) => "typed-needs-number",
                    ExpectedAnswer::Duration(_) => "typed-needs-duration",
                    ExpectedAnswer::YesOrNo(_)
                    | ExpectedAnswer::Text(_)
                    | ExpectedAnswer::Exact(_) => "typed-needs-text",
                })
            }),
        };
        let tries = state.tries_left.filter(|_| !state.is_right).map(|left| match left {
            0 => self.say("typed-no-tries"),
            _ => text(self.lang, "typed-tries", &[("n", left.into())]),
        });
        let is_right = |it: &&String| state.is_right && state.expected.accepts(it) == Some(true);
        let answer = choices.iter().find(is_right).map(String::as_str).or(state.answer);
        let answer = answer.unwrap_or_default().to_owned();
        let is_wrong = verdict.is_some() && !state.is_right;
        build!(AnswerField {
            question: self.rich(&state.question.text),
            choices: choices.into_iter().map(|it| (self.label(state, &it), it)).collect(),
            answer,
            status: verdict.into_iter().chain(tries).collect::<Vec<_>>().join(" "),
            is_open: state.is_open(),
            is_right: state.is_right,
            is_wrong,
        })
    }

    /// An answer in the page's language.
    fn label(&self, state: &QuestionState<'_>, answer: &str) -> String {
        match (state.expected, answer) {
            (ExpectedAnswer::YesOrNo(_), "yes") => self.say("typed-yes"),
            (ExpectedAnswer::YesOrNo(_), "no") => self.say("typed-no"),
            _ => answer.to_owned(),
        }
    }

    /// Each question with its right answer.
    pub(super) fn right_answers(&self) -> Vec<PieceView> {
        let pieces = |it: &QuestionState<'_>| {
            let answer = self.label(it, &it.expected.to_string());
            [PieceView::Text(self.rich(&it.question.text)), PieceView::Output(vec![answer])]
        };
        self.session.lesson_state().questions().iter().flat_map(pieces).collect()
    }
}
