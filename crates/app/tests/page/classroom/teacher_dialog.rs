//! The teacher's dialog: its address, which tab is open, and what Hand out lists.

use crate::learning::course::Tab;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, ExerciseEditorMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::classroom::ClassroomView;
use slotlab_ui_protocol::view::teacher::TeacherTab;

const ASSIGNMENT: &str = include_str!("../../../../../tests/cases/moodle/assignment.txt");
const EXPORT: &str = include_str!("../../../../../tests/cases/moodle/grade-export.csv");
const HAND_IN: &str =
    include_str!("../../../../../tests/stored/741d0831/handin-crossslot-long.txt");

fn open_tab(window: &Tab) -> Option<TeacherTab> {
    slotlab_app::view::of(&window.session).classroom.map(|it| it.tab)
}

fn select(window: &mut Tab, tab: TeacherTab) {
    window.session.update(Message::TeacherTab(tab));
    window.browser.serve(&mut window.session);
}

fn view(window: &Tab) -> ClassroomView {
    slotlab_app::view::of(&window.session).classroom.expect("it is open")
}

fn reloaded(mut window: Tab) -> Tab {
    let query = slotlab_app::view::of(&window.session).navigation.query;
    window.send(BrowserMessage::Leave);
    Tab::open(window.browser, query.trim_start_matches('?'))
}

#[test]
fn a_reload_keeps_the_dialog_its_tab_and_unsaved_text() {
    let mut window = Tab::at("teachers");
    assert_eq!(open_tab(&window), Some(TeacherTab::Teach));
    select(&mut window, TeacherTab::HandOut);
    window.send(Message::Classroom(ClassroomMessage::Choose("crossslot".into())));
    for msg in [ExerciseEditorMessage::Copy, ExerciseEditorMessage::Text("unsaved".into())] {
        window.send(Message::Classroom(ClassroomMessage::Editor(msg)));
    }
    let mut window = reloaded(window);
    assert_eq!(open_tab(&window), Some(TeacherTab::HandOut));
    window.send(PageMessage::Dialog(None));
    let mut window = reloaded(window);
    assert_eq!(open_tab(&window), None);
    window.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    assert_eq!(view(&window).editor.expect("it is open").0, "unsaved");
}

#[test]
fn a_pasted_export_or_hand_in_leads_to_grade_from_any_tab() {
    let mut window = Tab::at("teachers");
    for (tab, text, rows) in [(TeacherTab::Teach, EXPORT, 6), (TeacherTab::HandOut, HAND_IN, 7)] {
        select(&mut window, tab);
        window.send(ProjectMessage::Paste(text.into()));
        assert_eq!(open_tab(&window), Some(TeacherTab::Grade));
        assert_eq!(view(&window).gradebook.rows.len(), rows);
    }
}

#[test]
fn a_later_visit_finds_the_gradebook_and_the_assignment() {
    let mut window = Tab::at("teachers");
    window.send(ProjectMessage::Paste(ASSIGNMENT.into()));
    assert_eq!(open_tab(&window), Some(TeacherTab::HandOut));
    let link = view(&window).handout;
    assert!(link.starts_with("#assignment="), "{link}");
    window.send(ProjectMessage::Paste(EXPORT.into()));

    let mut later = Tab::open(window.browser.window(), "teachers");
    assert_eq!(open_tab(&later), Some(TeacherTab::Grade));
    assert_eq!(view(&later).gradebook.rows.len(), 6);
    select(&mut later, TeacherTab::HandOut);
    assert_eq!(view(&later).handout, link);
}

#[test]
fn the_assigned_course_is_one_entry() {
    let mut window = Tab::at("teachers");
    let exercises = view(&window).exercises;
    window.send(Message::Classroom(ClassroomMessage::HandOut(HandOutMessage::Course)));
    assert_eq!(open_tab(&window), Some(TeacherTab::HandOut));
    let course = view(&window);
    assert!(course.qr_code.is_some());
    assert_eq!(course.exercises, exercises);
    assert!(course.assignment.expect("it is open").summary.starts_with("The course"));
    window.send(Message::Classroom(ClassroomMessage::HandOut(HandOutMessage::Assignment(1))));
    assert_eq!(view(&window).assignment.expect("a new one").exercises, exercises);
}
