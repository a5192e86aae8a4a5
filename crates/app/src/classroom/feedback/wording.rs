//! Formats a lesson's tasks, questions and checks for feedback, where the lesson's run is not open.

use crate::classroom::gradebook::MistakeKind;
use crate::formats::{AnswerValue, ContentBlock, Lesson, Task, fill};
use crate::lessons::query::LessonState;
use slotlab_common::i18n::{Lang, text};
use slotlab_ui_protocol::view::rich::{Rich, RichPiece};
use slotlab_what_if::checks::Expression;
use std::collections::BTreeMap;
use std::convert::Infallible;

/// Stands for a value of the run that is not known.
const UNKNOWN: &str = "…";

#[derive(Debug, Default)]
pub(crate) struct LessonWording {
    pub(crate) lesson: Lesson,
    /// By part: the expressions in its sentences, and their values when it began.
    values: BTreeMap<usize, BTreeMap<String, String>>,
}

impl LessonWording {
    pub(crate) fn new(lesson: Lesson) -> LessonWording {
        LessonWording { lesson, values: BTreeMap::new() }
    }

    /// Looks up the values in the open part's sentences, the first time that it is seen.
    pub(super) fn read_values(&mut self, state: LessonState<'_>) {
        let open_part = state.lessons.active.as_ref().map(|at| at.part);
        let Some(part) = open_part.filter(|it| !self.values.contains_key(it)) else { return };
        let mut values = BTreeMap::new();
        for sentence in
            [self.paragraphs(part), self.lesson.goal_texts(part), self.rules(part)].concat()
        {
            let Ok(_) = fill(&sentence, |source| {
                let expression = Expression::read_value(source, 0).ok();
                let value =
                    expression.and_then(|it| state.with_check_context(|context| it.value(context)));
                values.extend(value.map(|it| (source.to_owned(), it.to_plain())));
                Ok::<_, Infallible>(String::new())
            });
        }
        self.values.insert(part, values);
    }

    pub(crate) fn rich(&self, part: usize, sentence: &str) -> Rich {
        let value = |source: &str| self.values.get(&part)?.get(source).cloned();
        let Ok(filled) =
            fill(sentence, |it| Ok::<_, Infallible>(value(it).unwrap_or_else(|| UNKNOWN.into())));
        // A glossary card would open behind the dialog.
        let unlink = |piece| match piece {
            RichPiece::Term { text, .. } => RichPiece::Text(text),
            other => other,
        };
        Rich(
            Rich::from_markup(filled.as_deref().unwrap_or(sentence))
                .0
                .into_iter()
                .map(unlink)
                .collect(),
        )
    }

    pub(crate) fn plain(&self, part: usize, sentence: Option<&String>) -> String {
        let pieces = self.rich(part, sentence.map_or(UNKNOWN, String::as_str)).0.into_iter();
        pieces
            .map(
                |(RichPiece::Text(text) | RichPiece::Code(text) | RichPiece::Term { text, .. })| {
                    text
                },
            )
            .collect()
    }

    pub(crate) fn title(&self, lang: Lang, part: usize) -> String {
        let title = self.lesson.parts.get(part).map_or(UNKNOWN, |it| &it.title);
        text(lang, "feedback-part", &[("part", (part + 1).into()), ("title", title.into())])
    }

    pub(crate) fn paragraphs(&self, part: usize) -> Vec<String> {
        let pieces = self.lesson.parts.get(part).into_iter().flat_map(|it| &it.above_task);
        pieces
            .filter_map(
                |it| if let ContentBlock::Text(text) = it { Some(text.clone()) } else { None },
            )
            .collect()
    }

    pub(crate) fn rules(&self, part: usize) -> Vec<String> {
        match self.lesson.parts.get(part).map(|it| &it.task) {
            Some(Task::Exercise(task)) => task.rules.iter().map(|it| it.0.clone()).collect(),
            _ => Vec::new(),
        }
    }

    /// The question that an answer is for, and the answer's text.
    pub(crate) fn answer(&self, part: usize, answer: &AnswerValue) -> Option<(String, String)> {
        let lesson_part = self.lesson.parts.get(part)?;
        let (question, choice) = match answer {
            AnswerValue::Prediction(choice) => {
                let Task::Predict(predict) = &lesson_part.task else { return None };
                (&predict.question, &predict.choices.get(*choice)?.0)
            }
            AnswerValue::Why(choice) => (
                &lesson_part.why_question()?.question,
                lesson_part.why_question()?.choices.get(*choice)?,
            ),
            AnswerValue::Typed(index, typed) => {
                let questions = self.lesson.questions(part);
                return Some((self.plain(part, Some(&questions.get(*index)?.text)), typed.clone()));
            }
        };
        Some((self.plain(part, Some(question)), self.plain(part, Some(choice))))
    }

    /// The question behind a mistake, preceded by the paragraph that gives context to a question such as "Where is its
    /// slot?".
    pub(crate) fn question(&self, part: usize, kind: &MistakeKind) -> String {
        let is_follow_up = matches!(kind, MistakeKind::Answer(AnswerValue::Why(_)));
        let context = self.paragraphs(part).pop().filter(|_| !is_follow_up);
        let mut sentences = Vec::from_iter(context.map(|it| self.plain(part, Some(&it))));
        if let MistakeKind::Answer(answer) = kind {
            sentences.extend(self.answer(part, answer).map(|it| it.0));
        }
        sentences.join(" ")
    }

    /// Describes the student's wrong answer or action.
    pub(crate) fn mistake(&self, lang: Lang, part: usize, kind: &MistakeKind) -> String {
        match kind {
            MistakeKind::Answer(answer) => {
                self.answer(part, answer).map_or_else(|| UNKNOWN.into(), |it| it.1)
            }
            MistakeKind::Refused { command, error } => format!("{command}: {error}"),
            MistakeKind::BrokenRule { action, rule } => {
                let rule = self.plain(part, self.rules(part).get(*rule));
                text(lang, "grade-broke", &[("did", action.as_str().into()), ("rule", rule.into())])
            }
            MistakeKind::UnmetGoal(goal) => {
                let goal = self.plain(part, self.lesson.goal_texts(part).get(*goal));
                text(lang, "feedback-unmet", &[("goal", goal.into())])
            }
        }
    }
}
