//! Formats the results of a class's hand-ins for one exercise as a table: for the page, a terminal or a spreadsheet.
//!
//! `classroom::grading` decides what counts as solved.

use crate::classroom::feedback::wording::LessonWording;
use crate::classroom::gradebook::scoring::CountedEntry;
use crate::classroom::gradebook::{Grader, percent};
use crate::classroom::grading::{Grade, PredictionResult, TaskMistake};
use crate::classroom::labels::names;
use crate::classroom::results::{ClassResults, GradedHandIn};

use crate::formats::hand_in::HandInError;
use crate::formats::{Lesson, PartError, Task};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_ui_protocol::view::grades::{GradeOutcome, GradeRow, PredictionBars};
use slotlab_what_if::table_text::{aligned, csv_of};
use std::collections::BTreeMap;

/// The message ids of the column headers, in order.
pub(crate) const COLUMNS: [&str; 8] = [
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
pub fn rows(
    lang: Lang,
    exercise: &Lesson,
    class_results: &ClassResults,
    scores: &[&[(usize, u64)]],
) -> Vec<GradeRow> {
    let related = RelatedRows::new(class_results);
    let texts: Vec<_> =
        (0..exercise.parts.len()).map(|part| check_texts(lang, exercise, part)).collect();
    let with_checks = |(nth, hand_in): (usize, &GradedHandIn)| {
        let checks = hand_in.result.iter().flat_map(|grade| &grade.tasks).flat_map(|task| {
            let texts = texts.get(task.part).into_iter().flatten().cloned();
            texts.zip(task.goals.iter().chain(&task.rules).copied())
        });
        let mut row = GradeRow { checks: checks.collect(), ..row(lang, exercise, &related, nth) };
        let scores = scores.get(nth).copied().unwrap_or_default();
        row.notes.splice(..0, score_notes(lang, exercise, scores));
        row
    };
    class_results.0.iter().enumerate().map(with_checks).collect()
}

/// The lowest of these scores in each part, with its par.
pub(super) fn score_notes(lang: Lang, exercise: &Lesson, scores: &[(usize, u64)]) -> Vec<String> {
    let note = |part: usize| {
        let score = exercise.parts[part].score.as_ref()?;
        let best = scores.iter().filter(|it| it.0 == part).map(|it| it.1).min()?;
        let args = [
            ("label", plain(&score.label)),
            ("score", best.to_string()),
            ("par", score.par.to_string()),
        ];
        Some(text(lang, "grade-task-score", &args.map(|(name, it)| (name, Arg::from(it)))))
    };
    exercise.steps().filter_map(note).collect()
}

/// For each row, the others with the same run or the same name, found in one pass.
struct RelatedRows<'a> {
    results: &'a ClassResults,
    same_run: Vec<Vec<usize>>,
    by_name: BTreeMap<&'a str, Vec<usize>>,
}

impl RelatedRows<'_> {
    fn new(results: &ClassResults) -> RelatedRows<'_> {
        let mut same_run: Vec<Vec<usize>> =
            results.0.iter().map(|graded_hand_in| graded_hand_in.same_run_as.clone()).collect();
        let mut by_name: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (nth, graded_hand_in) in results.0.iter().enumerate() {
            graded_hand_in.same_run_as.iter().for_each(|earlier| same_run[*earlier].push(nth));
            by_name.entry(&graded_hand_in.source).or_default().push(nth);
        }
        RelatedRows { results, same_run, by_name }
    }
}

fn row(lang: Lang, exercise: &Lesson, related: &RelatedRows<'_>, index: usize) -> GradeRow {
    let GradedHandIn { source, result, .. } = &related.results.0[index];
    match result {
        Ok(grade) => graded(lang, exercise, related, index, grade),
        Err(error) => GradeRow {
            index,
            name: source.clone(),
            outcome: GradeOutcome::Refused,
            result: word(lang, "grade-refused"),
            actions: self::hand_in_error_text(lang, error),
            hints: 0,
            seconds: 0,
            time: String::new(),
            predicted: String::new(),
            first_mistake: String::new(),
            notes: Vec::new(),
            link: None,
            checks: Vec::new(),
        },
    }
}

