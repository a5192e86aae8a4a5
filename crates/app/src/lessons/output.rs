//! Fills a lesson's text with data from the run: the lines of an `output` block, and the values of expressions in
//! braces.

use super::When;
use super::handler::LessonHandler;
use super::query::LessonState;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_engine::sim::EntryKind;
use slotlab_what_if::checks::{Evaluated, Expression};
use crate::formats::{Piece, fill};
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
    let is_meant = |line: &&str| words.iter().any(|word| line.contains(word.as_str()));
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines().filter(is_meant).map(plain) {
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
fn plain(line: &str) -> String {
    let mut said = String::new();
    let mut inside = false;
    for letter in line.chars() {
        match letter {
            '\u{1b}' => inside = true,
            'm' if inside => inside = false,
            _ if inside => {}
            _ => said.push(letter),
        }
    }
    said
}

/// The values in a part's explanation, by the text in their braces. An unknown value is `None`.
pub(crate) type ResultValues = BTreeMap<String, Option<Evaluated>>;

impl LessonState<'_> {
    /// Replaces the expressions in braces with their values in the run.
    pub(crate) fn filled(self, lang: Lang, when: When, sentence: &str) -> String {
        fill_with(lang, sentence, |source| self.evaluate(when, source))
    }

    /// Like `filled`, but uses the values that were frozen when the part was finished.
    pub(crate) fn filled_result(self, lang: Lang, when: When, sentence: &str) -> String {
        let kept = |source: &str| self.class.at.as_ref()?.result.as_ref()?.get(source).cloned();
        fill_with(lang, sentence, |source| kept(source).or_else(|| self.evaluate(when, source)))
    }

    fn evaluate(self, when: When, source: &str) -> Option<Option<Evaluated>> {
        let value = Expression::read_value(source, 0).ok()?;
        self.with_seen_at(when, |seen| (!value.is_unknown(seen)).then(|| value.value(seen)))
    }

    /// Evaluates the values in the part's explanation. `None` for a part without a rule or score, whose explanation
    /// stays live.
    fn result_values(self) -> Option<ResultValues> {
        let part = self.part().filter(|it| it.rule.is_some() || it.score.is_some())?;
        let paragraphs = part
            .after
            .iter()
            .filter_map(|it| if let Piece::Text(it) = it { Some(it) } else { None });
        let mut values = ResultValues::new();
        for paragraph in paragraphs.chain(&part.details) {
            fill_with(Lang::En, paragraph, |source| {
                values.extend(self.evaluate(When::Now, source).map(|it| (source.to_owned(), it)));
                None
            });
        }
        Some(values)
    }
}

impl LessonHandler<'_> {
    /// Keeps the values of the open part's explanation as they are at the cursor.
    pub(crate) fn keep_result(&mut self) {
        if !self.class.is_headless {
            let values = self.lesson_state().result_values();
            self.class.at.iter_mut().for_each(|at| at.result.clone_from(&values));
        }
    }
}

/// Replaces the expressions in braces. `value` returns `None` for one that cannot be evaluated, and `Some(None)` for an
/// unknown value.
fn fill_with(
    lang: Lang,
    sentence: &str,
    mut value: impl FnMut(&str) -> Option<Option<Evaluated>>,
) -> String {
    let as_text = |it: Option<Evaluated>| it.map_or_else(|| "?".into(), |it| shown(lang, &it));
    let filled =
        fill(sentence, |it| Ok::<_, Infallible>(value(it).map(as_text).unwrap_or_default()));
    filled.ok().flatten().unwrap_or_else(|| sentence.to_owned())
}

pub(crate) fn shown(lang: Lang, value: &Evaluated) -> String {
    match value {
        Evaluated::Text(text) if text.is_empty() => word(lang, "lesson-nobody"),
        Evaluated::Text(text) => text.clone(),
        Evaluated::Number(number) => number.to_string(),
        // Use milliseconds, since the short wait of a manual failover would read as 0.0 seconds.
        Evaluated::Span(micros @ 1..100_000) => text(
            lang,
            "story-milliseconds",
            &[("n", format!("{:.1}", *micros as f64 / 1e3).into())],
        ),
        Evaluated::Span(micros) => {
            let number = match micros % 1_000_000 {
                0 => format!("{}", micros / 1_000_000),
                _ => format!("{:.1}", *micros as f64 / 1e6),
            };
            text(lang, "story-seconds", &[("n", number.into())])
        }
        Evaluated::Truth(_) => String::new(),
    }
}
