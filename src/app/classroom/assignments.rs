//! Creates and edits a teacher's assignments (sets of exercises). Every change is saved in the gradebook.

use super::HandOutMsg;
use super::gradebook::scoring::Scoring;
use super::gradebook::{Gradebook, Grader, SavedAssignment};
use crate::app::classroom::handler::ClassroomHandler;
use crate::protocol::internal::outside_work::AcceptWork;
use crate::protocol::msg::roster::ScoreSource;
use crate::protocol::storage::checksum;
use crate::teach::assignment::max_exercises;
use crate::teach::{Handout, Homework, ParsedLesson};

impl SavedAssignment {
    pub(crate) fn max_exercises(&self) -> usize {
        max_exercises(self.has_points || self.is_blank())
    }

    fn is_blank(&self) -> bool {
        self.title.is_empty() && self.exercises.is_empty() && !self.withholds_solutions
    }
}

impl Grader {
    /// The assignment with this index as students get it; None without exercises.
    pub(crate) fn homework(&self, index: usize) -> Option<Homework> {
        let saved = self.book.assignments.get(index)?;
        let known = saved.exercises.iter().filter_map(|key| self.catalog.find(key));
        let homework = Homework {
            id: saved.id,
            withholds_solutions: saved.withholds_solutions,
            has_points: saved.has_points,
            ..Homework::new(saved.title.trim(), known.map(Handout::of).collect())
        };
        Some(homework).filter(|it| !it.exercises.is_empty())
    }

    fn new_assignment(&self, date: u64) -> SavedAssignment {
        SavedAssignment {
            id: new_id(&self.book, date),
            has_points: true,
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
    pub(super) fn on_hand_out(&mut self, msg: HandOutMsg) {
        let grader = &mut self.classroom.grader;
        let count = grader.book.assignments.len();
        let index = self.classroom.state.assignment.unwrap_or(count).min(count);
        let saved = grader.book.assignments.get(index).cloned();
        let mut assignment = saved.unwrap_or_else(|| grader.new_assignment(self.lab_store.date()));
        match msg {
            HandOutMsg::Single => return self.classroom.state.assignment = None,
            HandOutMsg::Assignment(index) => {
                return self.classroom.state.assignment = Some(index.min(count));
            }
            HandOutMsg::Course => return self.assign_course(),
            HandOutMsg::Title(title) => assignment.title = title,
            HandOutMsg::WithholdSolutions(withholds) => assignment.withholds_solutions = withholds,
            HandOutMsg::Toggle(key) => {
                let before = assignment.exercises.len();
                assignment.exercises.retain(|other| grader.column(other) != grader.column(&key));
                if assignment.exercises.len() == before && before < assignment.max_exercises() {
                    let is_individual = |key: &String| {
                        grader.catalog.find(key).is_some_and(ParsedLesson::is_individual)
                    };
                    // The id seeds the students' individual values, so it never changes once students may have those.
                    if assignment.id == 0
                        && is_individual(&key)
                        && !assignment.exercises.iter().any(is_individual)
                    {
                        assignment.id = new_id(&grader.book, self.lab_store.date());
                    }
                    grader.assign(&mut assignment, key);
                }
            }
            _ => return,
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

    #[inline(never)]
    pub(crate) fn accept_work(&mut self, work: &AcceptWork) {
        self.classroom.grader.accept(work, self.lab_store.date());
        self.save_gradebook();
    }

    /// Copies from this browser's other gradebooks the assignments that hand-ins refer to but this gradebook lacks.
    pub(super) fn adopt_assignments(&mut self) {
        let grader = &mut self.classroom.grader;
        let missing = grader.book.entries.iter().map(|it| grader.scoring(it));
        let mut missing: Vec<_> =
            missing.filter(|it| matches!(it, Scoring::MissingAssignment(_))).collect();
        if missing.is_empty() {
            return;
        }
        for saved in
            self.storage.load::<Gradebook>().into_iter().rev().flat_map(|it| it.assignments)
        {
            let found = Scoring::MissingAssignment(saved.id);
            if missing.contains(&found) {
                missing.retain(|it| *it != found);
                grader
                    .book
                    .assignments
                    .push(SavedAssignment { earlier_entries: Vec::new(), ..saved });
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
        let (course, mut exercises) = (&self.class.course, Vec::new());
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

    /// Finds or creates the assignment with points that has these exercises, and returns its index. A new one withholds
    /// solutions.
    pub(crate) fn add_assignment(&mut self, title: String, exercises: Vec<String>) -> usize {
        let grader = &mut self.classroom.grader;
        let is_same = |it: &SavedAssignment| {
            let [saved, wanted] =
                [&it.exercises, &exercises].map(|keys| keys.iter().map(|key| grader.column(key)));
            it.has_points && saved.eq(wanted)
        };
        if let Some(index) = grader.book.assignments.iter().position(is_same) {
            return index;
        }
        let new = grader.new_assignment(self.lab_store.date());
        let mut assignment = SavedAssignment { title, withholds_solutions: true, ..new };
        exercises.into_iter().for_each(|key| grader.assign(&mut assignment, key));
        grader.book.assignments.push(assignment);
        self.save_gradebook();
        self.classroom.grader.book.assignments.len() - 1
    }

    /// Adds an exercise to the open assignment, or to a new one if the open one is full or already has hand-ins.
    pub(super) fn add_to_open_assignment(&mut self, key: &str) {
        let grader = &self.classroom.grader;
        let open =
            self.classroom.state.assignment.and_then(|index| grader.book.assignments.get(index));
        let listed = open.map_or(&[][..], |it| &it.exercises);
        let is_listed = |key: &str| listed.iter().any(|it| grader.column(it) == grader.column(key));
        if is_listed(key) {
            return;
        }
        let has_hand_ins = grader.book.entries.iter().any(|entry| is_listed(&entry.exercise));
        if has_hand_ins || open.is_some_and(|it| it.max_exercises() <= listed.len()) {
            self.classroom.state.assignment = None;
        }
        self.on_hand_out(HandOutMsg::Toggle(key.into()));
    }

    /// Opens the latest assignment that has the exercise of a dropped file, or else the form for a new one. It saves no
    /// new assignment, because hand-ins from an earlier link to that exercise would then not count for it.
    pub(super) fn show_assignment_of_chosen(&mut self) {
        let (grader, count) =
            (&self.classroom.grader, self.classroom.grader.book.assignments.len());
        let has_it = |index: &usize| {
            self.classroom.chosen.as_ref().is_some_and(|it| grader.is_in(Some(*index), &it.digest))
        };
        self.classroom.state.assignment = Some((0..count).rfind(has_it).unwrap_or(count));
    }
}

/// An id other than 0, also distinct from those made at the same `date`.
fn new_id(book: &Gradebook, date: u64) -> u32 {
    let taken: Vec<u32> = book.assignments.iter().map(|it| it.id).collect();
    (checksum(&format!("{date} {} {taken:?}", book.id)) as u32).max(1)
}