fn graded(
    lang: Lang,
    exercise: &Lesson,
    related: &RelatedRows<'_>,
    nth: usize,
    grade: &Grade,
) -> GradeRow {
    let outcome = if grade.is_solved() { GradeOutcome::Solved } else { GradeOutcome::Unsolved };
    let action_texts: Vec<&str> =
        grade.tasks.iter().flat_map(|task| &task.actions).map(String::as_str).collect();
    let right = grade
        .predictions
        .iter()
        .filter(|item| item.predicted.is_some() && item.predicted == item.outcome);
    let args = [("right", Arg::from(right.count())), ("of", grade.predictions.len().into())];
    let seconds = grade.hand_in.seconds;
    GradeRow {
        index: nth,
        name: grade.hand_in.name.clone(),
        outcome,
        result: word(
            lang,
            if outcome == GradeOutcome::Solved { "grade-solved" } else { "grade-not-yet" },
        ),
        actions: if action_texts.is_empty() {
            word(lang, "grade-nothing")
        } else {
            summarize_actions(&action_texts)
        },
        hints: grade.hints(),
        seconds,
        time: format!("{}:{:02}", seconds / 60, seconds % 60),
        predicted: if grade.predictions.is_empty() {
            String::new()
        } else {
            text(lang, "grade-right", &args)
        },
        first_mistake: grade
            .first_mistake()
            .map(|item| mistake_text(lang, exercise, grade, item))
            .unwrap_or_default(),
        notes: notes(lang, related, nth, grade),
        link: grade.tasks.iter().rev().find(|task| !task.link.is_empty()).map(|t| t.link.clone()),
        checks: Vec::new(),
    }
}

/// Joins the first few action descriptions, collapsing consecutive repeats into a count.
fn summarize_actions(action_texts: &[&str]) -> String {
    /// The maximum number of actions that are listed.
    const MAX: usize = 6;
    let mut repeats: Vec<(&str, usize)> = Vec::new();
    for action in action_texts {
        match repeats.last_mut() {
            Some((last, count)) if last == action => *count += 1,
            _ => repeats.push((action, 1)),
        }
    }
    let has_more = MAX < repeats.len();
    let describe = |(action, count): &(&str, usize)| match count {
        1 => (*action).to_owned(),
        _ => format!("{action} (×{count})"),
    };
    let repeats: Vec<String> = repeats.iter().take(MAX).map(describe).collect();
    format!("{}{}", repeats.join(", "), if has_more { ", …" } else { "" })
}

fn mistake_text(
    lang: Lang,
    exercise: &Lesson,
    grade: &Grade,
    task_mistake: &TaskMistake,
) -> String {
    match task_mistake {
        TaskMistake::Refused(action, description) => format!("{action}: {description}"),
        TaskMistake::BrokenRule(action, nth) => {
            let rule = grade.tasks.iter().find(|task| task.mistake.as_ref() == Some(task_mistake));
            let rule = rule.and_then(|task| match &exercise.parts.get(task.part)?.task {
                Task::Exercise(definition) => {
                    definition.rules.get(*nth).map(|(description, _)| plain(description))
                }
                _ => None,
            });
            let args =
                [("did", Arg::from(action.as_str())), ("rule", rule.unwrap_or_default().into())];
            text(lang, "grade-broke", &args)
        }
    }
}

fn notes(lang: Lang, related: &RelatedRows<'_>, nth: usize, grade: &Grade) -> Vec<String> {
    let mut notes = Vec::new();
    let same_run_rows = &related.same_run[nth];
    if !same_run_rows.is_empty() {
        let others = same_run_rows.iter().map(|&other| related.results.0[other].source.as_str());
        let mut others: Vec<&str> = others.collect();
        others.dedup();
        let other_names = names(others.iter().copied(), others.len());
        notes.push(text(lang, "grade-same", &[("who", other_names.into())]));
    }
    if grade.has_borrowed_seed {
        notes.push(word(lang, "grade-borrowed"));
    }
    if let Some(namesakes) = related.by_name.get(&*grade.hand_in.name).filter(|it| 1 < it.len()) {
        let ordinal = namesakes.partition_point(|other| *other <= nth);
        let args = [("nth", ordinal.into()), ("of", namesakes.len().into())];
        notes.push(text(lang, "grade-again", &args));
    }
    for task in &grade.tasks {
        notes.extend(task.refusal().map(|why| part_refused(lang, task.part, why)));
    }
    if grade.tasks.iter().any(|task| task.matches_recording == Some(false)) {
        notes.push(word(lang, "grade-differs"));
    }
    notes
}

pub(super) fn part_refused(lang: Lang, part: usize, reason: PartError) -> String {
    let reason = crate::lessons::view::attempt_warnings::part_error(lang, reason);
    text(lang, "grade-part-refused", &[("part", (part + 1).into()), ("why", reason.into())])
}

/// A part's goals, questions and rules, in the order of its grade.
fn check_texts(lang: Lang, exercise: &Lesson, part: usize) -> Vec<String> {
    let Task::Exercise(definition) = &exercise.parts[part].task else { return Vec::new() };
    let goals = exercise.graded_goals(lang, part);
    goals.iter().chain(definition.rules.iter().map(|it| &it.0)).map(|it| plain(it)).collect()
}

/// A sentence of a lesson without its markup.
fn plain(description: &str) -> String {
    LessonWording::default().plain(0, Some(&description.to_owned()))
}

