//! The tab Teach: the built-in classes, their plans and homework, and a teacher's own classes.

use crate::browser::{Browser, lessons};
use crate::tab::{Tab, assert_has};
use slotlab_app::formats::{Assignment, ContentBlock, Handout, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, ExerciseEditorMessage};
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::classes::{
    ClassEditor, ClassList, ClassPlan, ClassesMessage, ClassesView,
};
use slotlab_ui_protocol::view::presentation::{PresentationMessage, SlideContent};
use slotlab_ui_protocol::view::teacher::TeacherTab;

const CLASSES: [&str; 2] = ["class-slots", "class-failover"];
const SHORT: &str = "# Week 3\n## One\nminutes: 5\nsteps: hashing.braces\n";
const EXERCISE: &str =
    "---\ntitle: Mine\n---\n## Part\n```check\n- It is so => masters == 2\n```\n";

fn file(lang: &str, name: &str) -> String {
    std::fs::read_to_string(format!("../../www/lessons/{lang}/{name}.md")).expect(name)
}

/// The titles of the teacher's own classes, as a new tab lists them.
pub(crate) fn own_titles(browser: &Browser) -> Vec<String> {
    Teacher::of(browser.window()).own_titles()
}

struct Teacher(Tab);

impl Teacher {
    fn of(browser: Browser) -> Teacher {
        let mut tab = Tab::of(browser);
        tab.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        tab.send(Message::TeacherTab(TeacherTab::Teach));
        Teacher(tab)
    }
    /// Drops files on the playground.
    fn with(texts: &[&str]) -> Teacher {
        let mut teacher = Teacher(Tab::new());
        teacher.drop_files(texts);
        teacher
    }
    fn drop_files(&mut self, texts: &[&str]) {
        let upload = |text: &&str| Upload {
            path: "a.md".into(),
            text: Ok((*text).into()),
            encoding: None,
            modified: None,
        };
        self.0.send(ProjectMessage::Uploads(texts.iter().map(upload).collect()));
    }
    fn list(&self) -> ClassList {
        let Some(ClassesView::List(list)) = self.0.view().classes else { panic!("no list") };
        *list
    }
    fn own_titles(&self) -> Vec<String> {
        self.list().cards.into_iter().rev().skip(3).map(|card| card.title).collect()
    }
    fn editor(&self) -> ClassEditor {
        let Some(ClassesView::Editor(editor)) = self.0.view().classes else { panic!("no editor") };
        *editor
    }
    fn plan(&mut self, id: &str) -> ClassPlan {
        self.0.send(Message::Classes(ClassesMessage::Plan(Some(id.into()))));
        let Some(ClassesView::Plan(plan)) = self.0.view().classes else {
            panic!("{:?}", self.list())
        };
        *plan
    }
    /// Presses the first button with this label.
    fn press(&mut self, label: &str) {
        let buttons: Vec<Button> = match self.0.view().classes.expect("the tab") {
            ClassesView::List(list) => {
                list.cards.into_iter().flat_map(|it| it.buttons).chain(list.restore).collect()
            }
            ClassesView::Plan(plan) => plan.buttons,
            ClassesView::Editor(editor) => editor.buttons,
        };
        self.0.send(
            buttons
                .into_iter()
                .find(|it| it.label == label)
                .and_then(|it| it.message)
                .expect(label),
        );
    }
    fn write(&mut self, text: &str) {
        let msg =
            ClassesMessage::Editor(self.editor().id, ExerciseEditorMessage::Text(text.into()));
        self.0.send(Message::Classes(msg));
    }
    /// Opens every slide of the first card's class, and reads the link on the last.
    fn presented_homework(&mut self) -> Assignment {
        self.press("Present");
        let shown = |tab: &Tab| tab.view().presentation.expect("a presentation");
        for slide in 1..shown(&self.0).slides.len() {
            self.0.send(Message::Presentation(PresentationMessage::GoTo(slide)));
        }
        let SlideContent::Text(last) = shown(&self.0).content else { panic!("a step") };
        Assignment::read(&last.link.expect("a link").address)
            .expect("a link")
            .expect("an assignment")
    }
    /// The first card's homework.
    fn homework(&mut self) -> Assignment {
        self.press("Homework");
        let link = self.0.view().classroom.expect("the dialog").handout;
        assert!(link.starts_with("#assignment=3."), "{link}");
        self.0.send(Message::TeacherTab(TeacherTab::Teach));
        Assignment::read(&link).expect("a link").expect("an assignment")
    }
}

