//! Saves a teacher's change only if it lowers no grade, or once the teacher has seen the lower grades and confirmed.
//!
//! No action has a check of its own. Each one stages its records (`staged`), and the page works with those at once.
//! After the message, every affected gradebook is graded as it is stored and as it would be, which may take the lessons
//! and replays. Actions that arrive meanwhile join the change. It lasts across a reload, and cannot be exported.

use super::gradebook::{Catalog, Gradebook, Grader, InputReport, LoweredGrade};
use super::handler::ClassroomHandler;
use super::saved_exercise::{OwnExercise, latest_wordings};
use super::saved_gradebooks::{merged, record_id};
use super::staged::Staged;
use super::teacher_storage::RemovedWork;
use super::{Classroom, ClassroomState};
use crate::labs::storage::RecordKind;
use serde::{Deserialize, Serialize};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::storage::checksum;

/// The key under which a tab keeps its unsaved change across a reload.
pub(super) const CHANGE_KEY: &str = "desk-change";

/// Everything that the teacher did since the last save.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct PendingChange {
    pub(super) gradebooks: Staged<Gradebook>,
    pub(super) exercises: Staged<OwnExercise>,
    /// The dialog's state and the last removal from before the change, which cancelling restores.
    before: (ClassroomState, Option<RemovedWork>),
    #[serde(skip)]
    review: Review,
    /// The dialog in which a score or a roster is being typed. The question waits, since `8` may become `85`.
    #[serde(skip)]
    pub(crate) typed_in: Option<Dialog>,
}

#[derive(Debug, Default)]
enum Review {
    #[default]
    NotStarted,
    /// The lessons or the open gradebook's scores are missing.
    Waiting,
    /// Each affected gradebook, as it is stored and as it would be.
    Replaying(Vec<[Grader; 2]>),
    LowersGrades(GradeQuestion),
}

/// What the teacher is asked to confirm.
#[derive(Debug)]
pub(crate) struct GradeQuestion {
    /// The title and the lower grades of each gradebook that has some.
    pub(crate) books: Vec<(String, Vec<LoweredGrade>)>,
    /// Their checksum, so that an answer applies only to what the teacher saw.
    pub(crate) id: u64,
}

impl PendingChange {
    pub(crate) fn is_empty(&self) -> bool {
        self.gradebooks.is_empty() && self.exercises.is_empty()
    }

    pub(super) fn is_replaying(&self) -> bool {
        matches!(self.review, Review::Replaying(_))
    }

    /// Call it when the staged or the stored records have changed.
    pub(super) fn restart_review(&mut self) {
        self.review = Review::NotStarted;
    }

    pub(crate) fn question(&self) -> Option<&GradeQuestion> {
        let (Review::LowersGrades(question), None) = (&self.review, self.typed_in) else {
            return None;
        };
        Some(question)
    }
}

impl Classroom {
    /// Whether a change to the gradebooks or exercises would be lost if the browser tab were closed.
    pub fn has_unsaved_change(&self) -> bool {
        !self.change.is_empty()
    }
}

