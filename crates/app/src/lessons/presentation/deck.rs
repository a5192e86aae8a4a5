//! Builds the slide deck for a class, an assignment or one exercise. Speaker notes are never copied into it.

use crate::formats::course::Screen;
use crate::formats::{Course, Handout, Lesson, Task};
use slotlab_ui_protocol::storage::checksum;

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Deck {
    pub(crate) title: String,
    pub(crate) intro: String,
    pub(crate) goals: Vec<String>,
    /// The titles of the exercises on the last slide.
    pub(crate) homework: Vec<String>,
    /// The link to the homework, from the `#` on. A class's assignment is created only when the last slide is reached.
    pub(crate) homework_link: Option<String>,
    pub(crate) lessons: Vec<Lesson>,
    /// The slides, in order. Never empty.
    pub(crate) slides: Vec<Slide>,
}

/// One slide. Each refers to a lesson part that is open behind it, even if the slide does not show that part.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Slide {
    pub(crate) kind: SlideKind,
    pub(crate) section: String,
    /// An index into `Deck::lessons`.
    pub(crate) lesson: usize,
    pub(crate) part: usize,
    /// Whether the class skips it to finish in time.
    pub(crate) is_optional: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum SlideKind {
    Opening,
    Step,
    /// The question of a chapter without steps.
    Question(String),
    YourTurn {
        minutes: usize,
        handout: Handout,
    },
    Closing,
}

impl Deck {
    pub(crate) fn of_course(
        course: &Course,
        find: impl Fn(&Handout) -> Option<Lesson>,
    ) -> Option<Deck> {
        let mut deck = Deck {
            title: course.title.clone(),
            intro: course.intro.clone(),
            goals: course.goals.clone(),
            homework: course.homework().map(|it| it.title.clone()).collect(),
            lessons: course.excerpts.clone(),
            ..Deck::default()
        };
        for chapter in &course.chapters {
            if chapter.screens.is_empty() && !chapter.question.is_empty() {
                let (kind, part) = (
                    SlideKind::Question(chapter.question.clone()),
                    deck.lessons.first()?.steps().start,
                );
                deck.slides.push(Slide {
                    kind,
                    section: chapter.title.clone(),
                    lesson: 0,
                    part,
                    is_optional: false,
                });
            }
            for (index, screen) in chapter.screens.iter().enumerate() {
                let (kind, (lesson, part)) = match screen {
                    Screen::Step(at) => (SlideKind::Step, chapter.steps[at.step]),
                    Screen::YourTurn { exercise, minutes } => {
                        let lesson = find(&exercise.handout)?;
                        let task = lesson
                            .steps()
                            .find(|it| matches!(lesson.parts[*it].task, Task::Exercise(_)));
                        deck.lessons.push(lesson);
                        let kind = SlideKind::YourTurn {
                            minutes: *minutes,
                            handout: exercise.handout.clone(),
                        };
                        (kind, (deck.lessons.len() - 1, task.unwrap_or(0)))
                    }
                };
                deck.slides.push(Slide {
                    kind,
                    section: chapter.title.clone(),
                    lesson,
                    part,
                    is_optional: chapter.optional.contains(&index),
                });
            }
        }
        if deck.goals.is_empty() {
            deck.goals = course.chapters.iter().map(|it| it.title.clone()).collect();
        }
        deck.with_opening_and_closing()
    }

    pub(crate) fn of_assignment(title: &str, lessons: Vec<Lesson>, link: &str) -> Option<Deck> {
        let homework = lessons.iter().map(|it| it.title.clone()).collect();
        let deck = Deck {
            homework,
            homework_link: Some(link.into()),
            ..Deck::of_lessons(title, lessons)?
        };
        deck.with_opening_and_closing()
    }

    pub(crate) fn of_lessons(title: &str, lessons: Vec<Lesson>) -> Option<Deck> {
        let mut slides = Vec::new();
        for (index, lesson) in lessons.iter().enumerate() {
            let section = if lesson.title == title { "" } else { &lesson.title };
            slides.extend(lesson.steps().map(|part| Slide {
                kind: SlideKind::Step,
                section: section.into(),
                lesson: index,
                part,
                is_optional: false,
            }));
        }
        (!slides.is_empty()).then(|| Deck {
            title: title.into(),
            lessons,
            slides,
            ..Deck::default()
        })
    }

    fn with_opening_and_closing(mut self) -> Option<Deck> {
        let Slide { lesson, part, .. } = *self.slides.first()?;
        let slide = |kind| Slide { kind, section: String::new(), lesson, part, is_optional: false };
        self.slides.insert(0, slide(SlideKind::Opening));
        self.slides.push(slide(SlideKind::Closing));
        Some(self)
    }

    /// A checksum of the deck's structure, which is the same in every language.
    pub(crate) fn checksum(&self) -> u64 {
        let name = |it: &Slide| {
            format!("{} {} {}", self.lessons[it.lesson].id, it.part, it.kind == SlideKind::Step)
        };
        checksum(&self.slides.iter().map(name).collect::<Vec<_>>().join(","))
    }

    /// The index of the slide that shows this part as a step. `lesson` is an index into `lessons`.
    pub(crate) fn step_of(&self, lesson: usize, part: usize) -> Option<usize> {
        self.slides
            .iter()
            .position(|it| it.kind == SlideKind::Step && (it.lesson, it.part) == (lesson, part))
    }
}
