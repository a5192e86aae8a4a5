//! What a lesson's text takes from the run: the lines of an `output` block, and the values in braces.

use super::When;
use super::query::LessonState;
use crate::app::run::Run;
use crate::say::{Lang, text, word};
use crate::sim::What;
use crate::teach::{Evaluated, Expression, fill};
use std::convert::Infallible;

/// More lines of a program are no example.
const MAX_LINES: usize = 14;

/// The distinct lines printed so far that contain one of these words.
pub(crate) fn matching_lines(run: &Run, words: &[String]) -> Vec<String> {
    let mut text = String::new();
    for entry in run.log() {
        if let What::Output(output) = &entry.what {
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

/// Without the colours that a terminal shows.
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

impl LessonState<'_> {
    /// A sentence with values of the run where it has braces.
    pub(crate) fn filled(self, lang: Lang, when: When, sentence: &str) -> String {
        let value = |source: &str| {
            let value = Expression::read_value(source, 0).ok()?;
            self.with_seen_at(when, |seen| {
                if value.is_unknown(seen) {
                    "?".to_owned()
                } else {
                    shown(lang, &value.value(seen))
                }
            })
        };
        let filled = fill(sentence, |it| Ok::<_, Infallible>(value(it).unwrap_or_default()));
        filled.ok().flatten().unwrap_or_else(|| sentence.to_owned())
    }
}

pub(crate) fn shown(lang: Lang, value: &Evaluated) -> String {
    match value {
        Evaluated::Text(text) if text.is_empty() => word(lang, "lesson-nobody"),
        Evaluated::Text(text) => text.clone(),
        Evaluated::Number(number) => number.to_string(),
        // In tenths of a second the wait of a handover would read 0.0.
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
