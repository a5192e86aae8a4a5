//! The `score` block: the number that a solution should keep low.

use super::blocks::Lines;
use slotlab_what_if::checks::error::LessonError;
use slotlab_what_if::checks::expression::Expression;
use slotlab_what_if::checks::tokens::split_at_arrow;
use slotlab_what_if::checks::{CheckContext, CheckValue, ExpressionType};

/// The placeholder for the number in a unit.
const NUMBER: &str = "{n}";

/// How a task is scored. Lower is better.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Score {
    pub(crate) label: String,
    pub(crate) value: Expression,
    /// The score of the author's solution.
    pub(crate) par: u64,
    /// The highest score that solves the task.
    pub(crate) budget: Option<u64>,
    /// The singular and the plural.
    unit: [String; 2],
}

impl Score {
    pub(super) fn parse(start: usize, lines: &Lines<'_>) -> Result<Score, LessonError> {
        let (mut measure, mut par, mut budget, mut unit) = (None, None, None, None);
        for &(line, text) in lines {
            let (name, value) = field(text);
            let number = || {
                let error = LessonError::new(line, "wrong-number").with("name", name);
                value.parse::<u64>().map_err(|_| error.with("found", value))
            };
            let is_repeated = match name {
                "-" => measure.replace(parse_measure(line, value)?).is_some(),
                "par" => par.replace(number()?).is_some(),
                "budget" => budget.replace(number()?).is_some(),
                "unit" => unit.replace(parse_unit(line, value)?).is_some(),
                _ => {
                    return Err(LessonError::unknown(
                        line,
                        "wrong-name",
                        name,
                        ["par", "budget", "unit"],
                    ));
                }
            };
            if is_repeated {
                return Err(LessonError::repeated(line, name));
            }
            if par.zip(budget).is_some_and(|(par, budget)| budget < par) {
                return Err(LessonError::new(line, "wrong-score-budget"));
            }
        }
        let ((label, value), par) =
            measure.zip(par).ok_or_else(|| LessonError::new(start, "wrong-score"))?;
        Ok(Score { label, value, par, budget, unit: unit.unwrap_or([NUMBER; 2].map(String::from)) })
    }

    /// The part of a line that affects a grade, for the digest. Par does not, so it can be corrected after a task was
    /// assigned.
    pub(super) fn digest_line(text: &str) -> Option<&str> {
        match field(text) {
            ("-", measure) => split_at_arrow(measure).map(|it| it.1),
            ("budget", value) => Some(value),
            _ => None,
        }
    }

    /// The run's score, or `None` if it is unknown or negative.
    pub(crate) fn of(&self, context: &CheckContext<'_>) -> Option<u64> {
        let CheckValue::Number(score) = self.value.value(context) else { return None };
        u64::try_from(score).ok().filter(|_| !self.value.is_unknown(context))
    }

    pub(crate) fn allows(&self, score: u64) -> bool {
        self.budget.is_none_or(|budget| score <= budget)
    }

    /// A score with its unit: "4096 slots".
    pub(crate) fn amount(&self, score: u64) -> String {
        self.unit[usize::from(score != 1)].replace(NUMBER, &score.to_string())
    }
}

/// Splits `name: value`. A line that starts with `- ` has the name `-`.
fn field(text: &str) -> (&str, &str) {
    let measure = text.trim().strip_prefix("- ").map(|it| ("-", it));
    let (name, value) = measure.or_else(|| text.split_once(':')).unwrap_or((text, ""));
    (name.trim(), value.trim())
}

fn parse_measure(line: usize, text: &str) -> Result<(String, Expression), LessonError> {
    let (label, value) = split_at_arrow(text)
        .filter(|it| !it.0.trim().is_empty())
        .ok_or_else(|| LessonError::new(line, "wrong-score"))?;
    match Expression::read_value(value, line)? {
        value @ Expression::Call(function, _) if function.result_type == ExpressionType::Number => {
            Ok((label.trim().to_owned(), value))
        }
        _ => Err(LessonError::new(line, "wrong-score-type")),
    }
}

/// Parses the singular and the plural, as in `{n} slot | {n} slots`. A single form serves as both.
fn parse_unit(line: usize, text: &str) -> Result<[String; 2], LessonError> {
    let forms: [&str; 2] = text.split_once('|').unwrap_or((text, text)).into();
    if forms.iter().any(|it| !it.contains(NUMBER) || it.contains('|')) {
        return Err(LessonError::new(line, "wrong-score-unit"));
    }
    Ok(forms.map(|it| it.trim().to_owned()))
}
