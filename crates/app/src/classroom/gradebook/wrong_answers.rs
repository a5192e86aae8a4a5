//! Counts the students who made each mistake. A student counts once, however often they tried or handed in.

use super::{Grader, MistakeKind, StudentMistake};
use crate::formats::{AnswerValue, Lesson};
use slotlab_common::primitives::order::Arrange;
use std::collections::{BTreeMap, BTreeSet};

/// A group of equivalent mistakes, with the students who made them.
pub(crate) struct CommonMistake<'a> {
    pub(crate) exercise: &'a Lesson,
    pub(crate) part: usize,
    /// Rows of the gradebook.
    pub(crate) students: BTreeSet<usize>,
    /// How many students handed in the exercise.
    pub(crate) handed_in: usize,
    /// Its most common form.
    pub(crate) example: &'a MistakeKind,
    /// The name, the assignment and the SCORM attempt that generated the values of a student who made `example`.
    pub(crate) variant_source: (&'a str, &'a str, &'a str),
}

/// The students who made each mistake.
type StudentsByMistake<'a> = BTreeMap<&'a MistakeKind, BTreeSet<usize>>;

impl Grader {
    /// The mistakes in one assignment or in all exercises, the most common first.
    pub(crate) fn common_mistakes(&self, assignment: Option<usize>) -> Vec<CommonMistake<'_>> {
        let mut seen = BTreeSet::new();
        let exercises = self.book.entries.iter().filter_map(|it| self.exercise(&it.exercise));
        let chosen =
            exercises.filter(|it| seen.insert(&it.digest) && self.is_in(assignment, &it.digest));
        let mut mistakes: Vec<_> = chosen.flat_map(|it| self.mistakes_in(it)).collect();
        mistakes.arrange_by(|it| usize::MAX - it.students.len());
        mistakes
    }

    /// Whether an exercise belongs to the assignment with this index. Without one, every exercise does.
    pub(crate) fn is_in(&self, assignment: Option<usize>, digest: &str) -> bool {
        let assignment = assignment.and_then(|index| self.book.assignments.get(index));
        assignment.is_none_or(|it| it.exercises.iter().any(|key| self.column(key) == digest))
    }

    /// A hand-in counts for the same students as in the score table, whatever name was typed on it.
    fn mistakes_in<'a>(&'a self, exercise: &'a Lesson) -> Vec<CommonMistake<'a>> {
        let mut groups: BTreeMap<(usize, MistakeKind), StudentsByMistake<'a>> = BTreeMap::new();
        let (mut handed_in, is_individual) = (BTreeSet::new(), exercise.is_individual());
        let mut variant_source = BTreeMap::new();
        let owners = self.owners();
        let entries =
            self.book.entries.iter().filter(|it| self.column(&it.exercise) == exercise.digest);
        for (entry, row) in entries.flat_map(|it| owners.rows_of(it.id).map(move |row| (it, row))) {
            let Some(findings) = self.findings(entry) else { continue };
            handed_in.insert(row);
            for mistake in &findings.mistakes {
                variant_source.entry((mistake.part, &mistake.kind)).or_insert((
                    &*entry.name,
                    &*findings.variant,
                    &*findings.scorm_attempt,
                ));
                let key = (mistake.part, group_key(mistake, is_individual));
                groups.entry(key).or_default().entry(&mistake.kind).or_default().insert(row);
            }
        }
        let common = |((part, _), group): ((usize, MistakeKind), StudentsByMistake<'a>)| {
            let mut examples: Vec<&MistakeKind> = group.keys().copied().collect();
            examples.arrange_by(|it| usize::MAX - group[*it].len());
            let mut students = BTreeSet::new();
            students.extend(group.into_values().flatten());
            let (example, variant_source) = (examples[0], variant_source[&(part, examples[0])]);
            CommonMistake {
                exercise,
                part,
                students,
                handed_in: handed_in.len(),
                example,
                variant_source,
            }
        };
        groups.into_iter().map(common).collect()
    }
}

/// The key for grouping a mistake. It omits the details that differ between students who misunderstood the same thing.
fn group_key(mistake: &StudentMistake, is_individual: bool) -> MistakeKind {
    match &mistake.kind {
        MistakeKind::Answer(AnswerValue::Typed(question, text)) => {
            let text = match &mistake.normalized {
                // In an individual exercise each student has a different right answer, so ignore the text.
                _ if is_individual => String::new(),
                Some(canonical) => canonical.clone(),
                None => crate::formats::normalized_answer(text),
            };
            MistakeKind::Answer(AnswerValue::Typed(*question, text))
        }
        MistakeKind::Refused { error, .. } => {
            // `ERR` is the generic error code, so its message counts too, without slots, ids and arguments.
            let words = error.split(',').next().unwrap_or_default().split(' ');
            let words = words.take(if error.starts_with("ERR ") { usize::MAX } else { 1 });
            let error: String = words.filter(|it| !it.contains(char::is_numeric)).collect();
            MistakeKind::Refused { command: String::new(), error: error.to_uppercase() }
        }
        MistakeKind::BrokenRule { rule, .. } => {
            MistakeKind::BrokenRule { action: String::new(), rule: *rule }
        }
        MistakeKind::Answer(_) | MistakeKind::UnmetGoal(_) => mistake.kind.clone(),
    }
}
