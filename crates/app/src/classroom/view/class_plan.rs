//! A class's printable plan. Timings and notes come from its file, and questions from its steps.

use crate::formats::course::{CourseExercise, Screen};
use crate::formats::library::LessonLibrary;
use crate::formats::{ContentBlock, Course, Lesson, Part, Task, fill};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::classes::{ClassPlan, PlanChapter, PlanList, PlanScreen};
use slotlab_ui_protocol::view::rich::Rich;
use slotlab_what_if::checks::LessonError;

pub(super) fn plan(
    lang: Lang,
    course: &Course,
    lessons: &[&Lesson],
    buttons: Vec<Button>,
) -> ClassPlan {
    let list = |title: &str, items: &[String]| PlanList {
        title: Rich::from_markup(&word(lang, title)),
        items: items.iter().map(|it| Rich::from_markup(it)).collect(),
    };
    let mut end = 0;
    let chapters = course.chapters.iter().map(|chapter| {
        let start = end;
        end += chapter.minutes;
        let plan_screen = |(index, it)| {
            let mut screen = screen(lang, course, it, lessons)?;
            if chapter.optional.contains(&index) {
                screen.title = text(lang, "classes-optional", &[("title", screen.title.into())]);
            }
            Some(screen)
        };
        let mut screens: Vec<_> =
            chapter.screens.iter().enumerate().filter_map(plan_screen).collect();
        // A challenge is often solved together after the students' turn.
        for index in (1..screens.len()).rev() {
            if screens[index].paragraphs == screens[index - 1].paragraphs {
                screens[index].paragraphs.clear();
            }
        }
        PlanChapter {
            time: text(lang, "classes-time", &[("start", start.into()), ("end", end.into())]),
            title: chapter.title.clone(),
            question: Rich::from_markup(&chapter.question),
            screens,
            notes: list("classes-notes", &chapter.notes),
            mistakes: list("classes-mistakes", &chapter.mistakes),
        }
    });
    let homework = course.homework().map(|it| match find(it, lessons) {
        Some(lesson) if lesson.is_individual() => {
            format!("{} ({})", it.title, word(lang, "hand-out-individual"))
        }
        _ => it.title.clone(),
    });
    ClassPlan {
        title: course.title.clone(),
        summary: summary(lang, course),
        intro: Rich::from_markup(&course.intro),
        goals: list("classes-goals", &course.goals),
        chapters: chapters.collect(),
        homework: list("classes-homework", &homework.collect::<Vec<_>>()),
        print_label: word(lang, "classes-print"),
        buttons,
    }
}

/// The title and summary of a class that may use the teacher's `exercises`, or what is wrong with its file.
pub fn check_class(
    lang: Lang,
    file: &str,
    library: &LessonLibrary,
    exercises: &[Lesson],
) -> Result<String, LessonError> {
    let course =
        Course::parse_class(file, &exercises.iter().chain(&library.lessons).collect::<Vec<_>>())?;
    Ok(format!("{} · {}", course.title.replace(char::is_control, " "), summary(lang, &course)))
}

/// A summary of a class: its duration, and its numbers of questions, your-turn screens and homework exercises.
pub(super) fn summary(lang: Lang, course: &Course) -> String {
    let parts = course.steps().filter_map(|at| course.part(at));
    let counts = [
        ("classes-minutes", course.minutes()),
        ("classes-votes", parts.map(|(lesson, part)| questions(&lesson.parts[part]).len()).sum()),
        ("classes-turns", course.screens().count() - course.steps().count()),
        ("classes-exercises", course.homework().count()),
    ];
    let texts = counts
        .into_iter()
        .filter(|it| it.1 != 0)
        .map(|(id, count)| text(lang, id, &[("count", count.into())]));
    texts.collect::<Vec<_>>().join(" · ")
}

pub(super) fn step_title(lang: Lang, part: &Part) -> String {
    let id = match part.task {
        Task::Read => "classes-step-read",
        Task::Predict(_) => "classes-step-vote",
        Task::Exercise(_) => "classes-step-task",
    };
    text(lang, id, &[("title", part.title.as_str().into())])
}

fn find<'a>(exercise: &CourseExercise, lessons: &[&'a Lesson]) -> Option<&'a Lesson> {
    lessons.iter().copied().find(|it| it.is_named(&exercise.name))
}

fn screen(lang: Lang, course: &Course, screen: &Screen, lessons: &[&Lesson]) -> Option<PlanScreen> {
    let (title, part, questions) = match screen {
        Screen::Step(at) => {
            let part = course.part(*at).map(|(lesson, part)| &lesson.parts[part])?;
            (step_title(lang, part), part, questions(part))
        }
        Screen::YourTurn { exercise, minutes } => {
            let args = [("title", exercise.title.as_str().into()), ("minutes", (*minutes).into())];
            let task = find(exercise, lessons)?
                .parts
                .iter()
                .find(|it| matches!(it.task, Task::Exercise(_)))?;
            (text(lang, "classes-turn", &args), task, Vec::new())
        }
    };
    // Skip paragraphs with values from the run, because they would have gaps.
    let paragraphs = part.above_task.iter().filter_map(|piece| match piece {
        ContentBlock::Text(text) => fill(text, |_| Err(())).ok()?.as_deref().map(Rich::from_markup),
        _ => None,
    });
    Some(PlanScreen { title, paragraphs: paragraphs.collect(), questions })
}

/// The questions with choices, in the order in which they are asked.
fn questions(part: &Part) -> Vec<PlanList> {
    let follow_up = |piece: &ContentBlock| match piece {
        ContentBlock::Why(why) => Some(question(&why.question, why.choices.iter())),
        _ => None,
    };
    let prediction = match &part.task {
        Task::Predict(it) => Some(question(&it.question, it.choices.iter().map(|it| &it.0))),
        Task::Read | Task::Exercise(_) => None,
    };
    let before = part.above_task.iter().filter_map(follow_up);
    before.chain(prediction).chain(part.after_task.iter().filter_map(follow_up)).collect()
}

fn question<'a>(text: &str, choices: impl Iterator<Item = &'a String>) -> PlanList {
    let without_values = |text: &str| {
        let filled = fill(text, |_| Ok::<_, ()>("…".into())).ok().flatten();
        Rich::from_markup(filled.as_deref().unwrap_or(text))
    };
    PlanList { title: without_values(text), items: choices.map(|it| without_values(it)).collect() }
}
