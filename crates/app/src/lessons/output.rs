//! Fills a lesson's text with data from the run: the lines of an `output` block, and the values of expressions in
//! braces.

use super::ValuesAt;
use super::handler::LessonHandler;
use super::query::LessonState;
use crate::formats::{ContentBlock, fill};
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_engine::sim::EntryKind;
use slotlab_what_if::checks::{CheckValue, Expression};
use std::collections::BTreeMap;
use std::convert::Infallible;

/// The maximum number of output lines shown.
const MAX_LINES: usize = 14;

/// The distinct lines printed so far that contain one of these words.
pub(crate) fn matching_lines(run: &Run, words: &[String]) -> Vec<String> {
    let mut text = String::new();
    for entry in run.log() {
        if let EntryKind::Output(output) = &entry.kind {
            text += &String::from_utf8_lossy(&output.bytes);
        }
    }
    let has_word = |line: &&str| words.iter().any(|word| line.contains(word.as_str()));
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines().filter(has_word).map(strip_ansi) {
        if !lines.contains(&line) {
            lines.push(line);
        }
    }
    if MAX_LINES < lines.len() {
        lines.truncate(MAX_LINES);
        lines.push("…".into());
    }
    lines
}

/// Removes ANSI colour codes from a line.
fn strip_ansi(line: &str) -> String {
    let mut plain = String::new();
    let mut is_in_escape = false;
    for letter in line.chars() {
        match letter {
            '\u{1b}' => is_in_escape = true,
            'm' if is_in_escape => is_in_escape = false,
            _ if is_in_escape => {}
            _ => plain.push(letter),
        }
    }
    plain
}

/// The values in a part's explanation, by the text in their braces. An unknown value is `None`.
pub(crate) type ResultValues = BTreeMap<String, Option<CheckValue>>;

impl LessonState<'_> {
    /// Replaces the expressions in braces with their values in the run.
    pub(crate) fn interpolate(self, lang: Lang, when: ValuesAt, sentence: &str) -> String {
        interpolate_with(lang, sentence, |source| self.evaluate(when, source))
    }

    /// Like `interpolate`, but uses the values that were frozen when the part was finished.
    pub(crate) fn interpolate_result(self, lang: Lang, when: ValuesAt, sentence: &str) -> String {
        let frozen_value =
            |source: &str| self.lessons.active.as_ref()?.result.as_ref()?.get(source).cloned();
        interpolate_with(lang, sentence, |source| {
            frozen_value(source).or_else(|| self.evaluate(when, source))
        })
    }

    /// The value of an expression. `None` if it cannot be evaluated, and `Some(None)` if its value is unknown.
    pub(crate) fn evaluate(self, when: ValuesAt, source: &str) -> Option<Option<CheckValue>> {
        let expression = Expression::read_value(source, 0).ok()?;
        self.with_check_context_at(when, |context| {
            (!expression.is_unknown(context)).then(|| expression.value(context))
        })
    }

    /// Evaluates the values in the part's explanation. `None` for a part without a rule, score or debrief, whose explanation
    /// stays live.
    fn result_values(self) -> Option<ResultValues> {
        let part = self
            .part()
            .filter(|it| it.rule.is_some() || it.score.is_some() || it.view.is_incident)?;
        let paragraphs = part
            .after_task
            .iter()
            .filter_map(|it| if let ContentBlock::Text(it) = it { Some(it) } else { None });
        let mut values = ResultValues::new();
        for paragraph in paragraphs.chain(&part.details) {
            interpolate_with(Lang::En, paragraph, |source| {
                values
                    .extend(self.evaluate(ValuesAt::Now, source).map(|it| (source.to_owned(), it)));
                None
            });
        }
        Some(values)
    }
}

impl LessonHandler<'_> {
    /// Keeps the values of the open part's explanation as they are at the cursor.
    pub(crate) fn freeze_result(&mut self) {
        if !self.lessons.is_headless {
            let values = self.lesson_state().result_values();
            self.lessons.active.iter_mut().for_each(|at| at.result.clone_from(&values));
        }
    }
}

/// Replaces the expressions in braces. `value` returns `None` for one that cannot be evaluated, and `Some(None)` for an
/// unknown value.
fn interpolate_with(
    lang: Lang,
    sentence: &str,
    mut value: impl FnMut(&str) -> Option<Option<CheckValue>>,
) -> String {
    let as_text = |it: Option<CheckValue>| it.map_or_else(|| "?".into(), |it| shown(lang, &it));
    let filled =
        fill(sentence, |it| Ok::<_, Infallible>(value(it).map(as_text).unwrap_or_default()));
    filled.ok().flatten().unwrap_or_else(|| sentence.to_owned())
}

pub(crate) fn shown(lang: Lang, value: &CheckValue) -> String {
    match value {
        CheckValue::Text(text) if text.is_empty() => word(lang, "lesson-nobody"),
        CheckValue::Text(text) => text.clone(),
        CheckValue::Number(number) => number.to_string(),
        // Use milliseconds, since the short wait of a manual failover would read as 0.0 seconds.
        CheckValue::Duration(micros @ 1..100_000) => text(
            lang,
            "story-milliseconds",
            &[("n", format!("{:.1}", *micros as f64 / 1e3).into())],
        ),
        CheckValue::Duration(micros) => {
            let number = match micros % 1_000_000 {
                0 => format!("{}", micros / 1_000_000),
                _ => format!("{:.1}", *micros as f64 / 1e6),
            };
            text(lang, "story-seconds", &[("n", number.into())])
        }
        CheckValue::Bool(_) => String::new(),
    }
}
