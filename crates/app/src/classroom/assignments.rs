//! Creates and edits a teacher's assignments (sets of exercises). Every change is saved in the gradebook.
//!
//! Invariant: once students may have an assignment, only its title can be edited.

use super::gradebook::scoring::Scoring;
use super::gradebook::{Gradebook, Grader, SavedAssignment};
use super::own_exercises::copy_title;
use crate::classroom::handler::ClassroomHandler;
use crate::formats::assignment::max_exercises;
use crate::formats::{Assignment, Handout};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::classroom::HandOutMessage;
use slotlab_ui_protocol::messages::outside_work::AcceptWork;
use slotlab_ui_protocol::messages::roster::ScoreSource;
use slotlab_ui_protocol::storage::checksum;

impl SavedAssignment {
    pub(crate) fn max_exercises(&self) -> usize {
        max_exercises(self.has_points || self.exercises.is_empty())
    }

    fn is_blank(&self) -> bool {
        self.title.is_empty() && self.exercises.is_empty() && self.withholds_solutions
    }
}

impl Grader {
    /// The assignment with this index as students get it; None without exercises.
    pub(crate) fn homework(&self, index: usize) -> Option<Assignment> {
        let saved = self.book.assignments.get(index)?;
        let exercises = saved.exercises.iter().filter_map(|key| self.catalog.find(key));
        let homework = Assignment {
            id: saved.id,
            withholds_solutions: saved.withholds_solutions,
            has_points: saved.has_points,
            ..Assignment::new(saved.title.trim(), exercises.map(Handout::of).collect())
        };
        Some(homework).filter(|it| !it.exercises.is_empty())
    }

    /// Whether students may have the assignment with this index. A hand-in proves that its link got out.
    pub(crate) fn is_fixed(&self, index: usize) -> bool {
        self.book.assignments.get(index).is_some_and(|it| !it.is_draft) || self.has_own_work(index)
    }

    fn new_assignment(&self, date: u64) -> SavedAssignment {
        SavedAssignment {
            id: new_id(&self.book, date),
            has_points: true,
            withholds_solutions: true,
            is_draft: true,
            ..SavedAssignment::default()
        }
    }

    /// Adds an exercise. Hand-ins that the gradebook has for it keep their scores.
    fn assign(&self, assignment: &mut SavedAssignment, key: String) {
        if assignment.has_points {
            let entries = self.book.entries.iter();
            let earlier = entries.filter(|it| self.column(&it.exercise) == self.column(&key));
            let ids: Vec<u64> = earlier.map(|it| it.id).collect();
            assignment.earlier_entries.retain(|it| !ids.contains(it));
            assignment.earlier_entries.extend(ids);
        }
        assignment.exercises.push(key);
    }
}

