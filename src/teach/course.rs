//! The course: chapters whose steps refer to parts of lessons. `docs/COURSE.md` describes its file.
//!
//! Consecutive steps from one lesson form an excerpt: that lesson, limited to those parts. An excerpt has its own name
//! and digest, so saved work and hand-ins for it are never mistaken for those of the whole lesson.

use super::{Cached, Lesson, LessonError, ParsedLesson};
use std::ops::Range;

/// Separates the key of a lesson's edition from the first and the last part of an excerpt, as in `ask--1-2`.
const EXCERPT: &str = "--";

/// A stored reference to a lesson or an excerpt. Links and hand-ins have one text field for it.
pub(crate) struct LessonRef<'a> {
    /// The name or the digest of the whole lesson.
    pub(crate) lesson: &'a str,
    /// The parts of an excerpt.
    pub(crate) parts: Option<Range<usize>>,
}

impl LessonRef<'_> {
    pub(crate) fn decode(stored: &str) -> LessonRef<'_> {
        let excerpt = stored.rsplit_once(EXCERPT).and_then(|(lesson, parts)| {
            let (first, last) = parts.split_once('-')?;
            Some(LessonRef { lesson, parts: Some(index_of(first)?..last.parse().ok()?) })
        });
        excerpt.unwrap_or(LessonRef { lesson: stored, parts: None })
    }
}

/// The course in one language.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Course {
    pub(crate) title: String,
    pub(crate) intro: String,
    /// Never empty once it is read.
    pub(crate) chapters: Vec<CourseChapter>,
    /// The exercises that make up the course when it is assigned, in order.
    pub(crate) excerpts: Vec<ParsedLesson>,
    pub(super) released: Cached<Vec<Lesson>>,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct CourseChapter {
    pub(crate) title: String,
    pub(crate) question: String,
    pub(crate) minutes: usize,
    /// Each step's excerpt and part, as indexes. Never empty.
    pub(crate) steps: Vec<(usize, usize)>,
    /// The names of the lessons that go deeper.
    pub(crate) library: Vec<String>,
}

/// A step of the course. Both numbers start at 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) struct CourseStep {
    pub(crate) chapter: usize,
    pub(crate) step: usize,
}

impl Course {
    /// Reads a course file, whose steps must be parts of `lessons`.
    pub(super) fn parse(text: &str, lessons: &[ParsedLesson]) -> Result<Course, LessonError> {
        let (mut course, mut headings) = (Course::default(), Vec::new());
        for (line, text) in (1..).zip(text.lines().map(str::trim)).filter(|it| !it.1.is_empty()) {
            if let Some(title) = text.strip_prefix("## ") {
                course.chapters.push(CourseChapter { title: title.into(), ..Default::default() });
                headings.push(line);
            } else if let Some(title) = text.strip_prefix("# ") {
                course.title = title.into();
            } else if course.chapters.is_empty() {
                course.intro = format!("{} {text}", course.intro).trim_start().into();
            } else if course.read_field(text, lessons).is_none() {
                return Err(LessonError::new(line, "wrong-course-line").with("found", text));
            }
        }
        match course.chapters.iter().position(|chapter| chapter.steps.is_empty()) {
            None if !headings.is_empty() => Ok(course),
            empty => {
                Err(LessonError::new(empty.map_or(1, |it| headings[it]), "wrong-course-empty"))
            }
        }
    }

    fn read_field(&mut self, text: &str, lessons: &[ParsedLesson]) -> Option<()> {
        let (name, value) = text.split_once(':')?;
        let (chapter, items) = (self.chapters.last_mut()?, value.split(',').map(str::trim));
        let find = |id: &str| lessons.iter().find(|lesson| lesson.id == id);
        match name {
            "question" => chapter.question = value.trim().into(),
            "minutes" => chapter.minutes = value.trim().parse::<u16>().ok()?.into(),
            "library" => {
                chapter.library =
                    items.map(|id| find(id).map(|_| id.into())).collect::<Option<_>>()?;
            }
            "steps" => {
                let step = |item: &str| {
                    let (id, part) = item.split_once(['.', ' '])?;
                    let lesson = find(id)?;
                    let part = lesson.part_named(part).or_else(|| index_of(part))?;
                    (part < lesson.parts.len()).then_some((lesson, part))
                };
                let steps: Vec<_> = items.map(step).collect::<Option<_>>()?;
                for run in steps.chunk_by(|a, b| a.0.id == b.0.id && a.1 + 1 == b.1) {
                    self.add_excerpt(run[0].0, run[0].1..run[0].1 + run.len())?;
                }
            }
            _ => return None,
        }
        Some(())
    }