#[test]
fn each_class_fills_fifty_minutes_with_votes_challenges_and_individual_homework() {
    let mut teacher = Teacher::of(Browser::new());
    let ids: Vec<_> =
        teacher.list().cards.into_iter().filter(|it| it.summary.is_ok()).map(|it| it.id).collect();
    assert_eq!(ids, [CLASSES[0], CLASSES[1], "course"]);
    for id in CLASSES {
        let plan = teacher.plan(id);
        let screens = || plan.chapters.iter().flat_map(|it| &it.screens);
        assert!(3 <= screens().filter(|it| !it.questions.is_empty()).count());
        assert!(2 <= screens().filter(|it| it.title.starts_with("Your turn")).count());
        assert_eq!(plan.chapters.last().expect("a chapter").time, "47–50 min");
        assert!(plan.chapters.iter().all(|it| !it.notes.items.is_empty()));
        assert!(!plan.goals.items.is_empty() && !plan.homework.items.is_empty());
        plan.homework.items.iter().for_each(|it| assert_has(&it.to_text(), "differs per student"));
    }
}

#[test]
fn both_languages_have_the_same_steps_and_timings() {
    let outline = |text: String| -> Vec<String> {
        let line = |line: &str| match line.split_once(": ")?.0 {
            "minutes" | "steps" | "your-turn" | "homework" => Some(line.to_owned()),
            name @ ("goal" | "note" | "mistake") => Some(name.to_owned()),
            _ => None,
        };
        text.lines().filter_map(line).collect()
    };
    for name in CLASSES.into_iter().chain(["course"]) {
        assert_eq!(outline(file("en", name)), outline(file("ko", name)));
    }
}

#[test]
fn the_notes_name_the_choices_that_come_true() {
    for name in CLASSES {
        let text = file("en", name);
        let steps: Vec<_> = text
            .lines()
            .filter_map(|it| it.strip_prefix("steps: "))
            .flat_map(|it| it.split(", "))
            .collect();
        let mut tab = crate::learning::course::Tab::at("");
        let book = format!("=== course\n## All\nsteps: {}\n{}", steps.join(", "), lessons("en"));
        tab.class(LessonsMessage::Fetched(Lang::En, Some(book)));
        let mut right = Vec::new();
        for step in 0..steps.len() {
            tab.send(CourseMessage::Step(0, step));
            if matches!(tab.phase(), PartPhase::Predicting { .. }) {
                tab.answer();
            }
            if let PartPhase::Watched(seen) = tab.phase() {
                right.extend(seen.outcome);
            }
            let (lesson, at) = tab.session.lessons.open_lesson().expect("a step");
            for piece in &lesson.parts[at.part].after_task {
                if let ContentBlock::Why(why) = piece {
                    right.push(why.correct_index);
                }
            }
        }
        for (lang, start) in [("en", "note: Answer "), ("ko", "note: 정답 ")] {
            let noted: Vec<_> = file(lang, name)
                .split(start)
                .skip(1)
                .map(|it| usize::from(it.as_bytes()[0] - b'A'))
                .collect();
            assert_eq!(noted, right, "{lang}/{name}");
        }
    }
}

#[test]
fn homework_is_one_assignment_that_outlasts_the_tab() {
    let mut teacher = Teacher::of(Browser::new());
    let homework = teacher.homework();
    assert!(homework.withholds_solutions && homework.id != 0);
    assert_eq!(homework.exercises.len(), 3);
    assert_eq!(teacher.homework(), homework);
    assert_eq!(Teacher::of(teacher.0.browser.window()).presented_homework(), homework);
}

#[test]
fn a_copy_is_saved_while_it_is_invalid_and_changes_can_be_discarded() {
    let mut teacher = Teacher::of(Browser::new());
    teacher.press("Copy and edit");
    let copy = teacher.editor();
    assert_has(&copy.summary.expect("a class"), "50 min");
    let invalid = format!("{SHORT}steps: hashng.braces");
    teacher.write(&invalid);
    let mut later = Teacher::of(teacher.0.browser.window());
    assert!(later.list().cards[0].summary.is_err());
    later.press("Edit");
    assert_eq!(later.editor().text, invalid);
    teacher.press("Discard changes");
    teacher.press("Edit");
    assert_eq!(teacher.editor().text, copy.text);
}

