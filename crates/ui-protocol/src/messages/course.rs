//! The messages for navigating the course, and from one lesson to the next.

use serde::{Deserialize, Serialize};

/// Where the learner wants to go. If the lessons are not loaded yet, it happens once they are.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum CourseMessage {
    /// To the step at which the course was left, or to its first.
    Continue,
    /// To this chapter and step, both counted from 0.
    Step(usize, usize),
    /// To a lesson of the library: to this part if it was reached before, otherwise to where it was left.
    Lesson(String, Option<usize>),
    /// From the end of a lesson of the library to the next one.
    NextLesson,
    /// To the list of challenges.
    Challenges,
    /// To the course's end, with the learner's design and mistakes.
    Ending,
    /// To a new incident.
    NextIncident,
    /// To the runbook of the solved incidents.
    Runbook,
}
