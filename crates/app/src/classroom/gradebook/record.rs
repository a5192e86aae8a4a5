//! A gradebook as it is saved. Field and variant names are part of the format.

use super::HandInFindings;
use super::acceptance::{Acceptance, merge_acceptances};
use super::adjustments::merge_adjustments;
use super::receipt::{OwnerChoice, Receipt};
use super::{Adjustment, ClassRoster, RosterOptions};
use crate::classroom::grading::Grade;
use crate::classroom::grading_job::GradingResult;
use crate::classroom::results::timed_run;
use crate::formats::hand_in::HandInError;
use crate::formats::{ExerciseAttempt, Lesson, PartError};
use crate::labs::storage::{RecordKind, SavedRecord, data};
use serde::{Deserialize, Serialize};
use slotlab_common::model::files::UploadError;
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::storage::checksum;
use std::collections::{BTreeMap, BTreeSet};

/// The most hand-ins in one gradebook, counted per exercise.
pub(crate) const MAX_ENTRIES: usize = 20_000;

/// The assignments, students and hand-ins of one class.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Gradebook {
    pub(crate) id: u64,
    /// In milliseconds since 1970.
    pub(crate) created: u64,
    pub(crate) title: String,
    /// The roster's text, as the teacher pasted or uploaded it.
    pub(crate) roster: String,
    #[serde(default)]
    pub(crate) roster_options: RosterOptions,
    #[serde(default)]
    pub(crate) adjustments: Vec<Adjustment>,
    pub(crate) assignments: Vec<SavedAssignment>,
    #[serde(default)]
    pub(crate) accepted: Vec<Acceptance>,
    pub(crate) entries: Vec<GradebookEntry>,
    #[serde(default)]
    pub(crate) receipts: Vec<Receipt>,
    #[serde(default)]
    pub(crate) choices: Vec<OwnerChoice>,
    /// Inputs that gave no hand-in, by their source, until the teacher dismisses them.
    pub(crate) unreadable: Vec<(String, InputError)>,
    /// The titles of graded exercises by digest, for when an exercise is no longer there.
    pub(crate) titles: BTreeMap<String, String>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct SavedAssignment {
    pub(crate) title: String,
    /// See `exercise_key`.
    pub(crate) exercises: Vec<String>,
    /// See `Assignment::id`.
    #[serde(default)]
    pub(crate) id: u32,
    #[serde(default)]
    pub(crate) withholds_solutions: bool,
    /// See `Assignment::has_points`.
    #[serde(default)]
    pub(crate) has_points: bool,
    /// The entries that the gradebook had before their exercise was added to this assignment.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) earlier_entries: Vec<u64>,
    /// Whether it has not been handed out. Versions before 4 did not record that, so theirs count as handed out.
    #[serde(default)]
    pub(crate) is_draft: bool,
}

impl SavedAssignment {
    /// Its index in another state of its gradebook. One from before there were ids is known by its exercises.
    pub(crate) fn position_in(&self, assignments: &[SavedAssignment]) -> Option<usize> {
        let same =
            assignments.iter().position(|it| it.id == self.id && it.exercises == self.exercises);
        same.or_else(|| assignments.iter().position(|it| it.id == self.id && it.id != 0))
    }

    /// What was handed out takes precedence over a draft, and two drafts keep the exercises of both.
    fn merge(&mut self, other: &SavedAssignment) {
        match (self.is_draft, other.is_draft) {
            (true, true) => add_missing(&mut self.exercises, &other.exercises),
            (true, false) => self.clone_from(other),
            (false, _) => {}
        }
    }
}

/// One student's hand-in for one exercise.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct GradebookEntry {
    /// The checksum of `text`.
    pub(crate) id: u64,
    pub(crate) name: String,
    /// The digest that the hand-in names.
    pub(crate) exercise: String,
    /// The hand-in, from `handin=` on.
    pub(crate) text: String,
    /// A checksum that is equal for hand-ins with the same actions at the same microseconds.
    pub(crate) run: Option<u64>,
    pub(crate) score: Option<SavedScore>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct SavedScore {
    /// The digest of the version that graded it.
    pub(crate) exercise: String,
    /// The number of solved parts and the total, or why the hand-in could not be graded.
    pub(crate) parts: Result<(usize, usize), HandInError>,
    /// Whether the run was started under another name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[serde(rename = "is_borrowed")]
    pub(crate) has_borrowed_seed: bool,
    /// Whether a part could not be replayed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) has_refused_part: bool,
    /// Whether a part's work did not fit into SCORM's saved data.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) has_omitted_part: bool,
    /// None in a score from version 1, whose hand-in is then replayed once more.
    #[serde(default)]
    pub(crate) findings: Option<HandInFindings>,
}

