//! The course or a class: chapters whose steps refer to parts of lessons. `docs/reference/grading.md` describes its file.
//!
//! Consecutive steps from one lesson form an excerpt: that lesson, limited to those parts. An excerpt has its own name
//! and digest, so saved work and hand-ins for it are never mistaken for those of the whole lesson.

pub mod parser;

use super::{CUSTOM_ID, Handout, Lesson};
use slotlab_ui_protocol::messages::drill::Topic;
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
    /// The learning goals.
    pub(crate) goals: Vec<String>,
    /// The chapters. Never empty after parsing.
    pub(crate) chapters: Vec<CourseChapter>,
    /// The exercises that make up the course when it is assigned, in order.
    pub excerpts: Vec<Lesson>,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct CourseChapter {
    pub(crate) title: String,
    pub(crate) question: String,
    pub(crate) minutes: usize,
    /// Each step's excerpt and part, as indexes. Empty only in a class.
    pub(crate) steps: Vec<(usize, usize)>,
    /// The names of the lessons, exercises and challenges that are listed with it.
    pub(crate) library: Vec<String>,
    pub(crate) practice: Vec<Topic>,
    pub(crate) screens: Vec<Screen>,
    /// The indexes of the screens that a class skips to finish in time.
    pub(crate) optional: Vec<usize>,
    /// Speaker notes, shown only in the class plan.
    pub(crate) notes: Vec<String>,
    /// The mistakes to expect, shown only in the class plan.
    pub(crate) mistakes: Vec<String>,
    pub(crate) homework: Vec<CourseExercise>,
}

/// One screen of a presentation.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Screen {
    Step(CourseStep),
    /// Students solve an exercise on their own devices while a timer runs.
    YourTurn {
        exercise: CourseExercise,
        minutes: usize,
    },
}

/// A whole exercise that a course hands out.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct CourseExercise {
    /// Its name in the course file.
    pub(crate) name: String,
    /// Its name in a gradebook.
    pub(crate) key: String,
    pub(crate) title: String,
    pub(crate) handout: Handout,
}

/// A step of the course. Both numbers start at 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) struct CourseStep {
    pub(crate) chapter: usize,
    pub(crate) step: usize,
}

impl Course {
    /// The screens of a presentation, each with the index of its chapter.
    pub(crate) fn screens(&self) -> impl Iterator<Item = (usize, &Screen)> {
        let chapters = self.chapters.iter().enumerate();
        chapters.flat_map(|(index, chapter)| chapter.screens.iter().map(move |it| (index, it)))
    }

    pub(crate) fn homework(&self) -> impl Iterator<Item = &CourseExercise> {
        self.chapters.iter().flat_map(|chapter| &chapter.homework)
    }

    pub(crate) fn minutes(&self) -> usize {
        self.chapters.iter().map(|chapter| chapter.minutes).sum()
    }

    /// All steps in order.
    pub(crate) fn steps(&self) -> impl Iterator<Item = CourseStep> {
        self.chapters.iter().enumerate().flat_map(|(chapter, content)| {
            (0..content.steps.len()).map(move |step| CourseStep { chapter, step })
        })
    }

    /// A step's excerpt and its part there.
    pub(crate) fn part(&self, at: CourseStep) -> Option<(&Lesson, usize)> {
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

/// Parses a number counted from 1 into an index.
pub(crate) fn index_of(number: &str) -> Option<usize> {
    number.trim().parse::<usize>().ok()?.checked_sub(1)
}

pub(crate) fn own_file_stem(digest: &str) -> String {
    format!("exercise-{digest}")
}

impl Lesson {
    /// The name of its file without `.md`, by which a course refers to it.
    pub(crate) fn file_stem(&self) -> String {
        if self.id == CUSTOM_ID { own_file_stem(&self.digest) } else { self.id.clone() }
    }

    /// Whether a course can refer to it by `name`. A teacher's own exercise keeps its earlier names when it is
    /// corrected.
    pub(crate) fn is_named(&self, name: &str) -> bool {
        match self.id.as_str() {
            CUSTOM_ID => self.versions().any(|digest| own_file_stem(digest) == name),
            id => id == name,
        }
    }

    /// The name of each part as a step.
    pub(crate) fn step_names(&self) -> Vec<String> {
        self.parts.iter().map(|part| step_name(&self.file_stem(), &part.name)).collect()
    }

    /// The excerpt with these parts. It keeps the earlier parts, because they set up the cluster.
    pub(super) fn excerpt(&self, parts: &Range<usize>) -> Option<Lesson> {
        let excerpt_name = |name: &str| format!("{name}{EXCERPT}{}-{}", parts.start + 1, parts.end);
        let replaces: Vec<String> = self.replaces().map(excerpt_name).collect();
        Some(Lesson {
            id: excerpt_name(self.key()),
            source: Some(self.source_id().to_owned()),
            edition_key: None,
            digest: excerpt_name(&self.digest),
            text: self.text_with_replaces(&replaces.iter().map(String::as_str).collect::<Vec<_>>()),
            replaces,
            parts: self.parts.get(..parts.end)?.to_vec(),
            excerpt: Some(parts.clone()),
            ..self.clone()
        })
    }

    /// The digest of an excerpt names its parts, so that a grader needs only the lesson's file and the hand-in.
    pub(crate) fn with_digest(self, digest: &str) -> Lesson {
        Lesson { digest: digest.to_owned(), excerpt: LessonRef::decode(digest).parts, ..self }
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