#[test]
fn an_error_names_its_line_and_cause() {
    let mut teacher = Teacher::with(&[SHORT]);
    teacher.press("Edit");
    let too_many = "your-turn: challenge-checkout, 1\n".repeat(100);
    for (added, line, cause) in [
        ("steps: hashng.braces", 5, "hashing"),
        ("steps: hashing", 5, "hashing.similar-names, hashing.braces"),
        ("steps: hashing.braces", 5, "twice"),
        ("minutes: 6", 5, "twice"),
        ("homework: moved, moved", 5, "twice"),
        ("notes: Hello", 5, "“notes”"),
        ("your-turn: challenge-checkout", 5, "its minutes"),
        ("your-turn: challenge-checkout, 0", 5, "1 to 600"),
        ("your-turn: challenge-checkout, 6", 2, "longer than this chapter"),
        ("## Two\nnote: Hello", 5, "no duration"),
        ("# Two", 5, "one title"),
        (too_many.as_str(), 104, "at most 100 steps"),
        ("x".repeat(100_000).as_str(), 1, "100 kB"),
    ] {
        teacher.write(&format!("{SHORT}{added}"));
        let editor = teacher.editor();
        assert_has(&editor.summary.expect_err(added), cause);
        assert_eq!(editor.error_line.expect(added).0, format!("Go to line {line}"));
    }
    teacher.write(&format!("homework: moved\n{SHORT}"));
    assert_has(&teacher.editor().summary.expect_err("too early"), "before the first chapter");
}

#[test]
fn a_class_is_downloaded_deleted_and_dropped_back() {
    let mut teacher = Teacher::with(&[SHORT]);
    teacher.press("Download");
    assert_eq!(teacher.0.browser.files["class-Week-3.md"], SHORT);
    teacher.press("Delete");
    assert!(Teacher::of(teacher.0.browser.window()).own_titles().is_empty());
    teacher.press("Restore it");
    teacher.drop_files(&[&format!("\u{feff}{}", SHORT.replace('\n', " \r\n"))]);
    assert_has(&teacher.list().status, "already");
    teacher.drop_files(&[&SHORT.repeat(3000)]);
    assert_has(&teacher.list().status, "100 kB");
    teacher.drop_files(&[&SHORT.replace(' ', "\u{a0}").replace('5', "7")]);
    assert_eq!(teacher.own_titles(), ["Week 3", "Week 3"]);
    assert!(teacher.list().cards.iter().all(|card| card.summary.is_ok()));
}

#[test]
fn a_backup_restores_a_class_beside_a_later_version() {
    let mut browser = Browser::new();
    let stored = r##"{"version":1,"date":1,"data":{"text":"# Old"}}"##;
    browser.always.insert("saved.class.a.1".into(), stored.into());
    let mut teacher = Teacher::of(browser);
    teacher.0.send(Message::Storage(StorageMessage::Export));
    let backup = teacher.0.browser.files["slotlab-backup.json"].clone();
    teacher.press("Edit");
    teacher.write(SHORT);
    teacher.drop_files(&[&backup]);
    let mut later = Teacher::of(teacher.0.browser.window());
    assert_eq!(later.own_titles(), ["Old", "Week 3"]);
    later.press("Delete");
    assert_eq!(later.own_titles(), ["Old"]);
}

#[test]
fn a_class_uses_an_own_exercise_also_after_a_correction() {
    let name = format!("exercise-{}", parse_exercise(EXERCISE).expect("an exercise").digest);
    let class = format!("{SHORT}steps: {name}.1\nyour-turn: {name}, 2\nhomework: {name}\n");
    let mut teacher = Teacher::with(&[&class, EXERCISE]);
    let id = teacher.homework().id;
    teacher.press("Edit");
    teacher.0.send(Message::Classes(ClassesMessage::FindSteps("MINE exercise".into())));
    let names: Vec<_> = teacher.editor().names.into_iter().map(|it| it.0).collect();
    assert_eq!(names, [format!("{name}.1"), name]);
    teacher.press("Done");
    teacher
        .0
        .send(Message::Classroom(ClassroomMessage::ImportText(EXERCISE.replace("== 2", "== 4"))));
    let corrected = Teacher::of(teacher.0.browser.window()).presented_homework();
    assert!(matches!(&corrected.exercises[..], [Handout::File(text)] if text.contains("== 4")));
    assert_eq!(corrected.id, id);
}
