//! The `answer` block: questions whose answer the student types and the engine looks up when the part begins.

mod free_text;
pub(crate) mod key;
pub(crate) mod names;
mod quantities;
pub(crate) mod words;

use super::{Lesson, Task};
use serde::{Deserialize, Serialize};
use slotlab_what_if::checks::check_value::CheckValue;
use slotlab_what_if::checks::error::LessonError;
use slotlab_what_if::checks::expression::Expression;
use slotlab_what_if::checks::tokens::{parse_duration, split_at_arrow};
use std::fmt;

const DEFAULT_TRIES: usize = 3;
const MAX_TRIES: usize = 20;
/// The page shows durations in tenths of a second.
const TOLERANCE_US: u64 = 50_000;
/// The answer that stands for an empty text, such as the owner of an unassigned slot.
const NONE: &str = "none";

/// The answers that `choices: causes` offers. Hand-ins store these names.
const CAUSES: [&str; 10] = [
    "hot-hash-tag",
    "full-master",
    "unassigned-slot",
    "open-slot",
    "lost-shard",
    "lost-majority",
    "frozen-master",
    "blocked-bus-port",
    "wrong-address",
    "stale-slot-map",
];

/// A graded question.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct TypedQuestion {
    /// The question.
    pub text: String,
    /// The expression that gives its answer.
    pub value: Expression,
    /// The answers to choose from; empty if the answer is typed freely.
    pub choices: Vec<String>,
    /// Whether its choices are the causes of incidents, which the page translates.
    pub(crate) asks_for_cause: bool,
    /// How many answers count in assigned work.
    pub tries: usize,
    /// Its line in the file.
    pub line: usize,
}

/// Reads the block that begins in line `start`.
#[inline(never)]
pub(super) fn parse(
    start: usize,
    lines: &[(usize, &str)],
) -> Result<Vec<TypedQuestion>, LessonError> {
    let (mut questions, mut tries) = (Vec::<TypedQuestion>::new(), DEFAULT_TRIES);
    for &(line, text) in lines {
        let (text, error) = (text.trim(), |id| LessonError::new(line, id));
        if let Some(question) = text.strip_prefix("- ") {
            let (text, value) = split_at_arrow(question).ok_or(error("wrong-question-line"))?;
            let (text, value) = (text.trim().to_owned(), Expression::read_value(value, line)?);
            let (choices, asks_for_cause) = (Vec::new(), false);
            questions.push(TypedQuestion { text, value, choices, asks_for_cause, tries, line });
        } else if let ("choices: causes", Some(last)) = (text, questions.last_mut()) {
            (last.choices, last.asks_for_cause) = (CAUSES.map(str::to_owned).into(), true);
        } else if let (Some(choice), Some(last)) = (text.strip_prefix("* "), questions.last_mut()) {
            let choice = choice.trim().trim_matches('`').to_owned();
            if !last.choices.contains(&choice) {
                last.choices.push(choice);
            }
        } else if let Some(count) = text.strip_prefix("tries:") {
            let count = count.trim().parse().ok().filter(|it| (1..=MAX_TRIES).contains(it));
            tries = count.ok_or(error("wrong-question-tries").with("most", MAX_TRIES))?;
        } else {
            return Err(error("wrong-question-line"));
        }
    }
    if questions.is_empty() {
        return Err(LessonError::new(start, "wrong-question-line"));
    }
    Ok(questions.into_iter().map(|it| TypedQuestion { tries, ..it }).collect())
}

impl Lesson {
    /// The graded questions of a part.
    pub fn questions(&self, part: usize) -> &[TypedQuestion] {
        self.parts.get(part).map_or(&[], |part| &part.questions)
    }

    /// The wording of a part's goals and then of its questions, in the order in which a grade lists them.
    pub fn goal_texts(&self, part: usize) -> Vec<String> {
        let Some(Task::Exercise(exercise)) = self.parts.get(part).map(|it| &it.task) else {
            return Vec::new();
        };
        let goals = exercise.goals.iter().map(|(text, _)| text.clone());
        goals.chain(self.questions(part).iter().map(|it| it.text.clone())).collect()
    }
}

/// The right answer to a question. It displays as a text that it accepts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum ExpectedAnswer {
    /// Yes or no.
    YesOrNo(bool),
    /// A whole number.
    Number(i64),
    /// A duration in microseconds.
    Duration(u64),
    /// A text, such as a server's name.
    Text(String),
    /// A key's name or value, in which every character counts.
    Exact(String),
}

