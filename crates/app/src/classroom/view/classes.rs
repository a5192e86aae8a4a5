//! View data for the Teach tab of the teacher's dialog: a card for each class, and the editor for the teacher's own.

use super::class_plan::{plan, step_title, summary};
use crate::Session;
use crate::classroom::classes::{ImportOutcome, file, own_exercises};
use crate::formats::assignment::MAX_EXERCISES;
use crate::formats::course::parser::{MAX_CLASS_BYTES, MAX_SCREENS};
use crate::formats::{Course, Lesson};
use crate::lessons::presentation::saved::Source;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::ExerciseEditorMessage;
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::classes::{
    ClassCard, ClassEditor, ClassList, ClassesMessage, ClassesView,
};
use slotlab_ui_protocol::view::presentation::{PresentationMessage, Subject};
use slotlab_ui_protocol::view::rich::Rich;
use slotlab_ui_protocol::view::teacher::TeacherTab;
use slotlab_what_if::checks::LessonError;

pub(crate) fn draw(session: &Session) -> Option<ClassesView> {
    let is_open = session.page.dialog == Some(Dialog::Classroom)
        && session.classroom.state.tab.is_none_or(|tab| tab == TeacherTab::Teach);
    is_open.then(|| tab(session))
}

#[inline(never)]
fn tab(session: &Session) -> ClassesView {
    let (lang, lesson_state, classroom) = (session.page.lang, &session.lessons, &session.classroom);
    if lesson_state.library().is_empty() {
        let status =
            word(lang, if lesson_state.has_load_failed { "map-failed" } else { "map-loading" });
        return ClassesView::List(Box::new(ClassList { status, ..list(session, Vec::new()) }));
    }
    let (state, own) = (&classroom.state.classes, own_exercises(classroom));
    let lessons: Vec<&Lesson> = own.iter().chain(lesson_state.library()).collect();
    if let Some(edited) =
        state.editor.as_ref().and_then(|(id, _)| classroom.teacher_storage.class(id))
    {
        return ClassesView::Editor(Box::new(editor(
            lang,
            &edited.id,
            &edited.text,
            &state.search,
            &lessons,
        )));
    }
    if let Some(id) = &state.plan
        && let Some(Ok(course)) =
            file(lesson_state, classroom, id).map(|it| Course::parse_class(it, &lessons))
    {
        let buttons =
            vec![present(lang, id), button(lang, "classes-back", ClassesMessage::Plan(None))];
        return ClassesView::Plan(Box::new(plan(lang, &course, &lessons, buttons)));
    }
    let make_card = |id: &str, text: &str, is_own| {
        let mut card = card(lang, id, text, &Course::parse_class(text, &lessons), is_own);
        let last = lesson_state.last_presentation.as_ref().filter(|it| !it.is_finished);
        if card.summary.is_ok() && last.is_some_and(|it| it.source == Source::Class(id.into())) {
            let resume = Message::Presentation(PresentationMessage::Resume);
            card.buttons.insert(0, Button::new(word(lang, "present-resume-class"), resume));
        }
        card
    };
    let mut built_in: Vec<_> =
        lesson_state.course_files.iter().map(|(id, text)| make_card(id, text, false)).collect();
    // The classes' titles are numbered.
    built_in.arrange_by(|card| (card.title == lesson_state.course.title, card.title.clone()));
    let own = classroom.teacher_storage.classes.iter().map(|it| make_card(&it.id, &it.text, true));
    ClassesView::List(Box::new(list(session, own.chain(built_in).collect())))
}

fn list(session: &Session, cards: Vec<ClassCard>) -> ClassList {
    let (lang, state) = (session.page.lang, &session.classroom.state.classes);
    let imports = state.imports.iter().map(|(path, outcome)| {
        let id = match outcome {
            ImportOutcome::Added => "classes-added",
            ImportOutcome::Duplicate => "classes-duplicate",
            ImportOutcome::TooLarge => "classes-too-large",
        };
        text(lang, id, &[("file", path.as_str().into()), ("most", (MAX_CLASS_BYTES / 1000).into())])
    });
    let deleted = state
        .deleted
        .iter()
        .map(|it| text(lang, "classes-deleted", &[("title", title(lang, it).into())]));
    ClassList {
        cards,
        status: imports.chain(deleted).collect::<Vec<_>>().join(" "),
        restore: state
            .deleted
            .as_ref()
            .map(|_| button(lang, "classroom-restore", ClassesMessage::Restore)),
        open_label: word(lang, "classes-open"),
    }
}

