//! Parses the file of the built-in course, or a teacher's class file, into a `Course`.

use super::{Course, CourseChapter, CourseExercise, CourseStep, Screen, index_of};
use crate::formats::assignment::MAX_EXERCISES;
use crate::formats::drill::PracticeFile;
use crate::formats::whitespace::with_plain_spaces;
use crate::formats::{CUSTOM_ID, Handout, Lesson};
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::drill::Topic;
use slotlab_what_if::checks::LessonError;
use slotlab_what_if::checks::suggestion::nearest;

const FIELDS: [&str; 11] = [
    "goal",
    "question",
    "minutes",
    "steps",
    "your-turn",
    "optional",
    "note",
    "mistake",
    "homework",
    "library",
    "practice",
];
pub(crate) const MAX_CLASS_BYTES: usize = 100_000;
/// The most steps and your-turn screens in a class.
pub(crate) const MAX_SCREENS: usize = 100;
const MAX_MINUTES: usize = 600;
/// The maximum number of characters that an error message quotes.
const MAX_QUOTED: usize = 80;

/// Whether a text is meant as a class, valid or not. A lesson starts with `---`, and an article has its examples in fences.
pub fn is_class_file(text: &str) -> bool {
    let lines = || text.trim_start_matches('\u{feff}').split(['\n', '\r']).map(str::trim);
    let is_field = |line: &str| matches!(line.split_once(':'), Some(("steps" | "your-turn" | "minutes", value)) if !value.is_empty());
    lines().find(|line| !line.is_empty()) != Some("---")
        && lines()
            .take_while(|line| !line.starts_with("```"))
            .skip_while(|line| !line.starts_with('#'))
            .any(is_field)
}

pub(crate) fn class_text(upload: &Upload) -> Option<&str> {
    upload.text.as_deref().ok().filter(|text| is_class_file(text))
}

/// Whether the uploads are class files, optionally with exercise files. A class file that is uploaded with hand-ins or
/// a project does not count.
pub(crate) fn are_classes(uploads: &[Upload]) -> bool {
    let is_exercise = |text: &str| matches!(Handout::read(text), Some(Handout::File(_)));
    uploads.iter().all(|it| it.text.as_deref().is_ok_and(|it| is_class_file(it) || is_exercise(it)))
        && uploads.iter().any(|it| class_text(it).is_some())
}

impl Course {
    /// Reads a course file, whose steps must be parts of `lessons`.
    pub fn parse(text: &str, lessons: &[Lesson]) -> Result<Course, LessonError> {
        Parser::read(text, &lessons.iter().collect::<Vec<_>>(), false)
    }

    /// Parses a class file. Unlike the built-in course, it has size limits, and needs a title and the minutes of each
    /// chapter.
    pub(crate) fn parse_class(text: &str, lessons: &[&Lesson]) -> Result<Course, LessonError> {
        if MAX_CLASS_BYTES < text.len() {
            return Err(
                LessonError::new(1, "wrong-class-size").with("most", MAX_CLASS_BYTES / 1000)
            );
        }
        Parser::read(&with_plain_spaces(text), lessons, true)
    }

    /// The title of a course or class file, even if the rest of the file is invalid.
    pub(crate) fn title_in(text: &str) -> Option<String> {
        with_plain_spaces(text).lines().find_map(|line| title(line.trim())).map(str::to_owned)
    }
}

fn title(line: &str) -> Option<&str> {
    line.strip_prefix("# ").map(str::trim)
}

struct Parser<'a> {
    course: Course,
    lessons: &'a [&'a Lesson],
    is_class: bool,
    line: usize,
    /// The line at which the last chapter starts.
    heading: usize,
}

