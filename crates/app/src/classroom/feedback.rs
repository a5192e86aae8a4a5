//! The state of the open feedback report, which comes from a student's feedback link or from a row of the teacher's
//! gradebook. Both are replayed and shown the same way.

pub(crate) mod export;
pub(crate) mod review;
pub(crate) mod wording;

use super::gradebook::scoring::{CountedEntry, Scoring};
use super::gradebook::{GradebookEntry, Grader, ScoreTable, StudentScores};
use crate::formats::CUSTOM_ID;
use crate::formats::feedback_link::{ExerciseResult, FeedbackError, ReturnedWork, StudentFeedback};
use crate::lessons::Lessons;
use review::WorkReview;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lab_store::LabId;
use std::collections::BTreeMap;

/// The key under which a tab remembers the watched task across a reload.
pub(crate) const FEEDBACK_KEY: &str = "feedback";

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct FeedbackState {
    pub(crate) origin: Option<FeedbackOrigin>,
    pub(crate) report: StudentFeedback,
    pub(crate) watched: Option<WatchedTask>,
    /// The gradebook's id, and the index of the assignment that the teacher has chosen in it.
    pub(crate) scope: Option<(u64, usize)>,
    /// Whether the hand-in dialog shows the report.
    #[serde(skip)]
    pub(crate) is_shown: bool,
    #[serde(skip)]
    pub(crate) error: Option<FeedbackError>,
    /// The override fields whose text is not a score, by exercise.
    #[serde(skip)]
    pub(crate) invalid_scores: BTreeMap<usize, String>,
    /// The replay of each exercise in the report.
    #[serde(skip)]
    pub(crate) reviews: Vec<WorkReview>,
    /// The language of the lessons that the reviews were made with, and whether loading them failed.
    #[serde(skip)]
    lessons: (Option<Lang>, bool),
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum FeedbackOrigin {
    Link,
    /// The gradebook's row with this key.
    Student(String),
    /// One hand-in in the teacher's detailed table.
    Details,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct WatchedTask {
    pub(crate) exercise: usize,
    pub(crate) part: usize,
    /// Where the run stops once it is open, in microseconds since the part began. Without it the run plays.
    pub(crate) stop_at: Option<u64>,
    /// None while the run is being opened.
    pub(crate) lab: Option<LabId>,
}

impl FeedbackState {
    /// Whether the teacher has a student's feedback open.
    pub(crate) fn is_editing(&self) -> bool {
        self.is_shown && matches!(self.origin, Some(FeedbackOrigin::Student(_)))
    }

    pub(crate) fn open(&mut self, origin: FeedbackOrigin, report: StudentFeedback) {
        *self = FeedbackState {
            origin: Some(origin),
            report,
            scope: self.scope,
            ..FeedbackState::default()
        };
    }

    pub(crate) fn is_active(&self) -> bool {
        self.is_shown || self.watched.is_some()
    }

    pub(crate) fn is_replaying(&self) -> bool {
        self.is_active()
            && (self.reviews.len() < self.report.exercises.len()
                || self.reviews.iter().any(WorkReview::is_running))
    }

    pub(crate) fn assignment(&self, grader: &Grader) -> Option<usize> {
        self.scope.filter(|(book, _)| *book == grader.book.id).map(|(_, index)| index)
    }

    /// The row of the student whom the teacher has open.
    pub(crate) fn row(&self, table: &ScoreTable<'_>) -> Option<usize> {
        let Some(FeedbackOrigin::Student(key)) = &self.origin else { return None };
        table.find(key)
    }

    /// Replaces the report. Its hand-ins are replayed again only if they have changed.
    pub(crate) fn update(&mut self, report: StudentFeedback) {
        let [old, new] = [&self.report, &report].map(|it| it.exercises.iter().map(|it| &it.work));
        if old.ne(new) {
            (self.reviews, self.watched) = (Vec::new(), None);
        }
        self.report = report;
    }

    /// Replays a piece of the report's hand-ins, one hand-in at a time.
    pub(crate) fn replay(&mut self, lesson_state: &Lessons) {
        let lessons = (
            lesson_state.loaded_library.as_ref().map(|(lang, _)| *lang),
            lesson_state.has_load_failed,
        );
        if std::mem::replace(&mut self.lessons, lessons) != lessons {
            self.reviews.clear();
        }
        if let Some(review) = self.reviews.last_mut().filter(|it| it.is_running()) {
            review.step();
        } else if let Some(next) = self.report.exercises.get(self.reviews.len()) {
            self.reviews.push(WorkReview::new(next.work.as_ref(), lesson_state));
        }
    }
}

/// The gradebook's columns that belong to an assignment, or all of them.
pub(crate) fn columns_of(
    grader: &Grader,
    table: &ScoreTable<'_>,
    assignment: Option<usize>,
) -> Vec<usize> {
    (0..table.columns.len()).filter(|it| grader.is_in(assignment, table.columns[*it].0)).collect()
}

/// Builds a student's feedback for these gradebook columns. Of several hand-ins, it uses the latest with the best
/// score.
pub(crate) fn feedback_for(
    grader: &Grader,
    table: &ScoreTable<'_>,
    student: &StudentScores<'_>,
    titles: &[String],
    columns: &[usize],
) -> StudentFeedback {
    let result = |&column: &usize| ExerciseResult {
        title: titles[column].clone(),
        lesson: table.columns[column]
            .1
            .filter(|it| it.id != CUSTOM_ID && student.best[column].is_none())
            .map(|it| it.key().to_owned()),
        graded: student.graded[column],
        adjusted: student.overrides[column],
        work: student.best[column].and_then(|it| work_of(grader, it.entry)),
        points: student.best[column].and_then(CountedEntry::points),
        is_outside: student.best[column]
            .is_some_and(|it| it.scoring == Scoring::Outside && it.percent().is_some()),
    };
    let exercises = columns.iter().map(result).collect();
    StudentFeedback { name: student.name.clone(), comment: student.comment.clone(), exercises }
}

pub(crate) fn work_of(grader: &Grader, entry: &GradebookEntry) -> Option<ReturnedWork> {
    Some(ReturnedWork::new(grader.exercise(&entry.exercise)?, &entry.text))
}