/// Why an input gave no hand-in.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum InputError {
    File(UploadError),
    NoHandIn,
    HandIn(HandInError),
    /// The gradebook has [`MAX_ENTRIES`].
    Full,
}

impl GradebookEntry {
    pub(crate) fn new(attempt: &ExerciseAttempt) -> GradebookEntry {
        let (handed_in, text) = (&attempt.hand_in, attempt.to_text());
        let (name, exercise) = (handed_in.name.clone(), handed_in.exercise.clone());
        GradebookEntry {
            id: checksum(&text),
            name,
            exercise,
            text,
            run: timed_run(handed_in),
            score: None,
        }
    }

    /// A key that is equal for hand-ins with the same work under the same name, even if the link was copied at another
    /// time.
    pub(super) fn work_key(&self) -> u64 {
        self.run.map_or(self.id, |run| run ^ checksum(&format!("{} {}", self.exercise, self.name)))
    }
}

impl SavedScore {
    pub(super) fn new(exercise: &Lesson, graded: &GradingResult) -> SavedScore {
        let grade = &graded.result;
        let findings = grade.as_ref().map(|it| HandInFindings::new(exercise, it, &graded.details));
        let refusals = || grade.iter().flat_map(|it| &it.tasks).filter_map(|it| it.refusal());
        SavedScore {
            exercise: exercise.digest.clone(),
            findings: Some(findings.unwrap_or_default()),
            parts: grade.as_ref().map(Grade::solved_parts).map_err(HandInError::clone),
            has_borrowed_seed: grade.as_ref().is_ok_and(|grade| grade.has_borrowed_seed),
            has_refused_part: refusals().any(|it| it != PartError::Omitted),
            has_omitted_part: refusals().any(|it| it == PartError::Omitted),
        }
    }
}

impl Gradebook {
    /// Merges another copy, after two tabs wrote at once or a backup was imported. Nothing is lost except an older
    /// title, comment or override, or an older roster with other columns.
    pub(crate) fn merge(&mut self, other: &Gradebook) {
        let ids: BTreeSet<u64> = self.entries.iter().map(|entry| entry.id).gather();
        self.entries.extend(other.entries.iter().filter(|it| !ids.contains(&it.id)).cloned());
        let old_count = self.assignments.len();
        for assignment in &other.assignments {
            match assignment.position_in(&self.assignments[..old_count]) {
                Some(index) => self.assignments[index].merge(assignment),
                None => self.assignments.push(assignment.clone()),
            }
        }
        for receipt in &other.receipts {
            receipt.clone().add_to(&mut self.receipts);
        }
        other.choices.iter().for_each(|choice| choice.clone().add_to(&mut self.choices));
        add_missing(&mut self.unreadable, &other.unreadable);
        merge_adjustments(&mut self.adjustments, &other.adjustments);
        merge_acceptances(&mut self.accepted, &other.accepted);
        self.merge_roster(other);
        for (digest, title) in &other.titles {
            self.titles.entry(digest.clone()).or_insert_with(|| title.clone());
        }
        if self.title.is_empty() {
            self.title.clone_from(&other.title);
        }
    }

    /// Adds an empty receipt for each entry without one. Versions before 3 kept no source, so the typed name decides.
    pub(crate) fn with_receipts(mut self) -> Gradebook {
        let known: BTreeSet<u64> =
            self.receipts.iter().flat_map(|it| &it.entries).copied().gather();
        for entry in self.entries.iter().filter(|entry| !known.contains(&entry.id)) {
            self.receipts.push(Receipt { entries: vec![entry.id], ..Receipt::default() });
        }
        self
    }

    fn merge_roster(&mut self, other: &Gradebook) {
        let is_later = self.roster_options.date < other.roster_options.date;
        let takes_other =
            self.roster.trim().is_empty() || (is_later && !other.roster.trim().is_empty());
        let books = if takes_other { [other, &*self] } else { [&*self, other] };
        let [newer, older] = books.map(|it| ClassRoster::new(&it.roster, &it.roster_options));
        let mut text = books[0].roster.clone();
        // An older worksheet may be for another assignment, and Moodle refuses its participants.
        let missing = if newer.is_worksheet() {
            String::new()
        } else {
            newer.missing_lines(&text, &older, &books[1].roster)
        };
        if !missing.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        (self.roster, self.roster_options) = (text + &missing, newer.options);
    }
}

fn add_missing<T: Clone + PartialEq>(list: &mut Vec<T>, more: &[T]) {
    for item in more {
        if !list.contains(item) {
            list.push(item.clone());
        }
    }
}

impl SavedRecord for Gradebook {
    const KIND: RecordKind = RecordKind::Gradebook;

    /// The other fields of versions 2 to 4 have defaults.
    fn read_older(_version: u32, text: &str) -> serde_json::Result<Gradebook> {
        data(text).map(Gradebook::with_receipts)
    }
}
