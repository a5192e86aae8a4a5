//! The `values` block: values that are drawn for each student and replace `${name}` before the file is parsed.
//!
//! They depend only on the block, the name and the assignment, so correcting a check changes nobody's task. The order in
//! which random numbers are used is part of the hand-in format.

mod formula;
mod functions;

use super::blocks::{BlockKind, blocks};
use super::digest::seed_of;
use super::student_name::canonical_name;
use slotlab_common::primitives::{Rng, Seed};
use slotlab_what_if::checks::check_value::CheckValue;
use slotlab_what_if::checks::error::LessonError;
use slotlab_what_if::checks::tokens::{ExpressionToken, tokens};

/// The student and the variant whose values are shown where there is no student.
pub(crate) const SAMPLE: (&str, &str) = ("0", "practice");
/// The number of attempts to draw all values before a `require` line counts as impossible.
const MAX_ROUNDS: usize = 1_000;
const MAX_LINES: usize = 100;
const MAX_VALUE_BYTES: usize = 4_000;
const MAX_FILE_BYTES: usize = 1_000_000;

/// The lines of a file's `values` block with their numbers, without comments.
pub(super) fn definitions(text: &str) -> Vec<(usize, String)> {
    let is_start = |line: &str| line.strip_prefix("```").is_some_and(|it| it.trim() == "values");
    if !text.lines().any(is_start) {
        return Vec::new();
    }
    let lines = blocks(text, 1).unwrap_or_default().into_iter().flat_map(|it| match it.kind {
        BlockKind::Fence("values", lines) => lines,
        _ => Vec::new(),
    });
    lines
        .map(|(line, text)| (line, text.trim().to_owned()))
        .filter(|it| !it.1.starts_with('#'))
        .collect()
}

/// The file with this student's values, line for line; None if it draws none.
#[inline(never)]
pub(super) fn substitute(
    text: &str,
    definitions: &[(usize, String)],
    student: (&str, &str),
) -> Result<Option<String>, LessonError> {
    if definitions.is_empty() {
        return Ok(None);
    }
    let values = DrawnValues::of(definitions, student)?;
    let mut file = String::new();
    for (line, text) in (1..).zip(text.lines()) {
        if definitions.iter().any(|it| it.0 == line) {
            file += text;
        } else {
            values.interpolate(line, text, &mut file, MAX_FILE_BYTES)?;
        }
        file.push('\n');
    }
    Ok(Some(file))
}

/// The error for a line that has a formula in `${…}`. It is asked for only when that line is invalid, because the shell
/// has such expansions too.
pub(super) fn formula_error(
    text: &str,
    definitions: &[(usize, String)],
    line: usize,
) -> Option<LessonError> {
    let text = text.lines().nth(line.checked_sub(1)?).filter(|_| !definitions.is_empty())?;
    let mut expansions = text.split("${").skip(1).filter_map(|it| Some(it.split_once('}')?.0));
    let formula = expansions.find(|it| !is_name(it))?;
    Some(LessonError::new(line, "wrong-values-formula").with("found", format!("${{{formula}}}")))
}

impl super::Lesson {
    /// The names and values that a student gets; empty if they cannot be drawn.
    pub(crate) fn drawn_values(&self, name: &str, variant: &str) -> Vec<(String, String)> {
        let values = DrawnValues::of(&self.values, (name, variant)).unwrap_or_default();
        values.0.iter().map(|(name, value)| ((*name).to_owned(), value.to_plain())).collect()
    }
}

/// `name = formula`, or `require formula`, which has no name.
struct ValueStatement<'a> {
    line: usize,
    name: Option<&'a str>,
    formula: Vec<ExpressionToken>,
}

fn statements<'a>(lines: &'a [(usize, String)]) -> Result<Vec<ValueStatement<'a>>, LessonError> {
    if let Some((line, _)) = lines.get(MAX_LINES) {
        return Err(LessonError::new(*line, "wrong-values-count").with("most", MAX_LINES));
    }
    let mut parsed: Vec<ValueStatement<'_>> = Vec::new();
    for &(line, ref text) in lines {
        let (name, formula) = match (text.strip_prefix("require "), text.split_once('=')) {
            (Some(condition), _) => (None, condition),
            (None, Some((name, formula))) if is_name(name.trim()) => (Some(name.trim()), formula),
            _ => return Err(LessonError::new(line, "wrong-values-line")),
        };
        if let Some(name) = name.filter(|_| parsed.iter().any(|it| it.name == name)) {
            return Err(LessonError::new(line, "wrong-values-twice").with("name", name));
        }
        parsed.push(ValueStatement { line, name, formula: tokens(formula, line)? });
    }
    Ok(parsed)
}

fn is_name(text: &str) -> bool {
    text.starts_with(char::is_alphabetic) && text.chars().all(|c| c.is_alphanumeric() || c == '_')
}

#[derive(Default)]
struct DrawnValues<'a>(Vec<(&'a str, CheckValue)>);

impl<'a> DrawnValues<'a> {
    fn of(
        definitions: &'a [(usize, String)],
        (name, variant): (&str, &str),
    ) -> Result<Self, LessonError> {
        let source: Vec<&str> = definitions.iter().map(|it| &*it.1).chain([variant]).collect();
        let seed = Seed(seed_of(&canonical_name(name), &source.join("\n")));
        DrawnValues::draw(&statements(definitions)?, seed)
    }

    fn draw(statements: &[ValueStatement<'a>], seed: Seed) -> Result<Self, LessonError> {
        let mut rng = Rng::new(seed, 0);
        let mut unmet_line = 0;
        'round: for _ in 0..MAX_ROUNDS {
            let mut values = DrawnValues::default();
            for statement in statements {
                match (statement.name, formula::evaluate(statement, &values, &mut rng)?) {
                    (Some(name), value) => values.0.push((name, value)),
                    (None, CheckValue::Bool(true)) => {}
                    (None, CheckValue::Bool(false)) => {
                        unmet_line = unmet_line.max(statement.line);
                        continue 'round;
                    }
                    (None, _) => return Err(LessonError::new(statement.line, "wrong-values-line")),
                }
            }
            return Ok(values);
        }
        Err(LessonError::new(unmet_line, "wrong-values-require").with("most", MAX_ROUNDS))
    }

    fn get(&self, line: usize, name: &str) -> Result<&CheckValue, LessonError> {
        let known = self.0.iter().map(|it| it.0);
        let value = self.0.iter().find(|it| it.0 == name).map(|it| &it.1);
        value.ok_or_else(|| LessonError::unknown(line, "wrong-values-name", name, known))
    }

    /// Appends `text` with each `${name}` replaced. Other forms, such as the shell's `${x:-1}`, stay.
    fn interpolate(
        &self,
        line: usize,
        text: &str,
        out: &mut String,
        max_bytes: usize,
    ) -> Result<(), LessonError> {
        for (index, piece) in text.split("${").enumerate() {
            match piece.split_once('}').filter(|(name, _)| is_name(name)) {
                _ if index == 0 => out.push_str(piece),
                Some((name, rest)) => out.extend([&self.get(line, name)?.to_plain(), rest]),
                None => out.extend(["${", piece]),
            }
            if max_bytes < out.len() {
                return Err(too_long(line, max_bytes));
            }
        }
        Ok(())
    }
}

fn too_long(line: usize, max_bytes: usize) -> LessonError {
    LessonError::new(line, "wrong-values-long").with("most", max_bytes)
}
