//! The released `Lesson` and `Part`, and their conversions from and to the working model.

use super::{
    Course, LessonError, LessonLine, ParsedLesson, ParsedPart, Piece, Task, TypedQuestion,
    parse_exercise,
};
use crate::timeline::Recording;
use std::sync::OnceLock;

/// A lesson.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Lesson {
    /// The file's name without its extension.
    pub id: String,
    /// Its title.
    pub title: String,
    /// The index of its chapter in [`CHAPTERS`](super::CHAPTERS).
    pub chapter: usize,
    /// Its sort order among the lessons.
    pub order: u32,
    /// How long it takes, in minutes.
    pub minutes: u32,
    /// Error messages and search terms that lead to it.
    pub symptoms: Vec<String>,
    /// The name of the built-in lab that it starts in.
    pub lab: String,
    /// Whether it begins when the containers start, before the cluster has formed.
    pub from_boot: bool,
    /// The seed of its runs.
    pub seed: Option<u64>,
    /// The setup lines that run before it begins.
    pub begin: Vec<LessonLine>,
    /// The recorded run that it begins in, instead of a built-in lab.
    pub run: Option<Box<Recording>>,
    /// Its parts, in order.
    pub parts: Vec<Part>,
    /// A hash of its setup and checks that identifies the exercise; the same in every language.
    pub digest: String,
    /// The text of its file.
    pub text: String,
}

/// A part of a lesson: one screen, with at most one task.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Part {
    /// Its title.
    pub title: String,
    /// The setup lines that run before it begins.
    pub begin: Vec<LessonLine>,
    /// The content shown above the task.
    pub before: Vec<Piece>,
    /// The task.
    pub task: Task,
    /// The content shown once the task is done.
    pub after: Vec<Piece>,
}

/// A converted value that a released method returns by reference. Clones and comparisons leave it out.
#[derive(Debug, Default)]
pub(crate) struct Cached<T>(OnceLock<Box<T>>);

impl<T> Clone for Cached<T> {
    fn clone(&self) -> Self {
        Cached(OnceLock::new())
    }
}

impl<T> PartialEq for Cached<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Cached<Vec<Lesson>> {
    pub(crate) fn of(&self, lessons: &[ParsedLesson]) -> &[Lesson] {
        self.0.get_or_init(|| Box::new(lessons.iter().map(ParsedLesson::to_released).collect()))
    }
}

impl ParsedLesson {
    pub(crate) fn as_released(&self) -> &Lesson {
        self.released.0.get_or_init(|| Box::new(self.to_released()))
    }

    pub(crate) fn to_released(&self) -> Lesson {
        let part = |part: &ParsedPart| Part {
            title: part.title.clone(),
            begin: part.begin.clone(),
            before: part.before.clone(),
            task: part.task.clone(),
            after: part.after.clone(),
        };
        Lesson {
            id: self.id.clone(),
            title: self.title.clone(),
            chapter: self.chapter,
            order: self.order,
            minutes: self.minutes,
            symptoms: self.symptoms.clone(),
            lab: self.lab.clone(),
            from_boot: self.from_boot,
            seed: self.seed,
            begin: self.begin.clone(),
            run: self.run.clone(),
            digest: self.digest.clone(),
            text: self.text.clone(),
            parts: self.parts.iter().map(part).collect(),
        }
    }
}

impl Lesson {
    /// The caller may have changed any field, so the text supplies only what has no field.
    pub(crate) fn to_parsed(&self) -> ParsedLesson {
        let file = ParsedLesson::parse(&self.id, &self.text).unwrap_or_default();
        let part = |(index, part): (usize, &Part)| ParsedPart {
            title: part.title.clone(),
            begin: part.begin.clone(),
            before: part.before.clone(),
            task: part.task.clone(),
            after: part.after.clone(),
            ..file.parts.get(index).cloned().unwrap_or_else(|| ParsedPart {
                name: (index + 1).to_string(),
                ..ParsedPart::default()
            })
        };
        let parts = self.parts.iter().enumerate().map(part).collect();
        ParsedLesson {
            id: self.id.clone(),
            title: self.title.clone(),
            chapter: self.chapter,
            order: self.order,
            minutes: self.minutes,
            symptoms: self.symptoms.clone(),
            lab: self.lab.clone(),
            from_boot: self.from_boot,
            seed: self.seed,
            begin: self.begin.clone(),
            run: self.run.clone(),
            text: self.text.clone(),
            parts,
            ..file
        }
        .with_digest(&self.digest)
    }

    /// Whether any part is an exercise.
    pub fn is_exercise(&self) -> bool {
        self.parts.iter().any(|part| matches!(part.task, Task::Exercise(_)))
    }

    /// Whether it draws values for each student.
    pub fn is_individual(&self) -> bool {
        self.to_parsed().is_individual()
    }

    /// This lesson with the values of a student. `variant` tells assignments apart, and is empty outside of one.
    pub fn for_student(&self, name: &str, variant: &str) -> Result<Lesson, LessonError> {
        Ok(self.to_parsed().for_student(name, variant)?.to_released())
    }

    /// The seed of a student's run.
    pub fn seed_for(&self, name: &str) -> u64 {
        self.to_parsed().seed_for(name)
    }

    /// The names and values that a student gets; empty if they cannot be drawn.
    pub fn drawn_values(&self, name: &str, variant: &str) -> Vec<(String, String)> {
        self.to_parsed().drawn_values(name, variant)
    }

    /// The graded questions of a part.
    pub fn questions(&self, part: usize) -> Vec<TypedQuestion> {
        self.to_parsed().questions(part).to_vec()
    }

    /// The wording of a part's goals and then of its questions, in the order in which a grade lists them.
    pub fn goal_texts(&self, part: usize) -> Vec<String> {
        self.to_parsed().goal_texts(part)
    }
}

impl Course {
    /// Reads a course file, whose steps must be parts of `lessons`.
    pub fn read(text: &str, lessons: &[Lesson]) -> Result<Course, LessonError> {
        Course::parse(text, &lessons.iter().map(Lesson::to_parsed).collect::<Vec<_>>())
    }

    /// The exercises that make up the course when it is assigned, in order.
    pub fn excerpts(&self) -> &[Lesson] {
        self.released.of(&self.excerpts)
    }
}

/// Parses the lesson `id`. Any line endings, trailing spaces and non-breaking spaces are accepted.
pub fn read(id: &str, text: &str) -> Result<Lesson, LessonError> {
    Ok(ParsedLesson::parse(id, text)?.to_released())
}

/// Parses an exercise from its file or its packed link. It must have a task to solve.
pub fn exercise(text: &str) -> Result<Lesson, LessonError> {
    Ok(parse_exercise(text)?.to_released())
}
