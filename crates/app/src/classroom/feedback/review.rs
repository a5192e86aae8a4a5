//! Replays the hand-in of a feedback report in pieces, to get its check results, its mistakes and links to its runs.

use super::wording::LessonWording;
use crate::classroom::gradebook::{Catalog, HandInFindings};
use crate::classroom::grading::{Grade, Grading, TaskResult};
use crate::classroom::grading_job::{EVENTS_PER_PIECE, GradingJob};
use crate::formats::feedback_link::{ExerciseSource, ReturnedWork};
use crate::formats::points::AttemptPoints;
use crate::formats::{ExerciseAttempt, parse_exercise};
use crate::lessons::Lessons;

/// How many pieces of grading one step does.
const PIECES_PER_STEP: usize = 4;

#[derive(Debug)]
pub(crate) enum WorkReview {
    /// The report has no hand-in for the exercise.
    Absent,
    AwaitsLessons,
    Running(Box<(Grading, LessonWording)>),
    Done(Box<ReviewedWork>),
    Failed,
}

#[derive(Debug)]
pub(crate) struct ReviewedWork {
    pub(crate) wording: LessonWording,
    pub(crate) grade: Grade,
    pub(crate) findings: HandInFindings,
    pub(crate) points: AttemptPoints,
}

impl WorkReview {
    pub(super) fn new(work: Option<&ReturnedWork>, lessons: &Lessons) -> WorkReview {
        match work {
            None => WorkReview::Absent,
            Some(_) if lessons.loaded_library.is_none() && !lessons.has_load_failed => {
                WorkReview::AwaitsLessons
            }
            Some(work) => WorkReview::start(work, lessons).unwrap_or(WorkReview::Failed),
        }
    }

    fn start(work: &ReturnedWork, lessons: &Lessons) -> Option<WorkReview> {
        let attempt = ExerciseAttempt::read(&work.hand_in).ok()?;
        let catalog = Catalog::new(vec![match &work.exercise {
            ExerciseSource::Lesson(id) => lessons.assigned(id)?.clone(),
            ExerciseSource::File(text) => parse_exercise(text).ok()?,
        }]);
        let template = catalog.find(&attempt.hand_in.exercise)?;
        let wording = LessonWording::new(
            template.for_student(&attempt.hand_in.name, &attempt.log.value_seed()).ok()?,
        );
        let job = GradingJob {
            number: 0,
            input_hash: Default::default(),
            exercise: template.text.clone(),
            hand_in: Ok(attempt),
        };
        Some(WorkReview::Running(Box::new((job.begin().ok()?, wording))))
    }

    pub(super) fn is_running(&self) -> bool {
        matches!(self, WorkReview::Running(_))
    }

    pub(super) fn step(&mut self) {
        for _ in 0..PIECES_PER_STEP {
            let WorkReview::Running(running) = self else { return };
            let (grading, wording) = &mut **running;
            match grading.advance(EVENTS_PER_PIECE) {
                None => wording.read_values(grading.lesson_state()),
                Some(Err(_)) => *self = WorkReview::Failed,
                Some(Ok(grade)) => {
                    let details = grading.take_details();
                    let findings = HandInFindings::new(&wording.lesson, &grade, &details);
                    let (wording, points) = (std::mem::take(wording), details.points);
                    *self = WorkReview::Done(Box::new(ReviewedWork {
                        wording,
                        grade,
                        findings,
                        points,
                    }));
                }
            }
        }
    }

    pub(crate) fn task(&self, part: usize) -> Option<(&ReviewedWork, &TaskResult)> {
        let WorkReview::Done(work) = self else { return None };
        Some((work, work.grade.tasks.iter().find(|task| task.part == part)?))
    }
}
