//! Formats points and work done outside an assignment, for the gradebook's notes, the teacher's prompts and the command
//! line's report.

use crate::classroom::gradebook::outside_work::OutsideWork;
use crate::classroom::gradebook::scoring::{CountedEntry, Scoring};
use crate::classroom::gradebook::{GradebookEntry, Grader, ScoreTable, StudentScores};
use crate::classroom::labels::{assignment_titles, names, title};
use crate::formats::points::{Points, points_text};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::teacher::Prompt;

/// The points of a hand-in that counts by points and has earned some but not all.
pub(super) fn partial_points(lang: Lang, counted: CountedEntry<'_>) -> Option<String> {
    let is_partial = |(earned, possible): &Points| (1..*possible).contains(earned);
    let points = matches!(counted.scoring, Scoring::Points).then(|| counted.points())?;
    points.filter(is_partial).map(|it| points_text(lang, it))
}

/// A note on how a hand-in counts, unless its score needs no explanation.
pub(super) fn scoring_note(lang: Lang, counted: CountedEntry<'_>) -> Option<String> {
    match counted.scoring {
        Scoring::SolvedTasks => None,
        Scoring::Points => partial_points(lang, counted).map(|it| it + "."),
        Scoring::Outside => counted.percent().map(|_| word(lang, "points-not-counted")),
        Scoring::MissingAssignment(_) => Some(word(lang, "points-no-assignment")),
    }
}

/// The notes on how a student's hand-ins in one column count, without their points.
pub(super) fn scoring_notes(
    lang: Lang,
    grader: &Grader,
    student: &StudentScores<'_>,
    column: usize,
) -> Vec<String> {
    let best = student.best[column].filter(|it| !matches!(it.scoring, Scoring::Points));
    let mut notes = Vec::from_iter(best.and_then(|it| scoring_note(lang, it)));
    for entry in &student.entries[column] {
        let counted = grader.counted(entry, None);
        let note = match counted.scoring {
            Scoring::Outside | Scoring::MissingAssignment(_) => scoring_note(lang, counted),
            Scoring::Points
                if grader.unknown_origin(entry).is_some() && !grader.is_accepted(entry) =>
            {
                Some(word(lang, "points-without-assignment"))
            }
            Scoring::Points => grader.is_accepted(entry).then(|| word(lang, "points-accepted")),
            Scoring::SolvedTasks => {
                has_other_values(grader, entry).then(|| word(lang, "feedback-outside-assignment"))
            }
        };
        notes.extend(note.filter(|it| !notes.contains(it)));
    }
    notes
}

/// Whether an individual exercise was done with values that none of its assignments without points generates.
fn has_other_values(grader: &Grader, entry: &GradebookEntry) -> bool {
    let exercise = grader.exercise(&entry.exercise).filter(|it| it.is_individual());
    let Some(findings) = exercise.and(grader.findings(entry)) else { return false };
    let all = grader.book.assignments.iter();
    let mut assigned =
        all.filter(|it| !it.has_points && grader.includes_exercise(it, entry)).peekable();
    let variant = |id: u32| if id == 0 { String::new() } else { id.to_string() };
    assigned.peek().is_some() && assigned.all(|it| variant(it.id) != findings.variant)
}

pub(crate) fn prompts(lang: Lang, grader: &Grader, table: &ScoreTable<'_>) -> Vec<Prompt> {
    grader.outside_work(table).iter().map(|it| prompt(lang, grader, it)).collect()
}

fn prompt(lang: Lang, grader: &Grader, work: &OutsideWork<'_>) -> Prompt {
    let owners = grader.owners();
    let labels: Vec<String> = work.rows.iter().map(|it| owners.label(*it)).collect();
    let student_names = names(labels.iter().map(String::as_str), labels.len());
    let (is_accepted, is_settled) = (work.is_accepted == Some(true), work.is_accepted.is_some());
    let button = |id, accepts| Button {
        is_on: work.is_accepted == Some(accepts),
        ..Button::new(word(lang, id), Message::AcceptWork(work.decide(accepts)))
    };
    let Some(index) = grader.book.assignments.iter().position(|it| it.id == work.assignment) else {
        let (id, label) = if is_accepted {
            ("points-graded-without", "points-wait")
        } else {
            ("points-missing", "points-grade-without")
        };
        let (text, choices) =
            (text(lang, id, &[("who", student_names.into())]), vec![button(label, !is_accepted)]);
        return Prompt { text, choices, is_settled, ..Prompt::default() };
    };
    let assignment = assignment_titles(lang, grader).swap_remove(index);
    let result = |it: &&GradebookEntry| {
        format!(
            "{} ({} / 100)",
            title(lang, grader, grader.column(&it.exercise)),
            grader.percent_value(it)
        )
    };
    let results: Vec<String> = work.entries.iter().map(result).collect();
    let results = names(results.iter().map(String::as_str), results.len());
    let args = [
        ("who", student_names.into()),
        ("assignment", assignment.into()),
        ("results", results.into()),
    ];
    let mut sentences = vec![text(lang, "points-outside", &args)];
    if work.entries.iter().filter_map(|it| grader.findings(it)).any(|it| !it.solutions.is_empty()) {
        sentences.push(word(lang, "feedback-solution-opened"));
    }
    sentences.push(word(lang, if is_accepted { "points-counts" } else { "points-counts-if" }));
    let choices = vec![button("points-accept", true), button("points-decline", false)];
    Prompt { text: sentences.join(" "), choices, is_settled, ..Prompt::default() }
}

/// A line for each hand-in from outside an assignment, and how to accept it on the command line.
pub fn outside_report(lang: Lang, grader: &Grader) -> String {
    let table = grader.table();
    let works = grader.outside_work(&table);
    let has_unaccepted = works.iter().any(|it| it.is_accepted != Some(true));
    let lines = works.iter().map(|it| prompt(lang, grader, it).text);
    lines.chain(has_unaccepted.then(|| word(lang, "points-option"))).map(|it| it + "\n").collect()
}
