//! The hand-ins of a class in words: a table for the page, for a terminal, and for a spreadsheet.
//!
//! Absent: what counts as solved (`session::class::grade`).

pub use slotlab_seam::view::grades::{Bars, GradeOutcome, GradeRow};

use crate::export::cell;
use crate::say::{Arg, Lang, text, word};
use crate::session::class::grade::{Grade, Guess, Wrong};
use crate::session::class::marks::{ClassMarks, Marked};
use crate::teach::hand_in::Trouble;
use crate::teach::{Lesson, Task};
use std::fmt::Write;

/// The columns, in their order.
pub const COLUMNS: [&str; 8] = [
    "grade-name",
    "grade-result",
    "grade-way",
    "grade-hints",
    "grade-time",
    "grade-predicted",
    "grade-wrong",
    "grade-notes",
];

/// A row for each hand-in.
pub fn rows(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> Vec<GradeRow> {
    (0..marks.0.len()).map(|nth| row(lang, exercise, marks, nth)).collect()
}

fn row(lang: Lang, exercise: &Lesson, marks: &ClassMarks, nth: usize) -> GradeRow {
    let Marked { from, came, .. } = &marks.0[nth];
    match came {
        Ok(grade) => graded(lang, exercise, marks, nth, grade),
        Err(trouble) => GradeRow {
            nth,
            name: from.clone(),
            came: GradeOutcome::Refused,
            result: word(lang, "grade-refused"),
            way: self::trouble(lang, trouble),
            hints: 0,
            seconds: 0,
            time: String::new(),
            predicted: String::new(),
            wrong: String::new(),
            notes: Vec::new(),
            link: None,
            checks: Vec::new(),
        },
    }
}

fn graded(
    lang: Lang,
    exercise: &Lesson,
    marks: &ClassMarks,
    nth: usize,
    grade: &Grade,
) -> GradeRow {
    let came = if grade.is_solved() { GradeOutcome::Solved } else { GradeOutcome::NotYet };
    let ways: Vec<&str> =
        grade.tasks.iter().flat_map(|task| &task.way).map(String::as_str).collect();
    let right = grade.guesses.iter().filter(|own| own.guess.is_some() && own.guess == own.happened);
    let args = [("right", Arg::from(right.count())), ("of", grade.guesses.len().into())];
    let seconds = grade.hand.seconds;
    GradeRow {
        nth,
        name: grade.hand.name.clone(),
        came,
        result: word(
            lang,
            if came == GradeOutcome::Solved { "grade-solved" } else { "grade-not-yet" },
        ),
        way: if ways.is_empty() { word(lang, "grade-nothing") } else { few(&ways) },
        hints: grade.hints(),
        seconds,
        time: format!("{}:{:02}", seconds / 60, seconds % 60),
        predicted: if grade.guesses.is_empty() {
            String::new()
        } else {
            text(lang, "grade-right", &args)
        },
        wrong: grade.wrong().map(|own| wrong(lang, exercise, grade, own)).unwrap_or_default(),
        notes: notes(lang, marks, nth, grade),
        link: grade.tasks.iter().rev().find(|task| !task.link.is_empty()).map(|t| t.link.clone()),
        checks: checks(exercise, grade),
    }
}

/// What was done, with what was done again counted.
fn few(ways: &[&str]) -> String {
    /// More say no more.
    const MOST: usize = 6;
    let mut said: Vec<(&str, usize)> = Vec::new();
    for way in ways {
        match said.last_mut() {
            Some((last, count)) if last == way => *count += 1,
            _ => said.push((way, 1)),
        }
    }
    let more = MOST < said.len();
    let one = |(way, count): &(&str, usize)| match count {
        1 => (*way).to_owned(),
        _ => format!("{way} (×{count})"),
    };
    let said: Vec<String> = said.iter().take(MOST).map(one).collect();
    format!("{}{}", said.join(", "), if more { ", …" } else { "" })
}

fn wrong(lang: Lang, exercise: &Lesson, grade: &Grade, wrong: &Wrong) -> String {
    match wrong {
        Wrong::Refused(did, says) => format!("{did}: {says}"),
        Wrong::Broke(did, nth) => {
            let rule = grade.tasks.iter().find(|task| task.wrong.as_ref() == Some(wrong));
            let rule = rule.and_then(|task| match &exercise.parts.get(task.part)?.task {
                Task::Exercise(own) => own.rules.get(*nth).map(|(says, _)| plain(says)),
                _ => None,
            });
            let args =
                [("did", Arg::from(did.as_str())), ("rule", rule.unwrap_or_default().into())];
            text(lang, "grade-broke", &args)
        }
    }
}

fn notes(lang: Lang, marks: &ClassMarks, nth: usize, grade: &Grade) -> Vec<String> {
    let mut notes = Vec::new();
    let like = marks.like(nth);
    if !like.is_empty() {
        /// A run that went through the whole class needs no list of it in every row.
        const NAMED: usize = 5;
        let mut names: Vec<String> =
            like.iter().take(NAMED).map(|&other| marks.0[other].from.clone()).collect();
        names.extend((NAMED < like.len()).then(|| format!("+{}", like.len() - NAMED)));
        notes.push(text(lang, "grade-same", &[("who", names.join(", ").into())]));
    } else if grade.is_borrowed {
        notes.push(word(lang, "grade-borrowed"));
    }
    let namesakes = |some: &[Marked]| some.iter().filter(|it| it.from == grade.hand.name).count();
    if let of @ 2.. = namesakes(&marks.0) {
        let args = [("nth", namesakes(&marks.0[..=nth]).into()), ("of", of.into())];
        notes.push(text(lang, "grade-again", &args));
    }
    if grade.tasks.iter().any(|task| task.same == Some(false)) {
        notes.push(word(lang, "grade-differs"));
    }
    notes
}

fn checks(exercise: &Lesson, grade: &Grade) -> Vec<(String, bool)> {
    let of_task = |task: &crate::session::class::grade::Judged| {
        let Some(Task::Exercise(own)) = exercise.parts.get(task.part).map(|part| &part.task) else {
            return Vec::new();
        };
        let says = own.goals.iter().chain(&own.rules).map(|(says, _)| plain(says));
        says.zip(task.goals.iter().chain(&task.rules).copied()).collect()
    };
    grade.tasks.iter().flat_map(of_task).collect()
}

/// A sentence of a lesson without the marks around its code.
fn plain(says: &str) -> String {
    says.replace('`', "")
}

/// Why a text is no hand-in.
pub fn trouble(lang: Lang, trouble: &Trouble) -> String {
    let id = match trouble {
        Trouble::None => "grade-none",
        Trouble::Damaged => "grade-damaged",
        Trouble::OtherForm => "grade-other-form",
        Trouble::TooMuch => "grade-too-much",
        Trouble::Impossible => "grade-impossible",
        Trouble::OtherExercise => "grade-other-exercise",
    };
    word(lang, id)
}

/// The predictions of the class.
pub fn bars(exercise: &Lesson, marks: &ClassMarks) -> Vec<Bars> {
    let guesses: Vec<&Guess> =
        marks.0.iter().filter_map(|own| own.came.as_ref().ok()).flat_map(|g| &g.guesses).collect();
    let ask = |(part, own): (usize, &crate::teach::Part)| {
        let Task::Predict(predict) = &own.task else { return None };
        let here = || guesses.iter().filter(|guess| guess.part == part);
        let choice = |(nth, (says, _)): (usize, &(String, _))| {
            let guessed = here().filter(|guess| guess.guess == Some(nth)).count();
            (plain(says), guessed, here().filter(|guess| guess.happened == Some(nth)).count())
        };
        let choices = predict.choices.iter().enumerate().map(choice).collect();
        Some(Bars { question: plain(&predict.question), choices })
    };
    exercise.parts.iter().enumerate().filter_map(ask).collect()
}

/// `Two masters down at once: 25 of 29 solved`
pub fn headline(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
    let args = [
        ("title", Arg::from(exercise.title.as_str())),
        ("solved", marks.solved().into()),
        ("of", marks.0.len().into()),
    ];
    text(lang, "grade-headline", &args)
}

/// The table as a terminal shows it.
pub fn told(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
    let head = COLUMNS.map(|id| word(lang, id));
    let rows: Vec<[String; 8]> = rows(lang, exercise, marks).iter().map(GradeRow::cells).collect();
    let width = |nth: usize| {
        let cells = rows.iter().map(|row| &row[nth]).chain([&head[nth]]);
        cells.map(|cell| cell.chars().count()).max().unwrap_or(0)
    };
    let widths: [usize; 8] = std::array::from_fn(width);
    let mut said = headline(lang, exercise, marks) + "\n\n";
    for row in [&head].into_iter().chain(&rows) {
        let mut line = String::new();
        for (cell, width) in row.iter().zip(widths).filter(|(_, width)| *width != 0) {
            // Writing to a string cannot fail.
            _ = write!(line, "{cell:width$}  ");
        }
        said += line.trim_end();
        said.push('\n');
    }
    said
}

/// The table for a spreadsheet: a byte order mark, or else Excel reads Korean wrongly.
pub fn csv(lang: Lang, exercise: &Lesson, marks: &ClassMarks) -> String {
    let mut said = String::from("\u{feff}");
    let head = COLUMNS.map(|id| word(lang, id));
    let rows = rows(lang, exercise, marks);
    for row in [head].into_iter().chain(rows.iter().map(GradeRow::cells)) {
        said += &row.map(|own| cell(&own)).join(",");
        said += "\r\n";
    }
    said
}

#[cfg(test)]
mod tests {
    use super::{cell, few};

    #[test]
    fn what_was_done_again_is_counted() {
        assert_eq!(few(&["start 7001", "get a", "get a"]), "start 7001, get a (×2)");
    }

    #[test]
    fn a_name_is_no_formula() {
        assert_eq!(cell("=1+1"), "\"'=1+1\"");
        assert_eq!(cell("Ada \"the first\""), "\"Ada \"\"the first\"\"\"");
    }
}