fn card(
    lang: Lang,
    id: &str,
    file: &str,
    course: &Result<Course, LessonError>,
    is_own: bool,
) -> ClassCard {
    let edit = |label, msg| button(lang, label, ClassesMessage::Editor(id.into(), msg));
    let mut buttons = Vec::new();
    if let Ok(course) = course {
        buttons.extend([
            present(lang, id),
            button(lang, "classes-plan", ClassesMessage::Plan(Some(id.into()))),
        ]);
        if course.homework().next().is_some() {
            buttons.push(button(lang, "classes-homework", ClassesMessage::Homework(id.into())));
        }
    }
    if is_own {
        buttons.extend([
            edit("editor-open", ExerciseEditorMessage::Open),
            edit("editor-download", ExerciseEditorMessage::Download),
            button(lang, "classes-delete", ClassesMessage::Delete(id.into())),
        ]);
    } else {
        buttons.push(edit("classes-copy", ExerciseEditorMessage::Copy));
    }
    ClassCard {
        id: id.into(),
        title: title(lang, file),
        summary: course
            .as_ref()
            .map(|it| summary(lang, it))
            .map_err(|error| error.description(lang)),
        intro: course.as_ref().map(|it| Rich::from_markup(&it.intro)).unwrap_or_default(),
        buttons,
    }
}

fn editor(lang: Lang, id: &str, file: &str, search: &str, lessons: &[&Lesson]) -> ClassEditor {
    let edit = |label, msg| button(lang, label, ClassesMessage::Editor(id.into(), msg));
    let query = search.to_lowercase();
    let matches = |(name, description): &(String, String)| {
        let haystack = format!("{name} {description}").to_lowercase();
        query.split_whitespace().all(|word| haystack.contains(word))
    };
    let names: Vec<_> = lessons.iter().flat_map(|it| names(lang, it)).filter(matches).collect();
    let limits = [
        ("screens", MAX_SCREENS.into()),
        ("exercises", MAX_EXERCISES.into()),
        ("size", (MAX_CLASS_BYTES / 1000).into()),
    ];
    let course = Course::parse_class(file, lessons);
    let offset =
        |lines| file.split_inclusive('\n').take(lines).flat_map(str::encode_utf16).count() as u32;
    let error_line = |line: usize| {
        (text(lang, "classes-go-to-line", &[("line", line.into())]), offset(line - 1), offset(line))
    };
    ClassEditor {
        id: id.into(),
        label: word(lang, "classes-file"),
        text: file.into(),
        error_line: course.as_ref().err().map(|error| error_line(error.line)),
        summary: course.map(|it| summary(lang, &it)).map_err(|error| error.description(lang)),
        help: text(lang, "classes-help", &limits),
        buttons: vec![
            edit("classes-done", ExerciseEditorMessage::Save),
            edit("editor-download", ExerciseEditorMessage::Download),
            edit("classes-discard", ExerciseEditorMessage::Cancel),
        ],
        search_label: word(lang, "classes-search"),
        search: search.into(),
        match_count: text(lang, "classes-found", &[("count", names.len().into())]),
        names,
    }
}

/// The names of a lesson's steps, and its own name if it can be handed out.
fn names(lang: Lang, lesson: &Lesson) -> impl Iterator<Item = (String, String)> {
    let kind =
        if lesson.is_individual() { "classes-name-individual" } else { "classes-name-exercise" };
    let whole = lesson.is_exercise().then(|| {
        (lesson.file_stem(), text(lang, kind, &[("title", lesson.title.as_str().into())]))
    });
    let descriptions = lesson
        .parts
        .iter()
        .map(move |part| format!("{} · {}", step_title(lang, part), lesson.title));
    lesson.step_names().into_iter().zip(descriptions).chain(whole)
}

fn title(lang: Lang, file: &str) -> String {
    Course::title_in(file).unwrap_or_else(|| word(lang, "classes-untitled"))
}

fn present(lang: Lang, id: &str) -> Button {
    let start = PresentationMessage::Start(Subject::Class(id.into()));
    Button::new(word(lang, "classes-present"), Message::Presentation(start))
}

fn button(lang: Lang, label: &str, msg: ClassesMessage) -> Button {
    Button::new(word(lang, label), Message::Classes(msg))
}
