//! The fields of a part's graded questions, and their answers in the solution.

use super::PanelBuilder;
use crate::formats::ExpectedAnswer;
use crate::formats::answer_log::MAX_ANSWER_CHARS;
use crate::formats::question::key::{AnswerKey, AnswerKind};
use crate::formats::question::words::UnclearAnswer;
use crate::lessons::answers::QuestionState;
use slotlab_common::i18n::text;
use slotlab_ui_protocol::view::lesson::AnswerField;
use slotlab_ui_protocol::view::lesson_part::BlockView;

impl PanelBuilder<'_> {
    pub(super) fn answer_fields(&self) -> Vec<AnswerField> {
        let questions = self.session.lesson_state().questions();
        questions.iter().enumerate().map(|(index, it)| self.answer_field(index, it)).collect()
    }

    #[inline(never)]
    fn answer_field(&self, index: usize, state: &QuestionState<'_>) -> AnswerField {
        let choices = match state.key.expected {
            ExpectedAnswer::YesOrNo(_) => vec!["yes".to_owned(), "no".to_owned()],
            _ => state.key.question.choices.clone(),
        };
        let submitted = self.session.lessons.screen.submitted.as_ref();
        let submitted = submitted.filter(|it| it.0 == index && state.is_open());
        let answer = submitted.map(|it| it.1.as_str()).or(state.answer);
        let verdict = state.is_right.then(|| self.translate("typed-right"));
        let verdict =
            verdict.or_else(|| Some(self.verdict_on(state, answer?, !choices.is_empty())));
        let tries = state.tries_left.filter(|_| !state.is_right).map(|left| match left {
            0 => self.translate("typed-no-tries"),
            _ => text(self.lang, "typed-tries", &[("n", left.into())]),
        });
        let is_right =
            |it: &&String| state.is_right && state.key.expected.accepts(it) == Some(true);
        let answer = choices.iter().find(is_right).map(String::as_str).or(state.answer);
        let answer = answer.unwrap_or_default().to_owned();
        let is_wrong = verdict.is_some() && !state.is_right;
        AnswerField {
            question: self.rich(&state.key.question.text),
            choices: choices.into_iter().map(|it| (self.label(state, &it), it)).collect(),
            answer,
            draft: state.draft.map(str::to_owned),
            student: self
                .session
                .open_attempt()
                .map(|it| it.hand_in.name.clone())
                .unwrap_or_default(),
            status: verdict.into_iter().chain(tries).collect::<Vec<_>>().join(" "),
            is_open: state.is_open(),
            is_right: state.is_right,
            is_wrong,
        }
    }

    fn verdict_on(&self, state: &QuestionState<'_>, answer: &str, has_choices: bool) -> String {
        if MAX_ANSWER_CHARS < answer.chars().count() {
            return text(self.lang, "typed-too-long", &[("max", MAX_ANSWER_CHARS.into())]);
        }
        let cause = match state.key.read(answer).err().filter(|_| state.answer != Some(answer)) {
            None => {
                return text(
                    self.lang,
                    "typed-wrong",
                    &[("answer", self.label(state, answer).into())],
                );
            }
            Some(_) if has_choices => return self.translate("typed-needs-choice"),
            Some(UnclearAnswer::Nothing) => return self.expectation(&state.key),
            Some(UnclearAnswer::Several) => self.translate("typed-several"),
            Some(UnclearAnswer::Indirect) => self.translate("typed-indirect"),
        };
        format!("{cause} {}", self.expectation(&state.key))
    }

    /// Describes the expected form of the answer. It gives no example from the cluster, which could be the answer.
    fn expectation(&self, key: &AnswerKey<'_>) -> String {
        match key.kind {
            AnswerKind::YesOrNo => self.translate("typed-needs-yes-or-no"),
            AnswerKind::Number => self.translate("typed-needs-number"),
            AnswerKind::Duration => self.translate("typed-needs-duration"),
            AnswerKind::Name(kind) => {
                text(self.lang, "typed-needs-name", &[("kind", kind.key().into())])
            }
            AnswerKind::Names(_) => self.translate("typed-needs-names"),
            AnswerKind::Ranges => self.translate("typed-needs-ranges"),
            AnswerKind::Option => {
                let options = key.question.options().join(", ");
                text(self.lang, "typed-needs-option", &[("options", options.into())])
            }
            AnswerKind::Text => self.translate("typed-needs-text"),
        }
    }

    /// An answer in the page's language.
    fn label(&self, state: &QuestionState<'_>, answer: &str) -> String {
        match (state.key.expected, answer) {
            (ExpectedAnswer::YesOrNo(_), "yes") => self.translate("typed-yes"),
            (ExpectedAnswer::YesOrNo(_), "no") => self.translate("typed-no"),
            _ if state.key.question.asks_for_cause
                && state.key.question.choices.iter().any(|it| it == answer) =>
            {
                text(self.lang, "incident-cause", &[("key", answer.into())])
            }
            _ => answer.to_owned(),
        }
    }

    /// Each question with its right answer.
    pub(super) fn right_answers(&self) -> Vec<BlockView> {
        let pieces = |it: &QuestionState<'_>| {
            let answer = self.label(it, &it.key.expected.to_string());
            [BlockView::Text(self.rich(&it.key.question.text)), BlockView::Output(vec![answer])]
        };
        self.session.lesson_state().questions().iter().flat_map(pieces).collect()
    }
}
