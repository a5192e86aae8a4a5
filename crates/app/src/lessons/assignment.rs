//! State of an assignment on the student's page: its exercises, the student's name, and the combined hand-in.
//!
//! Only the link and the name are stored here. The work is in the attempts (`saved_attempts`), one for each exercise
//! and name. The browser remembers the link until the student leaves the assignment. The name is remembered only for
//! the tab, because the next visitor may be another student.

use super::{Lessons, PartPhase, StudentAttempt};
use crate::formats::course::CourseStep;
pub(crate) use crate::formats::points::tasks;
use crate::formats::points::{assignment_score, exact_percent, exercise_score};
use crate::formats::{
    Assignment, CUSTOM_ID, ExerciseAttempt, HandIn, Handout, Lesson, Submission, parse_exercise,
};
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_what_if::checks::LessonError;

/// The key of the link, in `localStorage` and `sessionStorage`.
pub(crate) const LINK_KEY: &str = "assignment";
/// The key of the student's name, in `sessionStorage`.
pub(crate) const STUDENT_KEY: &str = "assignment-student";
/// The key of the name that was last typed in an embed, in `sessionStorage`.
pub(crate) const FRAME_STUDENT_KEY: &str = "frame-student";
/// The longest title, in characters.
const MAX_TITLE: usize = 200;

/// The assignment that was opened last.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct OpenAssignment {
    pub(crate) title: String,
    pub(crate) exercises: Vec<AssignedExercise>,
    /// None until the student has given a name in this tab.
    pub(crate) student: Option<String>,
    /// Whether the dialog asks for the name instead of listing the exercises.
    pub(crate) asks_name: bool,
    pub(crate) link: String,
    /// See `Assignment::id`.
    pub(crate) id: u32,
    pub(crate) withholds_solutions: bool,
    /// See `Assignment::has_points`.
    pub(crate) has_points: bool,
    /// Whether the hand-in dialog is for this assignment, not for a single exercise that is open beside it.
    pub(crate) is_handing_in: bool,
    /// Whether [`AssignedExercise::attempt`] was read for this student.
    pub(crate) has_attempts: bool,
}

/// One exercise of an assignment.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct AssignedExercise {
    pub(crate) handout: Handout,
    /// The result of parsing the exercise's file, or `None` for a built-in lesson.
    file: Option<Result<Lesson, LessonError>>,
    /// The student's saved work, as it was when the list or the hand-in was last shown.
    pub(crate) attempt: Option<StudentAttempt>,
}

/// Why an exercise cannot be begun.
pub(crate) enum UnavailableExercise<'a> {
    /// No built-in lesson has this name.
    UnknownLesson(&'a str),
    BadFile(&'a LessonError),
}

impl OpenAssignment {
    pub(crate) fn new(assignment: Assignment) -> OpenAssignment {
        let link = assignment.to_link();
        let title = assignment.title.chars().take(MAX_TITLE).collect();
        let exercises = assignment.exercises.into_iter().map(AssignedExercise::new).collect();
        let Assignment { id, withholds_solutions, has_points, .. } = assignment;
        OpenAssignment {
            title,
            exercises,
            link,
            id,
            withholds_solutions,
            has_points,
            ..OpenAssignment::default()
        }
    }
    /// The assignment of this tab before a reload; else the last one of this browser.
    pub(crate) fn restore(browser: &BrowserState) -> Option<OpenAssignment> {
        let link = browser.session_storage.get(LINK_KEY).or(browser.local_storage.get(LINK_KEY))?;
        OpenAssignment::read(link, browser.session_storage.get(STUDENT_KEY))
    }
    /// The tag that separates work in this assignment from other work on the lesson, and seeds its individual values.
    /// Empty if the work is not kept separately.
    pub(crate) fn variant(&self, lesson: &Lesson) -> String {
        let is_separate = self.id != 0 && (self.has_points || lesson.is_individual());
        if is_separate { self.id.to_string() } else { String::new() }
    }
    /// Whether an attempt belongs to this lesson and has this assignment's variant.
    pub(crate) fn matches(&self, lesson: &Lesson, attempt: &StudentAttempt) -> bool {
        lesson.digest == attempt.hand_in.exercise && self.variant(lesson) == attempt.log.variant
    }
    /// The score with the attempt that `attempt_at` gives for each exercise and its index; None without a task.
    pub(crate) fn percent<'a>(
        &self,
        lessons: &Lessons,
        attempt_at: impl Fn(usize, &Lesson) -> Option<&'a StudentAttempt>,
    ) -> Option<usize> {
        assignment_score(self.exercises.iter().enumerate().filter_map(|(nth, assigned)| {
            let Ok(lesson) = assigned.lesson(lessons) else { return Some(None) };
            let score = attempt_at(nth, lesson).map_or(0.0, |it| exact_percent(it.score(lesson)));
            tasks(lesson).next().map(|_| Some(score))
        }))
    }
    /// Parses a stored link. It is separate from `restore`, which runs at every start and must stay small.
    #[inline(never)]
    fn read(link: &str, student: Option<&String>) -> Option<OpenAssignment> {
        let assignment = OpenAssignment::new(Assignment::read(link)?.ok()?);
        Some(OpenAssignment { student: student.cloned(), ..assignment })
    }
}