impl<'a> Parser<'a> {
    fn read(text: &str, lessons: &'a [&'a Lesson], is_class: bool) -> Result<Course, LessonError> {
        let mut parser =
            Parser { course: Course::default(), lessons, is_class, line: 1, heading: 1 };
        for (line, text) in (1..).zip(text.lines().map(str::trim)).filter(|it| !it.1.is_empty()) {
            parser.line = line;
            parser.read_line(text)?;
        }
        parser.check_chapter()?;
        if parser.course.excerpts.is_empty() {
            return Err(LessonError::new(1, "wrong-course-empty"));
        }
        if is_class && parser.course.title.is_empty() {
            return Err(LessonError::new(1, "wrong-class-title"));
        }
        Ok(parser.course)
    }

    fn read_line(&mut self, text: &str) -> Result<(), LessonError> {
        let field = text.split_once(':').map(|(name, value)| (name.trim(), value.trim()));
        let is_field = |name: &str| name == name.to_lowercase() && nearest(name, FIELDS).is_some();
        if let Some(title) = text.strip_prefix("## ") {
            self.check_chapter()?;
            self.heading = self.line;
            self.course.chapters.push(CourseChapter { title: title.into(), ..Default::default() });
        } else if let Some(title) = title(text) {
            if self.is_class && !self.course.title.is_empty() {
                return Err(self.error("wrong-class-title", text));
            }
            self.course.title = title.into();
        } else if let Some(("goal", goal)) = field {
            self.course.goals.push(goal.into());
        } else if !self.course.chapters.is_empty() {
            let (name, value) = field.ok_or_else(|| self.error("wrong-course-line", text))?;
            self.read_field(name, value)?;
        } else if let Some((name, _)) = field.filter(|it| self.is_class && is_field(it.0)) {
            return Err(self.unknown("wrong-class-head", name, &["goal".into()]));
        } else {
            self.course.intro = format!("{} {text}", self.course.intro).trim_start().into();
        }
        Ok(())
    }

    fn read_field(&mut self, name: &str, value: &str) -> Result<(), LessonError> {
        let is_repeated = match name {
            "question" => !self.chapter().question.is_empty(),
            "minutes" => self.chapter().minutes != 0,
            "library" => !self.chapter().library.is_empty(),
            _ => false,
        };
        let mut items = value.trim_end_matches(',').split(',').map(str::trim);
        match name {
            _ if self.is_class && is_repeated => return Err(self.error("wrong-course-twice", name)),
            "question" => self.chapter().question = value.into(),
            "minutes" => self.chapter().minutes = self.minutes(value)?,
            "note" => self.chapter().notes.push(value.into()),
            "mistake" => self.chapter().mistakes.push(value.into()),
            "library" => {
                let names = items.map(|name| self.lesson(name).map(|_| name.into()));
                self.chapter().library = names.collect::<Result<_, _>>()?;
            }
            "practice" => {
                let topics = items.map(|name| self.topic(name));
                self.chapter().practice = topics.collect::<Result<_, _>>()?;
            }
            "steps" => {
                let steps: Vec<_> = items.map(|it| self.step(it)).collect::<Result<_, _>>()?;
                for run in steps.chunk_by(|a, b| std::ptr::eq(a.0, b.0) && a.1 + 1 == b.1) {
                    self.add_excerpt(run[0].0, run[0].1..run[0].1 + run.len())?;
                }
            }
            "your-turn" => {
                let (name, minutes) = value
                    .split_once([',', ' '])
                    .ok_or_else(|| self.error("wrong-class-turn", value))?;
                let exercise = self.exercise(name)?;
                let minutes = self.minutes(minutes.trim_start_matches([',', ' ']))?;
                self.add_screen(Screen::YourTurn { exercise, minutes })?;
            }
            "optional" => items.try_for_each(|name| self.mark_optional(name))?,
            "homework" => items.try_for_each(|name| self.add_homework(name))?,
            _ => return Err(self.unknown("wrong-course-line", name, &FIELDS.map(String::from))),
        }
        Ok(())
    }

    fn check_chapter(&self) -> Result<(), LessonError> {
        let Some(chapter) = self.course.chapters.last() else { return Ok(()) };
        let timers = chapter.screens.iter().map(|screen| match screen {
            Screen::Step(_) => 0,
            Screen::YourTurn { minutes, .. } => *minutes,
        });
        let id = match self.is_class {
            false if chapter.steps.is_empty() => "wrong-course-empty",
            true if chapter.minutes == 0 => "wrong-class-untimed",
            true if chapter.minutes < timers.sum() => "wrong-class-timer",
            _ => return Ok(()),
        };
        Err(LessonError::new(self.heading, id))
    }

    fn add_excerpt(
        &mut self,
        lesson: &Lesson,
        parts: std::ops::Range<usize>,
    ) -> Result<(), LessonError> {
        // A teacher's own exercises all have the same id.
        let renamed =
            (lesson.id == CUSTOM_ID).then(|| Lesson { id: lesson.file_stem(), ..lesson.clone() });
        let excerpt = renamed.as_ref().unwrap_or(lesson).excerpt(&parts);
        let is_new = |new: &Lesson| self.course.excerpts.iter().all(|it| it.id != new.id);
        let Some(mut excerpt) = excerpt.filter(is_new) else {
            return Err(self.error("wrong-course-twice", &lesson.step_names()[parts.start]));
        };
        let (chapter, index) = (self.course.chapters.len() - 1, self.course.excerpts.len());
        excerpt.title =
            format!("{}.{} {}", chapter + 1, self.chapter().steps.len() + 1, lesson.title);
        self.course.excerpts.push(excerpt);
        for part in parts {
            let step = self.chapter().steps.len();
            self.chapter().steps.push((index, part));
            self.add_screen(Screen::Step(CourseStep { chapter, step }))?;
        }
        Ok(())
    }

    fn add_screen(&mut self, screen: Screen) -> Result<(), LessonError> {
        if self.is_class && self.course.screens().count() == MAX_SCREENS {
            return Err(
                LessonError::new(self.line, "wrong-class-screens").with("most", MAX_SCREENS)
            );
        }
        self.chapter().screens.push(screen);
        Ok(())
    }

    /// Marks the step or the your-turn exercise with this name, which the chapter has listed before.
    fn mark_optional(&mut self, name: &str) -> Result<(), LessonError> {
        let is_named = |screen: &Screen| match screen {
            Screen::Step(at) => self.course.name_of(*at).as_deref() == Some(name),
            Screen::YourTurn { exercise, .. } => exercise.name == name,
        };
        let index = self.course.chapters.last().and_then(|it| it.screens.iter().position(is_named));
        let index = index.ok_or_else(|| self.error("wrong-class-optional", name))?;
        self.chapter().optional.push(index);
        Ok(())
    }

    fn add_homework(&mut self, name: &str) -> Result<(), LessonError> {
        let exercise = self.exercise(name)?;
        if self.course.homework().any(|it| it.key == exercise.key) {
            return Err(self.error("wrong-course-twice", name));
        }
        if self.course.homework().count() == MAX_EXERCISES {
            return Err(
                LessonError::new(self.line, "wrong-class-homework").with("most", MAX_EXERCISES)
            );
        }
        self.chapter().homework.push(exercise);
        Ok(())
    }

    fn chapter(&mut self) -> &mut CourseChapter {
        self.course.chapters.last_mut().expect("fields are read only after a heading")
    }

    fn minutes(&self, text: &str) -> Result<usize, LessonError> {
        let minutes = text.parse::<u16>().ok().map(usize::from);
        minutes
            .filter(|it| !self.is_class || (1..=MAX_MINUTES).contains(it))
            .ok_or_else(|| self.error("wrong-course-minutes", text).with("most", MAX_MINUTES))
    }

    fn lesson(&self, name: &str) -> Result<&'a Lesson, LessonError> {
        self.lessons.iter().copied().find(|it| it.is_named(name)).ok_or_else(|| {
            let known: Vec<_> = self.lessons.iter().map(|it| it.file_stem()).collect();
            self.unknown("wrong-course-lesson", name, &known)
        })
    }

    fn topic(&self, name: &str) -> Result<Topic, LessonError> {
        let name_of = |topic| PracticeFile::of(topic).name;
        let known = Topic::ALL.map(|it| name_of(it).to_owned());
        let found = Topic::ALL.into_iter().find(|it| name_of(*it) == name);
        found.ok_or_else(|| self.unknown("wrong-course-topic", name, &known))
    }

    fn step(&self, item: &str) -> Result<(&'a Lesson, usize), LessonError> {
        let (name, part) = item.split_once(['.', ' ']).unwrap_or((item, ""));
        let lesson = self.lesson(name)?;
        match lesson.part_named(part).or_else(|| index_of(part)) {
            Some(part) if part < lesson.parts.len() => Ok((lesson, part)),
            _ => Err(self
                .error("wrong-course-step", item)
                .with("steps", lesson.step_names().join(", "))),
        }
    }

    fn exercise(&self, name: &str) -> Result<CourseExercise, LessonError> {
        let lesson = self.lesson(name)?;
        let key = match lesson.id.as_str() {
            _ if !lesson.is_exercise() => return Err(self.error("wrong-course-task", name)),
            CUSTOM_ID => lesson.digest.as_str(),
            _ => lesson.key(),
        };
        Ok(CourseExercise {
            name: name.into(),
            key: key.into(),
            title: lesson.title.clone(),
            handout: Handout::of(lesson),
        })
    }

    fn error(&self, id: &'static str, found: &str) -> LessonError {
        self.unknown(id, found, &[])
    }

    fn unknown(&self, id: &'static str, found: &str, known: &[String]) -> LessonError {
        let found: String = found.chars().take(MAX_QUOTED).collect();
        LessonError::unknown(self.line, id, &found, known.iter().map(String::as_str))
    }
}
