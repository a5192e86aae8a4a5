//! Parses the `predict`, `check`, `mistake` and `why` blocks.

use super::blocks::Lines;
use super::fill::fill;
use super::lesson::Mistake;
use super::lines::script;
use super::{Exercise, Prediction, WhyQuestion};
use slotlab_what_if::checks::error::LessonError;
use slotlab_what_if::checks::expression::Expression;

/// Validates the `{…}` expressions in a text, so that errors are found when the file is parsed.
pub(super) fn check_values(text: &str, line: usize) -> Result<(), LessonError> {
    let read = |expression: &str| Expression::read_value(expression, line).map(|_| String::new());
    match fill(text, read)? {
        Some(_) => Ok(()),
        None => Err(LessonError::new(line, "wrong-open-brace")),
    }
}

/// Parses a line of the form `text => check`.
pub(super) fn labelled_check(line: usize, text: &str) -> Result<(String, Expression), LessonError> {
    let (description, expression) = slotlab_what_if::checks::tokens::split_at_arrow(text)
        .ok_or_else(|| LessonError::new(line, "wrong-no-arrow"))?;
    check_values(description, line)?;
    Ok((description.trim().to_owned(), Expression::read(expression, line)?))
}

pub(super) fn predict(line: usize, lines: &Lines<'_>) -> Result<Prediction, LessonError> {
    let mut predict = Prediction { question: String::new(), choices: Vec::new(), run: Vec::new() };
    let mut run = Vec::new();
    for &(line, text) in lines {
        if let Some(choice) = text.strip_prefix("- ") {
            predict.choices.push(labelled_check(line, choice)?);
        } else if let Some(script_line) = text.strip_prefix("> ") {
            run.push((line, script_line));
        } else if predict.choices.is_empty() {
            predict.question = format!("{} {}", predict.question, text.trim()).trim().to_owned();
        } else {
            return Err(LessonError::new(line, "wrong-predict-line"));
        }
    }
    predict.run = script(&run)?;
    if predict.choices.len() < 2 || predict.question.is_empty() || predict.run.is_empty() {
        let error_id = "wrong-predict";
        return Err(LessonError::new(line, error_id));
    }
    Ok(predict)
}

pub(super) fn check(lines: &Lines<'_>) -> Result<Exercise, LessonError> {
    let mut exercise = Exercise::default();
    for &(line, text) in lines {
        if let Some(goal) = text.strip_prefix("- ") {
            exercise.goals.push(labelled_check(line, goal)?);
        } else if let Some(rule) = text.strip_prefix("! ") {
            exercise.rules.push(labelled_check(line, rule)?);
        } else {
            let error_id = "wrong-check-line";
            return Err(LessonError::new(line, error_id));
        }
    }
    Ok(exercise)
}

pub(super) fn why(line: usize, lines: &Lines<'_>) -> Result<WhyQuestion, LessonError> {
    let mut why = WhyQuestion::default();
    let mut right_index = None;
    for (_, text) in lines {
        if let Some(description) = text.strip_prefix("> ") {
            why.explanation =
                format!("{} {}", why.explanation, description.trim()).trim().to_owned();
        } else if let Some(choice) = text.strip_prefix("- ").or(text.strip_prefix("* ")) {
            if text.starts_with('*') {
                right_index = Some(why.choices.len());
            }
            why.choices.push(choice.trim().to_owned());
        } else {
            why.question = format!("{} {}", why.question, text.trim()).trim().to_owned();
        }
    }
    why.correct_index = right_index.ok_or_else(|| LessonError::new(line, "wrong-no-right"))?;
    Ok(why)
}

pub(super) fn mistakes(lines: &Lines<'_>) -> Result<Vec<Mistake>, LessonError> {
    let mistake = |&(line, text): &(usize, &str)| match text.split_once(' ') {
        Some((sign @ ("-" | "+"), text)) => {
            let (text, check) = labelled_check(line, text)?;
            Ok(Mistake { text, check, is_progress: sign == "+" })
        }
        _ => Err(LessonError::new(line, "wrong-mistake-line")),
    };
    lines.iter().map(mistake).collect()
}
