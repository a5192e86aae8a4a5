//! The result of testing an exercise file: the errors that were found, with their line numbers and localized messages.

use crate::formats::Lesson;
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_what_if::checks::{LessonError, NameKind};
use std::collections::BTreeMap;
use std::mem::discriminant;

/// The result of testing an exercise.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct ExerciseReport {
    /// How many students played it.
    pub students: usize,
    /// The errors in the file, each once.
    pub findings: Vec<ExerciseFinding>,
    /// What may be a mistake in the file, but does not fail the test.
    pub warnings: Vec<ExerciseFinding>,
    /// For each task of an individual exercise, by part index: how many students solved it with another student's
    /// answers.
    pub copies: BTreeMap<usize, usize>,
}

/// An error in an exercise file.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct ExerciseFinding {
    /// The line of the file, from 1.
    pub line: usize,
    /// How many students it affects.
    pub students: usize,
    first_student: String,
    problem: Problem,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) enum Problem {
    /// The file does not parse with a student's values.
    File(Box<LessonError>),
    NoStart,
    /// The line and name of a block that replaces an earlier one.
    RepeatedBlock(usize, String),
    /// The line of a fence that is indented or made of tildes.
    BlockAsText(usize),
    /// The name of a block, and why one of its lines was refused.
    Line(&'static str, String),
    /// A command of a `begin` block that failed.
    FailedCommand(String),
    /// The output of this `evidence` command has no line to mark.
    NoEvidence(String),
    ShellRandom,
    UnknownSlot(i64),
    /// The line and id of a link to a term that is not in the glossary.
    UnknownTerm(usize, String),
    /// A name that the cluster does not have, and the list of existing names of that kind.
    UnknownName(NameKind, String, String),
    /// A function that applies only to the present, inside `within`.
    IgnoredDeadline(&'static str),
    NoOutcome,
    BrokenRule(String),
    SolvedAtStart,
    SolvedByWaiting,
    SolvedByWrong,
    /// The line of a question whose answer is empty or is none of its choices.
    NoAnswer(usize),
    NoSolution,
    /// The solution needs this word in `controls`, or students must do it with commands.
    NoControl(&'static str),
    /// A scored task has no rule, and is restricted only by its controls.
    NoRule,
    Ungradable,
    /// The solution's score, which differs from the par.
    NotPar(u64),
    /// A `mistake` line that holds at the start or during the solution.
    FalseMistake(String),
    /// The checks that the solution does not meet.
    Unsolved(String),
}

impl ExerciseReport {
    /// Whether no error was found.
    pub fn passes(&self) -> bool {
        self.findings.is_empty()
    }

    /// Adds the report on other students.
    #[must_use]
    pub fn merge(mut self, other: ExerciseReport) -> ExerciseReport {
        self.students += other.students;
        for (part, count) in other.copies {
            *self.copies.entry(part).or_default() += count;
        }
        for finding in other.findings {
            match self.findings.iter_mut().find(|it| it.is_duplicate_of(&finding)) {
                Some(known) => known.students += finding.students,
                None => self.findings.push(finding),
            }
        }
        other.warnings.into_iter().for_each(|it| self.warn(it));
        self
    }

    pub(super) fn warn(&mut self, warning: ExerciseFinding) {
        if !self.warnings.iter().any(|it| it.line == warning.line && it.problem == warning.problem)
        {
            self.warnings.push(warning);
        }
    }

    /// One line with the number of students, and how often copying solved the task that is easiest to copy.
    pub fn summary(&self, lang: Lang) -> String {
        let copies = self.copies.values().max().copied();
        let id = if copies.is_some() { "verify-summary-individual" } else { "verify-summary" };
        text(lang, id, &[("n", self.students.into()), ("copies", copies.unwrap_or(0).into())])
    }

    /// Adds a finding to one student's report.
    pub(super) fn add(&mut self, finding: ExerciseFinding) {
        if !self.findings.iter().any(|it| it.is_duplicate_of(&finding)) {
            self.findings.push(finding);
        }
    }
}

impl ExerciseFinding {
    pub(super) fn new(
        template: &Lesson,
        part: usize,
        student: &str,
        problem: Problem,
    ) -> ExerciseFinding {
        let find = |needles: &[&str]| line_of(&template.text, part, needles);
        let line = match &problem {
            Problem::File(error) => error.line,
            Problem::NoStart => 1,
            Problem::NoAnswer(line)
            | Problem::RepeatedBlock(line, _)
            | Problem::UnknownTerm(line, _)
            | Problem::BlockAsText(line) => *line,
            Problem::Line(block, _) => find(&[&format!("```{block}")]),
            Problem::FailedCommand(command) => find(&[&format!("$ {command}"), "```begin"]),
            Problem::UnknownSlot(slot) => find(&[&format!("({slot}"), "```check"]),
            Problem::NoEvidence(command) => find(&[&format!("$ {command} =>"), "```evidence"]),
            Problem::ShellRandom => find(&["$RANDOM"]),
            Problem::UnknownName(_, name, _) => find(&[&format!("\"{name}\""), name]),
            Problem::IgnoredDeadline(_) => find(&[") within"]),
            Problem::NoOutcome => find(&["```predict"]),
            Problem::BrokenRule(rule) => find(&[&format!("! {rule}"), "```check"]),
            Problem::SolvedAtStart | Problem::SolvedByWaiting | Problem::NoSolution => {
                find(&["```check", "```failures"])
            }
            Problem::NoRule => find(&["controls:"]),
            Problem::NotPar(_) => find(&["par:", "```score"]),
            Problem::FalseMistake(text) => find(&[&format!("- {text}"), "```mistake"]),
            Problem::SolvedByWrong => find(&["```wrong"]),
            Problem::Ungradable | Problem::Unsolved(_) | Problem::NoControl(_) => {
                find(&["```solution"])
            }
        };
        ExerciseFinding { line, students: 1, first_student: student.into(), problem }
    }

    /// What is wrong, and a student's name with which to reproduce it.
    pub fn message(&self, lang: Lang) -> String {
        let localize = |id: &str, detail: &str| text(lang, id, &[("detail", detail.into())]);
        let why = match &self.problem {
            Problem::File(error) => error.reason(lang),
            Problem::NoStart => localize("verify-no-start", ""),
            Problem::RepeatedBlock(_, name) => localize("verify-repeated-block", name),
            Problem::BlockAsText(_) => localize("verify-block-as-text", ""),
            Problem::Line(_, error) => localize("verify-line", error),
            Problem::FailedCommand(command) => localize("verify-failed-command", command),
            Problem::UnknownSlot(slot) => localize("verify-unknown-slot", &slot.to_string()),
            Problem::UnknownTerm(_, id) => localize("verify-unknown-term", id),
            Problem::NoEvidence(command) => localize("verify-no-evidence", command),
            Problem::ShellRandom => localize("verify-shell-random", ""),
            Problem::UnknownName(kind, name, known) => {
                let known = if known.is_empty() { "-" } else { known };
                let args = [("kind", kind.key()), ("name", name.as_str()), ("known", known)];
                text(lang, "verify-unknown-name", &args.map(|(id, it)| (id, Arg::from(it))))
            }
            Problem::IgnoredDeadline(name) => {
                text(lang, "wrong-within", &[("name", (*name).into())])
            }
            Problem::NoOutcome => localize("verify-no-outcome", ""),
            Problem::BrokenRule(rule) => localize("verify-broken-rule", rule),
            Problem::SolvedAtStart => localize("verify-solved-at-start", ""),
            Problem::SolvedByWaiting => localize("verify-solved-by-waiting", ""),
            Problem::SolvedByWrong => localize("verify-solved-by-wrong", ""),
            Problem::NoAnswer(_) => localize("verify-no-answer", ""),
            Problem::NoSolution => localize("verify-no-solution", ""),
            Problem::NoControl(name) => return localize("verify-no-control", name),
            Problem::NoRule => localize("verify-no-rule", ""),
            Problem::NotPar(score) => localize("verify-not-par", &score.to_string()),
            Problem::FalseMistake(text) => localize("verify-false-mistake", text),
            Problem::Ungradable => localize("verify-ungradable", ""),
            Problem::Unsolved(unmet) => localize("verify-unsolved", unmet),
        };
        let name = self.first_student.as_str();
        text(
            lang,
            "verify-finding",
            &[("why", why.into()), ("n", self.students.into()), ("name", name.into())],
        )
    }

    /// Whether both are the same kind of problem on the same line. Details are ignored, because they vary with each
    /// student's values.
    fn is_duplicate_of(&self, other: &ExerciseFinding) -> bool {
        self.line == other.line && discriminant(&self.problem) == discriminant(&other.problem)
    }
}

/// The line with one of `needles` in a part, or else above the first part, or else the part's heading.
fn line_of(file: &str, part: usize, needles: &[&str]) -> usize {
    let lines: Vec<(usize, &str)> = (1..).zip(file.lines()).collect();
    let sections: Vec<_> = lines.chunk_by(|_, next| !next.1.starts_with("## ")).collect();
    let Some(part_lines) = sections.get(part + 1) else { return 1 };
    let find =
        |needle: &&str| part_lines.iter().chain(sections[0]).find(|it| it.1.contains(*needle));
    needles.iter().find_map(find).unwrap_or(&part_lines[0]).0
}
