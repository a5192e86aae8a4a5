//! The state of the teacher's dialog: the exercises that are handed out, and the gradebook that collects the students'
//! hand-ins.
//!
//! Hand-ins are graded by replaying them a piece per frame, and only in a tab that has opened the dialog. The grading
//! itself is in `gradebook`, and the dialog's text in `classroom::view::teacher_dialog`.

pub(crate) mod action_summary;
pub(crate) mod assignments;
pub(crate) mod backup;
pub(crate) mod change_review;
pub(crate) mod classes;
pub mod draft;
pub(crate) mod feedback;
mod grade;
pub(crate) mod grade_details;
pub mod gradebook;
pub mod grading;
pub mod grading_job;
pub(crate) mod handler;
pub(crate) mod labels;
pub(crate) mod own_exercises;
pub mod owner_prompts;
pub(crate) mod removal;
pub mod results;
mod roster_handler;
pub mod roster_upload;
pub(crate) mod saved_exercise;
pub(crate) mod saved_gradebooks;
pub(crate) mod score_replay;
mod staged;
pub mod teacher_storage;
pub mod view;

pub(crate) use own_exercises::ExerciseNotice;

use crate::formats::Lesson;
use crate::labs::storage::RecordCopy;
use gradebook::{DetailRows, Gradebook, Grader};
use grading_job::{GradingJob, GradingResult};
use results::ClassResults;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lab_store::LabId;
use slotlab_ui_protocol::view::teacher::TeacherTab;
use teacher_storage::{TeacherStorage, read_tab_value};

const STATE_KEY: &str = "desk";

/// The state of the teacher's dialog.
#[derive(Debug, Default)]
pub struct Classroom {
    /// The selected exercise, which is offered for handing out and whose details are shown.
    pub chosen: Option<Lesson>,
    /// The results of the hand-ins for the selected exercise that have been replayed so far.
    pub results: ClassResults,
    /// The column by which those results are sorted, and whether the order is reversed.
    pub sort_order: (usize, bool),
    /// Whether the last pasted or uploaded input contained nothing recognizable.
    pub found_none: bool,
    /// The teacher's own exercises and classes, and the last removal.
    pub teacher_storage: TeacherStorage,
    /// The open gradebook.
    pub(crate) grader: Grader,
    /// The saved gradebooks, the oldest first: id and title.
    pub(crate) books: Vec<(u64, String)>,
    pub(crate) state: ClassroomState,
    pub(crate) change: change_review::PendingChange,
    pub(crate) exercise_notice: Option<ExerciseNotice>,
    /// The stored copies that `books` was read from.
    book_copies: Vec<RecordCopy>,
    /// The inputs from which the exercise catalog was built: the language of the lessons, and the digest of a student's
    /// exercise. `None` if it has to be built again.
    pub(crate) catalog_source: Option<(Option<Lang>, Option<String>)>,
    details: DetailRows,
    pub(crate) feedback: feedback::FeedbackState,
    /// The name and the actions of the student whose run is being opened to be watched from its start.
    pub(crate) watched_student: Option<(String, Vec<String>)>,
    /// The lab that the teacher had open before watching a student's run.
    pub(crate) lab_before_watching: Option<LabId>,
}

/// The part of the dialog's state that a browser tab keeps across a reload.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ClassroomState {
    /// Whether this browser tab has used the teacher's dialog.
    pub(crate) is_active: bool,
    /// The dialog's tab; None until the dialog is opened.
    pub(crate) tab: Option<TeacherTab>,
    pub(crate) classes: classes::ClassesState,
    /// The open gradebook.
    book: Option<u64>,
    /// The name or digest of the chosen exercise.
    chosen: String,
    /// The index of the assignment that is handed out.
    pub(crate) assignment: Option<usize>,
    /// The digest of the exercise that is being edited, and the unsaved text.
    pub(crate) editor: Option<(String, String)>,
    /// The gradebook that was deleted last.
    pub(crate) deleted: Option<Gradebook>,
    /// The receipts (submission records) of the hand-ins that were removed last, for restoring them.
    removed_receipts: Vec<gradebook::Receipt>,
}

impl Classroom {
    /// Restores the state from before a reload.
    pub(crate) fn of(browser: &BrowserState) -> Classroom {
        Classroom {
            teacher_storage: TeacherStorage::of(browser),
            grader: Grader::with_cache(browser),
            state: read_tab_value(browser, STATE_KEY),
            change: read_tab_value(browser, change_review::CHANGE_KEY),
            feedback: read_tab_value(browser, feedback::FEEDBACK_KEY),
            ..Classroom::default()
        }
    }
    /// The selected exercise, if it is one of the teacher's own that this browser has saved.
    pub(crate) fn chosen_own(&self) -> Option<&Lesson> {
        let is_saved = |exercise: &&Lesson| {
            self.teacher_storage.exercises.iter().any(|saved| saved.digest == exercise.digest)
        };
        self.chosen.as_ref().filter(is_saved)
    }
    /// Whether hand-ins are being replayed, or their results are not yet shown and saved.
    pub fn is_busy(&self) -> bool {
        self.grader.progress().is_some()
            || self.grader.has_new_scores
            || self.change.is_replaying()
            || self.feedback.is_replaying()
            || self.results.0.len() < self.details.len()
    }
    /// The number of hand-ins for the selected exercise, replayed or not. Without a selection, the total number.
    pub fn count(&self) -> usize {
        match self.chosen {
            Some(_) => self.details.len(),
            None if self.state.is_active => self.grader.book.entries.len(),
            None => 0,
        }
    }
    pub(crate) fn has_hand_ins(&self) -> bool {
        !self.grader.book.entries.is_empty()
    }
    /// A grading job for another thread, if enough hand-ins are waiting to make that worthwhile.
    pub fn take_grading_job(&mut self) -> Option<GradingJob> {
        self.grader.job_for_worker()
    }
    /// Accepts the result of a job from `take_grading_job`. It appears in `results` once all earlier hand-ins are
    /// graded.
    pub fn finish_grading_job(&mut self, graded: GradingResult) {
        self.grader.finish_job(graded);
    }

    /// Looks up the chosen exercise and queues what has to be replayed. Call it after every change to the entries,
    /// the catalog or the choice.
    fn refresh(&mut self) {
        let Classroom { grader, state, .. } = self;
        let mut entries = grader.book.entries.iter().rev();
        let latest = || entries.find_map(|entry| grader.catalog.find(&entry.exercise));
        let chosen = grader.catalog.find(&state.chosen);
        let shown = chosen.or_else(latest);
        let is_new = |it: &&Lesson| self.chosen.as_ref().is_none_or(|old| old.digest != it.digest);
        if let (None, Some(latest)) = (chosen, shown.filter(is_new)) {
            // Select its assignment. The exercise's own link would give a late student other values, and the solution.
            let has_exercise = |index: &usize| grader.is_in(Some(*index), &latest.digest);
            state.assignment =
                state.assignment.or((0..grader.book.assignments.len()).rfind(has_exercise));
        }
        self.chosen = shown.cloned();
        grader.schedule(self.chosen.as_ref().map(|exercise| exercise.digest.as_str()));
        self.details = self.chosen.as_ref().map(|it| grader.details(it)).unwrap_or_default();
        self.results = ClassResults::default();
        self.details.fill(grader, &mut self.results);
    }
}