impl AssignedExercise {
    fn new(handout: Handout) -> AssignedExercise {
        let file =
            if let Handout::File(text) = &handout { Some(parse_exercise(text)) } else { None };
        AssignedExercise { handout, file, attempt: None }
    }
    /// The exercise's lesson, in the page's language if it is built in.
    pub(crate) fn lesson<'a>(
        &'a self,
        lessons: &'a Lessons,
    ) -> Result<&'a Lesson, UnavailableExercise<'a>> {
        if let Some(file) = &self.file {
            return file.as_ref().map_err(UnavailableExercise::BadFile);
        }
        let id = if let Handout::BuiltIn(id) = &self.handout { id.as_str() } else { "" };
        let found = lessons.assigned(id).filter(|_| id != CUSTOM_ID);
        found.ok_or(UnavailableExercise::UnknownLesson(id))
    }
    /// How many of the lesson's tasks are solved, and how many it has.
    pub(crate) fn score(&self, lesson: &Lesson) -> (usize, usize) {
        exercise_score(lesson, self.attempt.as_ref().map_or(&[], |it| &it.solved), None)
    }
    /// Whether the exercise is complete. A lesson without tasks only has to be read to its end.
    pub(crate) fn is_finished(&self, lesson: &Lesson) -> bool {
        match self.score(lesson) {
            (_, 0) => self.attempt.as_ref().is_some_and(|attempt| attempt.was_at_end),
            (solved, total) => solved == total,
        }
    }
}

impl Lessons {
    /// Whether the assignment hides solutions. This applies in every lab, because an exercise's run can be copied,
    /// reloaded or opened as a link.
    pub(crate) fn assignment_withholds_solutions(&self) -> bool {
        self.assignment.as_ref().is_some_and(|it| it.withholds_solutions)
    }

    /// Whether the assignment names built-in lessons that have not been fetched yet.
    pub(crate) fn assignment_lacks_lessons(&self) -> bool {
        let mut exercises = self.assignment.iter().flat_map(|it| &it.exercises);
        self.loaded_library.is_none() && exercises.any(|exercise| exercise.file.is_none())
    }
}

impl<'a> LessonState<'a> {
    /// The index of the open exercise in the assignment, if the assignment's student is working on it.
    pub(crate) fn assigned_position(self) -> Option<usize> {
        let assignment = self.lessons.assignment.as_ref()?;
        let student = assignment.student.as_ref()?;
        let attempt = self.open_attempt().filter(|attempt| attempt.belongs_to(student))?;
        assignment.exercises.iter().position(|assigned| {
            assigned.lesson(self.lessons).is_ok_and(|lesson| assignment.matches(lesson, attempt))
        })
    }

    /// The student's score in the assignment so far; None if it has no task, or its lessons are not loaded.
    pub(crate) fn assignment_percent(self) -> Option<usize> {
        let assignment = self
            .lessons
            .assignment
            .as_ref()
            .filter(|_| !self.lessons.assignment_lacks_lessons())?;
        let open_index = self.assigned_position();
        assignment.percent(self.lessons, |nth, _| {
            if open_index == Some(nth) {
                self.open_attempt()
            } else {
                assignment.exercises[nth].attempt.as_ref()
            }
        })
    }

