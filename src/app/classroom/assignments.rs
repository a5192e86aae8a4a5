//! Putting an assignment together. It is saved in the gradebook with every change.

use super::HandOutMsg;
use super::gradebook::{Gradebook, SavedAssignment};
use crate::app::classroom::handler::ClassroomHandler;
use crate::protocol::msg::roster::ScoreSource;
use crate::protocol::storage::checksum;
use crate::teach::ParsedLesson;
use crate::teach::assignment::MAX_EXERCISES;

impl ClassroomHandler<'_> {
    pub(super) fn on_hand_out(&mut self, msg: HandOutMsg) {
        let grader = &mut self.desk.grader;
        let count = grader.book.assignments.len();
        let index = self.desk.state.assignment.unwrap_or(count).min(count);
        let mut assignment = grader.book.assignments.get(index).cloned().unwrap_or_default();
        match msg {
            HandOutMsg::Single => return self.desk.state.assignment = None,
            HandOutMsg::Assignment(index) => {
                return self.desk.state.assignment = Some(index.min(count));
            }
            HandOutMsg::Course => return self.assign_course(),
            HandOutMsg::Title(title) => assignment.title = title,
            HandOutMsg::WithholdSolutions(withholds) => assignment.withholds_solutions = withholds,
            HandOutMsg::Toggle(key) => {
                let before = assignment.exercises.len();
                assignment.exercises.retain(|other| grader.column(other) != grader.column(&key));
                if assignment.exercises.len() == before && before < MAX_EXERCISES {
                    let is_individual = |key: &String| {
                        grader.catalog.find(key).is_some_and(ParsedLesson::is_individual)
                    };
                    // Once students may have drawn values, the id never changes.
                    if assignment.id == 0
                        && is_individual(&key)
                        && !assignment.exercises.iter().any(is_individual)
                    {
                        assignment.id = new_id(&grader.book, self.shelf.date());
                    }
                    assignment.exercises.push(key);
                }
            }
            _ => return,
        }
        let assignments = &mut grader.book.assignments;
        // One without a title, exercises or options is no longer listed.
        let changed = Some(assignment)
            .filter(|it| *it != SavedAssignment { id: it.id, ..SavedAssignment::default() });
        let is_removed = changed.is_none();
        assignments.splice(index..count.min(index + 1), changed);
        self.desk.state.assignment = Some(if is_removed { assignments.len() } else { index });
        if is_removed {
            self.renumber_choices(index);
        }
        self.save_gradebook();
    }

    /// Keeps the choices that name an assignment by its index true after one was removed.
    fn renumber_choices(&mut self, removed: usize) {
        let renumbered =
            |index: usize| (index != removed).then(|| index - usize::from(removed < index));
        let (book, scope) = (&mut self.desk.grader.book, &mut self.desk.feedback.scope);
        if let Some(ScoreSource::Assignment(index)) = book.roster_options.source {
            book.roster_options.source = renumbered(index).map(ScoreSource::Assignment);
        }
        if let Some((id, index)) = scope.filter(|(id, _)| *id == book.id) {
            *scope = renumbered(index).map(|index| (id, index));
        }
    }

    /// Opens the assignment that consists of the course's steps, adding it if there is none.
    fn assign_course(&mut self) {
        let (course, saved) = (&self.class.course, &mut self.desk.grader.book.assignments);
        let exercises: Vec<String> = course.excerpts.iter().map(|it| it.id.clone()).collect();
        if exercises.is_empty() {
            return;
        }
        let known = saved.iter().position(|assignment| assignment.exercises == exercises);
        self.desk.state.assignment = Some(known.unwrap_or(saved.len()));
        if known.is_none() {
            saved.push(SavedAssignment {
                title: course.title.clone(),
                exercises,
                ..SavedAssignment::default()
            });
            self.save_gradebook();
        }
    }

    /// If the assignment is full, or students have handed it in already, the exercise is handed out alone instead.
    pub(super) fn add_to_open_assignment(&mut self, key: &str) {
        let Some(index) = self.desk.state.assignment else { return };
        let grader = &self.desk.grader;
        let listed = grader.book.assignments.get(index).map_or(&[][..], |it| &it.exercises);
        let is_listed = |key: &str| listed.iter().any(|it| grader.column(it) == grader.column(key));
        if is_listed(key) {
            return;
        }
        let has_hand_ins = grader.book.entries.iter().any(|entry| is_listed(&entry.exercise));
        let is_closed = has_hand_ins || MAX_EXERCISES <= listed.len();
        self.on_hand_out(if is_closed {
            HandOutMsg::Single
        } else {
            HandOutMsg::Toggle(key.into())
        });
    }
}

/// An id other than 0, also distinct from those made at the same `date`.
fn new_id(book: &Gradebook, date: u64) -> u32 {
    let taken: Vec<u32> = book.assignments.iter().map(|it| it.id).collect();
    (checksum(&format!("{date} {} {taken:?}", book.id)) as u32).max(1)
}