/// The message that explains why a hand-in cannot be read or graded.
pub(crate) fn hand_in_error_text(lang: Lang, error: &HandInError) -> String {
    let id = match error {
        HandInError::NotFound => "grade-none",
        HandInError::Damaged => "grade-damaged",
        HandInError::NewerVersion => "grade-other-form",
        HandInError::TooLarge => "grade-too-much",
        HandInError::Invalid => "grade-impossible",
        HandInError::WrongExercise => "grade-other-exercise",
    };
    word(lang, id)
}

/// For each prediction question, how often each choice was predicted and how often it came true.
pub(crate) fn bars(exercise: &Lesson, class_results: &ClassResults) -> Vec<PredictionBars> {
    let guesses: Vec<&PredictionResult> = class_results
        .0
        .iter()
        .filter_map(|item| item.result.as_ref().ok())
        .flat_map(|g| &g.predictions)
        .collect();
    let bars_of_part = |(part, item): (usize, &crate::formats::Part)| {
        let Task::Predict(predict) = &item.task else { return None };
        let part_guesses = || guesses.iter().filter(|guess| guess.part == part);
        let choice = |(nth, (description, _)): (usize, &(String, _))| {
            let guessed = part_guesses().filter(|guess| guess.predicted == Some(nth)).count();
            (
                plain(description),
                guessed,
                part_guesses().filter(|guess| guess.outcome == Some(nth)).count(),
            )
        };
        let choices = predict.choices.iter().enumerate().map(choice).collect();
        Some(PredictionBars {
            question: plain(&format!("{}: {}", item.title, predict.question)),
            choices,
        })
    };
    exercise
        .parts
        .iter()
        .enumerate()
        .skip(exercise.steps().start)
        .filter_map(bars_of_part)
        .collect()
}

/// The table's headline, such as `Two masters down at once: 25 of 29 solved`.
pub(crate) fn headline(lang: Lang, exercise: &Lesson, class_results: &ClassResults) -> String {
    let args = [
        ("title", Arg::from(exercise.title.as_str())),
        ("solved", class_results.solved().into()),
        ("of", class_results.0.len().into()),
    ];
    text(lang, "grade-headline", &args)
}

/// The table as a terminal shows it.
pub(crate) fn results_text(
    lang: Lang,
    exercise: &Lesson,
    class_results: &ClassResults,
    scores: &[&[(usize, u64)]],
) -> String {
    let head = COLUMNS.map(|id| word(lang, id));
    let rows = rows(lang, exercise, class_results, scores);
    let lines = [head].into_iter().chain(rows.iter().map(GradeRow::cells));
    let lines: Vec<Vec<String>> = lines.map(Vec::from).collect();
    format!("{}\n\n{}", headline(lang, exercise, class_results), aligned(&lines))
}

/// The CSV table with the scores as they count in a gradebook.
pub(crate) fn graded_csv(
    lang: Lang,
    exercise: &Lesson,
    class_results: &ClassResults,
    grader: &Grader,
) -> String {
    csv(lang, exercise, class_results, &grader.task_scores(exercise), &grader.row_scores(exercise))
}

/// The table for a spreadsheet: `COLUMNS`, then the exercise and the score.
pub fn csv(
    lang: Lang,
    exercise: &Lesson,
    class_results: &ClassResults,
    scores: &[&[(usize, u64)]],
    counted: &[CountedEntry<'_>],
) -> String {
    let head = COLUMNS.iter().chain(&["grade-exercise", "grade-score"]).map(|id| word(lang, id));
    let line = |mut row: GradeRow| {
        let grade = class_results.0[row.index].result.as_ref().ok();
        if grade.is_some() {
            // A spreadsheet reads 0:30 as thirty minutes.
            let seconds = row.seconds;
            row.time = format!("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
        }
        let counted = counted.get(row.index).copied();
        row.notes.extend(counted.and_then(|it| super::outside_work::scoring_note(lang, it)));
        let score = |grade: &Grade| {
            counted.map_or(Some(percent(grade.solved_parts())), CountedEntry::percent)
        };
        let score = grade.and_then(score).map(|it| it.to_string());
        row.cells().into_iter().chain([exercise.title.clone(), score.unwrap_or_default()]).collect()
    };
    let rows = rows(lang, exercise, class_results, scores).into_iter().map(line);
    csv_of(&[head.collect()].into_iter().chain(rows).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::summarize_actions;
    use slotlab_engine::export::cell;

    #[test]
    fn repeated_actions_are_counted() {
        assert_eq!(summarize_actions(&["start 7001", "get a", "get a"]), "start 7001, get a (×2)");
    }

    #[test]
    fn a_name_is_no_formula() {
        assert_eq!(cell("=1+1"), "\"'=1+1\"");
        assert_eq!(cell("Ada \"the first\""), "\"Ada \"\"the first\"\"\"");
    }
}
