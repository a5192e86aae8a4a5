//! The released methods that take or return a [`Lesson`].

use crate::app::classroom::{Classroom, gradebook::Grader, grading::Grading, results::ClassMarks};
use crate::app::lessons::{ActiveLesson, Lessons};
use crate::teach::{AnswerLog, ExerciseAttempt, HandIn, Lesson, ParsedLesson};
use crate::verify::{ExerciseFinding, ExerciseRun};

impl Lessons {
    /// The lessons in their order; none until they are loaded.
    pub fn lessons(&self) -> &[Lesson] {
        self.released_library.of(self.library())
    }
    /// The lesson, or the excerpt of the course, with this name.
    pub fn find(&self, id: &str) -> Option<&Lesson> {
        self.named(id).map(ParsedLesson::as_released)
    }
    /// The open lesson.
    pub fn lesson(&self) -> Option<(&Lesson, &ActiveLesson)> {
        self.open_lesson().map(|(lesson, at)| (lesson.as_released(), at))
    }
    /// The exercise that a student was given and has not begun.
    pub fn offer(&self) -> Option<&Lesson> {
        self.offered_lesson().map(ParsedLesson::as_released)
    }
}

impl Classroom {
    /// The chosen exercise, if it is saved in this browser.
    pub fn own_exercise(&self) -> Option<&Lesson> {
        self.chosen_own().map(ParsedLesson::as_released)
    }
}

impl Grader {
    /// An empty gradebook that knows these exercises.
    pub fn new(exercises: Vec<Lesson>) -> Grader {
        Grader::of(exercises.into_iter().map(|it| it.to_parsed()).collect())
    }
    /// Grades only the exercises that are selected this way, in this order.
    #[allow(clippy::needless_pass_by_value, reason = "the signature is released")]
    pub fn select(&mut self, exercise: Lesson) {
        self.restrict_to(exercise.to_parsed());
    }
    /// The replayed hand-ins for one exercise.
    pub fn marks(&self, exercise: &Lesson) -> ClassMarks {
        self.marks_of(&exercise.to_parsed())
    }
}

impl Grading {
    /// Begins with a hand-in for this exercise.
    pub fn new(exercise: &Lesson, hand: HandIn) -> Grading {
        Grading::of_attempt(exercise, ExerciseAttempt::new(hand, AnswerLog::default()))
    }
    /// Begins with a hand-in and its answers.
    pub fn of_attempt(exercise: &Lesson, attempt: ExerciseAttempt) -> Grading {
        Grading::of(&exercise.to_parsed(), attempt)
    }
}

impl ExerciseRun {
    /// Opens the first part, with this student's values and seed.
    pub fn open(template: &Lesson, student: &str) -> Result<ExerciseRun, ExerciseFinding> {
        ExerciseRun::start(&template.to_parsed(), student)
    }
    /// The exercise with this student's values.
    pub fn lesson(&self) -> &Lesson {
        self.lesson.as_released()
    }
}