impl ClassroomHandler<'_> {
    pub(super) fn on_hand_out(&mut self, msg: HandOutMessage) {
        let grader = &mut self.classroom.grader;
        let count = grader.book.assignments.len();
        let index = self.classroom.state.assignment.unwrap_or(count).min(count);
        let saved = grader.book.assignments.get(index).cloned();
        let mut assignment = saved.unwrap_or_else(|| grader.new_assignment(self.lab_store.date()));
        match msg {
            HandOutMessage::Assignment(index) => {
                return self.classroom.state.assignment = Some(index.min(count));
            }
            HandOutMessage::Course => return self.assign_course(),
            HandOutMessage::Title(title) => assignment.title = title,
            HandOutMessage::Shared => {
                self.hand_out(index);
                return;
            }
            HandOutMessage::Duplicate => return self.duplicate_assignment(assignment),
            HandOutMessage::Delete => {
                assignment = grader.new_assignment(0);
                self.cx.effects.push(Effect::Focus("hand-out-title"));
            }
            HandOutMessage::WithholdSolutions(_) | HandOutMessage::Toggle(_)
                if grader.is_fixed(index) =>
            {
                return;
            }
            HandOutMessage::WithholdSolutions(withholds) => {
                assignment.withholds_solutions = withholds
            }
            HandOutMessage::Toggle(key) => {
                let before = assignment.exercises.len();
                assignment.exercises.retain(|other| grader.column(other) != grader.column(&key));
                if assignment.exercises.len() == before && before < assignment.max_exercises() {
                    grader.assign(&mut assignment, key);
                }
            }
        }
        let assignments = &mut grader.book.assignments;
        // An assignment without a title, exercises or options is removed from the list.
        let changed = Some(assignment).filter(|it| !it.is_blank());
        let is_removed = changed.is_none();
        assignments.splice(index..count.min(index + 1), changed);
        self.classroom.state.assignment = Some(if is_removed { assignments.len() } else { index });
        if is_removed {
            self.renumber_choices(index);
        }
        self.save_gradebook();
    }

    /// Fixes the assignment with this index, and returns it as students get it.
    pub(crate) fn hand_out(&mut self, index: usize) -> Option<Assignment> {
        let homework = self.classroom.grader.homework(index)?;
        if std::mem::take(&mut self.classroom.grader.book.assignments[index].is_draft) {
            self.save_gradebook();
        }
        Some(homework)
    }

    fn duplicate_assignment(&mut self, SavedAssignment { title, exercises, .. }: SavedAssignment) {
        let taken: Vec<String> =
            self.classroom.grader.book.assignments.iter().map(|it| it.title.clone()).collect();
        let title = copy_title(self.cx.page.lang, &title, &taken).filter(|_| !title.is_empty());
        self.classroom.state.assignment =
            Some(self.push_assignment(title.unwrap_or_default(), exercises));
        self.cx.effects.push(Effect::Focus("hand-out-title"));
    }

    #[inline(never)]
    pub(crate) fn accept_work(&mut self, work: &AcceptWork) {
        self.classroom.grader.accept(work, self.lab_store.date());
        self.save_gradebook();
    }

    /// Copies from this browser's other gradebooks the assignments that hand-ins refer to but this gradebook lacks.
    pub(super) fn adopt_assignments(&mut self) {
        let grader = &self.classroom.grader;
        let missing = grader.book.entries.iter().map(|it| grader.scoring(it));
        let mut missing: Vec<_> =
            missing.filter(|it| matches!(it, Scoring::MissingAssignment(_))).collect();
        if missing.is_empty() {
            return;
        }
        for saved in self.saved_gradebooks().into_iter().flat_map(|it| it.assignments) {
            let found = Scoring::MissingAssignment(saved.id);
            if missing.contains(&found) {
                missing.retain(|it| *it != found);
                let adopted =
                    SavedAssignment { earlier_entries: Vec::new(), is_draft: false, ..saved };
                self.classroom.grader.book.assignments.push(adopted);
            }
        }
    }

    /// Updates the stored assignment indexes after the assignment at `removed` was removed.
    fn renumber_choices(&mut self, removed: usize) {
        let renumbered =
            |index: usize| (index != removed).then(|| index - usize::from(removed < index));
        let (book, scope) = (&mut self.classroom.grader.book, &mut self.classroom.feedback.scope);
        if let Some(ScoreSource::Assignment(index)) = book.roster_options.source {
            book.roster_options.source = renumbered(index).map(ScoreSource::Assignment);
        }
        if let Some((id, index)) = scope.filter(|(id, _)| *id == book.id) {
            *scope = renumbered(index).map(|index| (id, index));
        }
    }

    /// Opens the assignment of the course: each chapter's steps, and then its individual tasks.
    fn assign_course(&mut self) {
        let (course, mut exercises) = (&self.lessons.course, Vec::new());
        for chapter in &course.chapters {
            exercises.extend(chapter.steps.iter().map(|it| course.excerpts[it.0].id.clone()));
            exercises.extend(chapter.homework.iter().map(|it| it.key.clone()));
        }
        exercises.dedup();
        if !exercises.is_empty() {
            self.classroom.state.assignment =
                Some(self.add_assignment(course.title.clone(), exercises));
        }
    }

    /// Finds or creates the assignment with points that has these exercises, and returns its index. Of several, it is the
    /// first that has hand-ins.
    pub(crate) fn add_assignment(&mut self, title: String, exercises: Vec<String>) -> usize {
        let grader = &self.classroom.grader;
        let is_same = |index: &usize| {
            let it = &grader.book.assignments[*index];
            let [saved, wanted] =
                [&it.exercises, &exercises].map(|keys| keys.iter().map(|key| grader.column(key)));
            it.has_points && saved.eq(wanted)
        };
        let same = (0..grader.book.assignments.len()).filter(is_same);
        let found = same.min_by_key(|it| !grader.has_own_work(*it));
        found.unwrap_or_else(|| self.push_assignment(title, exercises))
    }

    fn push_assignment(&mut self, title: String, exercises: Vec<String>) -> usize {
        let grader = &mut self.classroom.grader;
        let mut assignment =
            SavedAssignment { title, ..grader.new_assignment(self.lab_store.date()) };
        exercises.into_iter().for_each(|key| grader.assign(&mut assignment, key));
        grader.book.assignments.push(assignment);
        self.save_gradebook();
        self.classroom.grader.book.assignments.len() - 1
    }

    /// Opens the latest assignment that has this exercise, or else a new one with only this exercise.
    pub(super) fn assign_alone(&mut self, title: &str, digest: &str) {
        let grader = &self.classroom.grader;
        let found = (0..grader.book.assignments.len()).rfind(|it| grader.is_in(Some(*it), digest));
        let index =
            found.unwrap_or_else(|| self.push_assignment(title.into(), vec![digest.into()]));
        self.classroom.state.assignment = Some(index);
    }

    /// Opens the latest assignment that has the exercise of a dropped file, or else the form for a new one. It saves no
    /// new assignment, because hand-ins from an earlier link to that exercise would then not count for it.
    pub(super) fn show_assignment_of_chosen(&mut self) {
        let (grader, count) =
            (&self.classroom.grader, self.classroom.grader.book.assignments.len());
        let has_exercise = |index: &usize| {
            self.classroom.chosen.as_ref().is_some_and(|it| grader.is_in(Some(*index), &it.digest))
        };
        self.classroom.state.assignment = Some((0..count).rfind(has_exercise).unwrap_or(count));
    }
}

/// An id other than 0, also distinct from those made at the same `date`.
fn new_id(book: &Gradebook, date: u64) -> u32 {
    let taken: Vec<u32> = book.assignments.iter().map(|it| it.id).collect();
    (checksum(&format!("{date} {} {taken:?}", book.id)) as u32).max(1)
}