impl TypedQuestion {
    /// The right answer, if the file states it as a text.
    pub(crate) fn literal_answer(&self) -> Option<&str> {
        match &self.value {
            Expression::Literal(CheckValue::Text(text)) => Some(text),
            _ => None,
        }
    }

    /// The right answer, given the value of the question's expression.
    pub(crate) fn expected(&self, value: CheckValue) -> ExpectedAnswer {
        match (&self.value, value) {
            (Expression::Call(function, _), CheckValue::Text(text))
                if function.returns_data && !unquoted(&text).is_empty() =>
            {
                ExpectedAnswer::Exact(text)
            }
            (_, value) => ExpectedAnswer::new(value),
        }
    }
}

impl ExpectedAnswer {
    /// The answer for the value of a question's expression.
    pub fn new(value: CheckValue) -> ExpectedAnswer {
        match value {
            CheckValue::Bool(holds) => ExpectedAnswer::YesOrNo(holds),
            CheckValue::Number(number) => ExpectedAnswer::Number(number),
            CheckValue::Duration(micros) => ExpectedAnswer::Duration(micros),
            CheckValue::Text(text) if normalized_answer(&text).is_empty() => {
                ExpectedAnswer::Text(NONE.into())
            }
            CheckValue::Text(text) => ExpectedAnswer::Text(text),
        }
    }

    /// Whether a bare answer is right; None if it is empty or of another type. The page and grading also read
    /// sentences, and the other names that a node has in its cluster.
    pub fn accepts(&self, answer: &str) -> Option<bool> {
        let typed = Some(normalized_answer(answer)).filter(|it| !it.is_empty())?;
        match self {
            ExpectedAnswer::YesOrNo(holds) => {
                ["yes", "no"].contains(&&*typed).then(|| (typed == "yes") == *holds)
            }
            ExpectedAnswer::Number(number) => Some(whole_number(&typed)? == *number),
            ExpectedAnswer::Duration(micros) => {
                Some(parse_duration(&typed)?.abs_diff(*micros) <= TOLERANCE_US.min(micros / 2))
            }
            ExpectedAnswer::Exact(text) => Some(unquoted(answer) == unquoted(text)),
            ExpectedAnswer::Text(text) => {
                let text = normalized_answer(text);
                Some(typed == text || is_other_spelling(&typed, &text))
            }
        }
    }
}

impl fmt::Display for ExpectedAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ExpectedAnswer::YesOrNo(holds) => CheckValue::Bool(*holds).to_plain().fmt(f),
            ExpectedAnswer::Number(number) => number.fmt(f),
            ExpectedAnswer::Duration(micros) => CheckValue::Duration(*micros).to_plain().fmt(f),
            ExpectedAnswer::Text(text) | ExpectedAnswer::Exact(text) => text.fmt(f),
        }
    }
}

/// Whether `typed` is the address or container of a node that is named by its port, or `zone-a` as `zone a` or `a`.
fn is_other_spelling(typed: &str, name: &str) -> bool {
    if let Some((kind @ ("node" | "host" | "zone"), suffix)) = name.split_once('-') {
        return typed.strip_prefix(kind).unwrap_or(typed).trim_start() == suffix;
    }
    let is_host = |it: &str| it == "localhost" || it.parse::<std::net::Ipv4Addr>().is_ok();
    let is_prefix =
        |it: &str| matches!(it, "redis-" | "node ") || it.strip_suffix(':').is_some_and(is_host);
    let without_bus_port = typed.split('@').next().unwrap_or(typed);
    name.parse::<u16>().is_ok() && without_bus_port.strip_suffix(name).is_some_and(is_prefix)
}

fn unquoted(text: &str) -> &str {
    text.trim().trim_matches(['"', '\'', '`', '\u{201c}', '\u{201d}']).trim()
}

/// Without case, outer quotes and extra spaces, and with a plain hyphen in a range.
pub(crate) fn normalized_answer(text: &str) -> String {
    let text = unquoted(text).to_lowercase();
    let spaced = |it: &str| it.split_whitespace().collect::<Vec<_>>().join(" ");
    text.split(['-', '\u{2013}', '~']).map(spaced).collect::<Vec<_>>().join("-")
}

/// `5461`, `5,461`, or `(integer) 5461` as redis-cli prints it.
fn whole_number(text: &str) -> Option<i64> {
    const KOREAN_COUNTERS: [char; 3] = ['\u{ac1c}', '\u{bc88}', '\u{b300}'];
    let text = text.trim_start_matches("(integer)").trim_end_matches(KOREAN_COUNTERS).trim();
    let has_thousands = text.split(',').skip(1).all(|group| group.len() == 3);
    text.replace(',', "").parse().ok().filter(|_| has_thousands)
}