impl ClassroomHandler<'_> {
    /// Runs after every message.
    pub(crate) fn review_change(&mut self, is_frame: bool) {
        let dialog = self.cx.page.dialog;
        self.classroom.change.typed_in.take_if(|it| Some(*it) != dialog);
        let has_change = self.classroom.has_unsaved_change();
        if has_change {
            self.advance_review();
        }
        let Classroom { change, state, teacher_storage, grader, .. } = &mut self.classroom;
        grader.is_provisional = !change.is_empty();
        if change.is_empty() && (has_change || !is_frame) {
            change.before = (state.clone(), teacher_storage.last_removed.clone());
        }
    }

    #[inline(never)]
    fn advance_review(&mut self) {
        let is_new = matches!(self.classroom.change.review, Review::NotStarted);
        if is_new {
            if self.affected_gradebooks().is_empty() {
                return self.commit_change();
            }
            self.classroom.change.review = Review::Waiting;
        }
        let is_ready =
            self.lessons.loaded_library.is_some() && !self.classroom.grader.awaits_scores();
        if is_ready && matches!(self.classroom.change.review, Review::Waiting) {
            self.classroom.change.review = Review::Replaying(self.graders());
        }
        if let Review::Replaying(pairs) = &mut self.classroom.change.review {
            if let Some(grader) = pairs.iter_mut().flatten().find(|it| it.progress().is_some()) {
                grader.step();
            } else {
                let books =
                    pairs.iter().map(|[old, new]| (old.book.title.clone(), old.lowered_in(new)));
                let books: Vec<_> = books.filter(|it| !it.1.is_empty()).collect();
                if books.is_empty() {
                    return self.commit_change();
                }
                let id = checksum(&serde_json::to_string(&books).unwrap_or_default());
                self.classroom.change.review = Review::LowersGrades(GradeQuestion { books, id });
                // What the action wanted to focus is behind the question.
                self.cx.effects.0.retain(|it| !matches!(it, Effect::Focus(_)));
            }
        }
        if is_new {
            let value = serde_json::to_string(&self.classroom.change).ok();
            self.cx.effects.push(Effect::SetTabValue { key: CHANGE_KEY.into(), value });
        }
    }

    /// The stored gradebooks whose grades the change could alter.
    fn affected_gradebooks(&mut self) -> Vec<Gradebook> {
        let PendingChange { gradebooks, exercises, .. } = &self.classroom.change;
        let mut books = merged(self.storage.load());
        books.retain(|it| !(it.entries.is_empty() && it.adjustments.is_empty()));
        books.retain(|it| !exercises.is_empty() || gradebooks.has(&record_id(it)));
        books
    }

    fn graders(&mut self) -> Vec<[Grader; 2]> {
        let stored = latest_wordings(self.storage.load());
        let catalogs = [&stored, &self.classroom.teacher_storage.exercises]
            .map(|exercises| self.catalog(exercises));
        let (changed, affected) = (self.saved_gradebooks(), self.affected_gradebooks());
        let make_grader =
            |book, catalog: &Catalog| self.classroom.grader.with_book(book, catalog.clone());
        let grader_pair = |old: Gradebook| {
            let new = changed.iter().find(|it| it.id == old.id).cloned().unwrap_or_default();
            [make_grader(old, &catalogs[0]), make_grader(new, &catalogs[1])]
        };
        affected.into_iter().map(grader_pair).collect()
    }

    /// Saves the change, if the question with this id is still the one that is asked.
    pub(super) fn confirm_change(&mut self, id: u64) {
        if self.classroom.change.question().is_some_and(|it| it.id == id) {
            self.commit_change();
        }
    }

    fn commit_change(&mut self) {
        let PendingChange { gradebooks, exercises, .. } = self.take_change();
        exercises.commit(&mut self.records());
        gradebooks.commit(&mut self.records());
        self.classroom.book_copies = self.storage.copies(RecordKind::Gradebook);
    }

    /// Returns to the stored gradebooks and exercises.
    pub(super) fn cancel_change(&mut self) {
        if self.classroom.change.question().is_none() {
            return;
        }
        let (state, last_removed) = self.take_change().before;
        let classroom = &mut *self.classroom;
        classroom.state = ClassroomState { is_active: true, tab: classroom.state.tab, ..state };
        (
            classroom.teacher_storage.last_removed,
            classroom.exercise_notice,
            classroom.catalog_source,
        ) = (last_removed, None, None);
        (classroom.grader.report, classroom.grader.roster_file) = (InputReport::default(), None);
        classroom.feedback.invalid_scores.clear();
        self.storage.imported = None;
        self.load_exercises();
        self.reload_gradebooks();
    }

    fn take_change(&mut self) -> PendingChange {
        self.cx.effects.push(Effect::SetTabValue { key: CHANGE_KEY.into(), value: None });
        let typed_in = self.classroom.change.typed_in;
        std::mem::replace(
            &mut self.classroom.change,
            PendingChange { typed_in, ..Default::default() },
        )
    }
}