    /// The unfinished exercise that directly follows the open step in its assignment, unless it is part of the course.
    pub(crate) fn closing_task(self) -> Option<usize> {
        self.lessons.assignment.as_ref().filter(|it| it.has_points)?;
        self.lessons.open_lesson().filter(|(lesson, at)| at.part + 1 == lesson.steps().end)?;
        let (next, lesson) = self.next_assigned()?;
        (next == self.assigned_position()? + 1 && !lesson.is_excerpt()).then_some(next)
    }

    /// The position of a built-in exercise in the assignment that the student is working on.
    pub(crate) fn assigned_index(self, id: &str) -> Option<usize> {
        self.assigned_position()?;
        let mut exercises = self.lessons.assignment.as_ref()?.exercises.iter();
        exercises
            .position(|it| matches!(&it.handout, Handout::BuiltIn(lesson_id) if lesson_id == id))
    }

    /// Whether this built-in exercise is part of what the student is working on.
    pub(crate) fn is_assigned(self, id: &str) -> bool {
        let is_open = self.visit.is_some_and(|visit| visit.attempt.is_some() && visit.id == id);
        is_open || self.assigned_index(id).is_some()
    }

    /// The steps of the course before and after the open one. A student gets only those that were assigned.
    pub(crate) fn adjacent_steps(self) -> (Option<CourseStep>, Option<CourseStep>) {
        let (Some(open), course) = (self.lessons.course_step(), &self.lessons.course) else {
            return (None, None);
        };
        let is_offered = |at: &CourseStep| {
            self.open_attempt().is_none()
                || course.part(*at).is_some_and(|it| self.is_assigned(&it.0.id))
        };
        let (before, after): (Vec<_>, Vec<_>) = course.steps().partition(|at| *at < open);
        let next = after.into_iter().skip(1).find(is_offered);
        (before.into_iter().rfind(is_offered), next.filter(|_| self.closing_task().is_none()))
    }

    /// The first unfinished exercise after the open one, wrapping around.
    pub(crate) fn next_assigned(self) -> Option<(usize, &'a Lesson)> {
        let (open, attempt) = (self.assigned_position()?, self.open_attempt()?);
        let exercises = &self.lessons.assignment.as_ref()?.exercises;
        (open + 1..exercises.len()).chain(0..open).find_map(|nth| {
            let lesson = exercises[nth].lesson(self.lessons).ok()?;
            let is_other = lesson.digest != attempt.hand_in.exercise;
            (is_other && !exercises[nth].is_finished(lesson)).then_some((nth, lesson))
        })
    }

    /// The hand-in for the assignment, if that is what the hand-in dialog is for and any exercise was begun.
    pub(crate) fn submission(self) -> Option<Submission> {
        let assignment = self.lessons.assignment.as_ref().filter(|it| it.is_handing_in)?;
        let name = assignment.student.as_ref()?;
        let mut hand_ins: Vec<ExerciseAttempt> = Vec::new();
        for attempt in assignment.exercises.iter().filter_map(|it| it.attempt.as_ref()) {
            // An exercise may be listed twice, and the name may have been typed in another case before.
            if hand_ins.iter().all(|it| it.hand_in.exercise != attempt.hand_in.exercise) {
                let renamed = HandIn { name: name.clone(), ..attempt.hand_in.clone() };
                hand_ins.push(ExerciseAttempt::new(renamed, attempt.log.clone()));
            }
        }
        (!hand_ins.is_empty()).then(|| Submission::of_attempts(&assignment.title, hand_ins))
    }
}

impl LessonHandler<'_> {
    /// Leaving an exercise from its last part counts as having been through it, unless a prediction waits there.
    pub(crate) fn note_end_reached(&mut self) {
        let is_at_end = self.lessons.open_lesson().is_some_and(|(lesson, at)| {
            at.part + 1 == lesson.parts.len() && !matches!(at.phase, PartPhase::Predicting { .. })
        });
        if let Some(attempt) = self.attempt_mut() {
            attempt.was_at_end |= is_at_end;
        }
    }
}