    /// Appends steps to the last chapter; None if the course has them already.
    fn add_excerpt(&mut self, lesson: &ParsedLesson, parts: Range<usize>) -> Option<()> {
        let mut excerpt = lesson.excerpt(&parts)?;
        if self.excerpts.iter().any(|other| other.id == excerpt.id) {
            return None;
        }
        let (number, chapter) = (self.chapters.len(), self.chapters.last_mut()?);
        excerpt.title = format!("{number}.{} {}", chapter.steps.len() + 1, lesson.title);
        chapter.steps.extend(parts.map(|part| (self.excerpts.len(), part)));
        self.excerpts.push(excerpt);
        Some(())
    }

    /// All steps in order.
    pub(crate) fn steps(&self) -> impl Iterator<Item = CourseStep> {
        self.chapters.iter().enumerate().flat_map(|(chapter, own)| {
            (0..own.steps.len()).map(move |step| CourseStep { chapter, step })
        })
    }

    /// A step's excerpt and its part there.
    pub(crate) fn part(&self, at: CourseStep) -> Option<(&ParsedLesson, usize)> {
        let (excerpt, part) = *self.chapters.get(at.chapter)?.steps.get(at.step)?;
        Some((&self.excerpts[excerpt], part))
    }

    /// The permanent name of a step, such as `ask.finish`.
    pub(crate) fn name_of(&self, at: CourseStep) -> Option<String> {
        self.part(at).map(|(lesson, part)| step_name(lesson.source_id(), &lesson.parts[part].name))
    }

    /// The names of each chapter's steps.
    pub(crate) fn step_names(&self) -> Vec<Vec<String>> {
        let mut names = vec![Vec::new(); self.chapters.len()];
        self.steps().for_each(|at| names[at.chapter].extend(self.name_of(at)));
        names
    }

    /// The step that shows this part of an excerpt.
    pub(crate) fn step_of(&self, id: &str, part: usize) -> Option<CourseStep> {
        self.steps().find(|at| self.part(*at).is_some_and(|it| it.1 == part && it.0.id == id))
    }
}

pub(crate) fn step_name(lesson: &str, part: &str) -> String {
    format!("{lesson}.{part}")
}

/// The index that a number counted from 1 stands for.
pub(crate) fn index_of(number: &str) -> Option<usize> {
    number.trim().parse::<usize>().ok()?.checked_sub(1)
}

impl ParsedLesson {
    /// Earlier parts stay in it, because they set up the cluster.
    pub(super) fn excerpt(&self, parts: &Range<usize>) -> Option<ParsedLesson> {
        let limited = |name: &str| format!("{name}{EXCERPT}{}-{}", parts.start + 1, parts.end);
        let replaces: Vec<String> = self.replaces().map(limited).collect();
        Some(ParsedLesson {
            id: limited(self.key()),
            source: Some(self.source_id().to_owned()),
            edition_key: None,
            digest: limited(&self.digest),
            text: self.text_with_replaces(&replaces.iter().map(String::as_str).collect::<Vec<_>>()),
            replaces,
            parts: self.parts.get(..parts.end)?.to_vec(),
            excerpt: Some(parts.clone()),
            ..self.clone()
        })
    }

    /// The digest of an excerpt names its parts, so that a grader needs only the lesson's file and the hand-in.
    pub(crate) fn with_digest(self, digest: &str) -> ParsedLesson {
        ParsedLesson { digest: digest.to_owned(), excerpt: LessonRef::decode(digest).parts, ..self }
    }

    pub(crate) fn is_excerpt(&self) -> bool {
        self.excerpt.is_some()
    }

    /// The name of the lesson in the library.
    pub(crate) fn source_id(&self) -> &str {
        self.source.as_ref().unwrap_or(&self.id)
    }

    /// The parts that are shown and graded: all, unless this is an excerpt.
    pub(crate) fn steps(&self) -> Range<usize> {
        let count = self.parts.len();
        self.excerpt.as_ref().map_or(0..count, |it| it.start..it.end.min(count))
    }
}
