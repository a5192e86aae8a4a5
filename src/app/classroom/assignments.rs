//! Putting an assignment together. It is saved in the gradebook with every change.

use super::HandOutMsg;
use super::gradebook::SavedAssignment;
use crate::app::classroom::handler::ClassroomHandler;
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
            HandOutMsg::Title(title) => assignment.title = title,
            HandOutMsg::Toggle(key) => {
                let before = assignment.exercises.len();
                assignment.exercises.retain(|other| grader.column(other) != grader.column(&key));
                if assignment.exercises.len() == before && before < MAX_EXERCISES {
                    assignment.exercises.push(key);
                }
            }
            _ => return,
        }
        let assignments = &mut grader.book.assignments;
        // One without a title and without exercises is no longer listed.
        let changed = Some(assignment).filter(|it| *it != SavedAssignment::default());
        let is_removed = changed.is_none();
        assignments.splice(index..count.min(index + 1), changed);
        self.desk.state.assignment = Some(if is_removed { assignments.len() } else { index });
        self.save_gradebook();
    }
}
