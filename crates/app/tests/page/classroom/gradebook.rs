//! Tests the teacher's side of a course: creating assignments, collecting hand-ins, and the gradebook that stores them.

mod downloads;
mod exports;
mod feedback;
mod grade_changes;
mod handed_out;
mod kept_grades;
mod result_cache;
mod rosters;
mod submitters;

use crate::browser::Browser;
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{
    AnswerLog, Assignment, ExerciseAttempt, HandIn, Handout, PartWork, Submission, parse_exercise,
    seed_of,
};
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::{Upload, UploadError};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, ExerciseEditorMessage, GradebookMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::submitters::SubmittersMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::classroom::ClassroomView;

/// An exercise in which server 700`n` is down and has to be started.
fn file(n: u16) -> String {
    format!(
        "---\ntitle: Start {n}\n---\n```begin\nkill 700{n}\n```\n## Start\n\
        ```check\n- It runs => role(\"700{n}\") != gone\n```\n"
    )
}

fn digest(text: &str) -> String {
    parse_exercise(text).expect("it is one").digest
}

fn hand(name: &str, n: u16, solves: bool) -> HandIn {
    let exercise = digest(&file(n));
    let seed = seed_of(name, &exercise);
    let start = (10_000 + seed % 100_000, Action::Start(ContainerIx(n - 1)));
    let actions = solves.then_some(start).into_iter().collect();
    let parts = vec![PartWork { actions, at: 1_000_000, ..PartWork::default() }];
    HandIn { name: name.into(), exercise, seed, parts, ..HandIn::default() }
}

/// A hand-in for the exercises 1, 2, and so on.
fn set(name: &str, solves: &[bool]) -> String {
    let hands = (1..).zip(solves).map(|(n, solves)| hand(name, n, *solves));
    Submission::new("Week 1", hands.collect()).to_text()
}

/// A hand-in that was made in the assignment with this link.
fn assigned(link: &str, hand: HandIn) -> String {
    let mut log = AnswerLog::default();
    log.variant =
        Assignment::read(link).and_then(Result::ok).expect("an assignment").id.to_string();
    ExerciseAttempt::new(hand, log).to_text()
}

struct Teacher(Browser, Session);

impl Teacher {
    fn of(mut browser: Browser) -> Teacher {
        let session = browser.load();
        let mut teacher = Teacher(browser, session);
        teacher.send(Message::Storage(StorageMessage::Persistent(true)));
        teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        teacher
    }
    /// A teacher who has added their own exercises 1 to 3.
    fn new() -> Teacher {
        let mut teacher = Teacher::of(Browser::new());
        (1..=3).for_each(|n| teacher.paste(&file(n)));
        teacher
    }
    fn send(&mut self, msg: impl Into<Message>) {
        self.0.send(&mut self.1, msg);
    }
    fn classroom(&mut self, msg: ClassroomMessage) {
        self.send(Message::Classroom(msg));
        self.settle();
    }
    fn finish_replays(&mut self) {
        while self.1.classroom.is_busy() {
            self.send(Message::Frame { elapsed: 0 });
        }
    }
    fn settle(&mut self) {
        super::confirm_grades(&mut self.0, &mut self.1);
    }
    fn paste(&mut self, text: &str) {
        self.classroom(ClassroomMessage::ImportText(text.into()));
    }
    fn edit(&mut self, from: &str, to: &str) {
        self.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Open));
        let (text, _) = self.view().editor.expect("it is open");
        self.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Text(
            text.replace(from, to),
        )));
        self.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Save));
    }
    fn view(&self) -> ClassroomView {
        view::of(&self.1).classroom.expect("it is open")
    }
    /// The CSV without quotes and header.
    fn rows(&self) -> Vec<String> {
        self.view().gradebook.csv.replace('"', "").lines().skip(1).map(str::to_owned).collect()
    }
    fn deliver(&mut self, message: Message) {
        self.1.update(message);
        self.0.serve(&mut self.1);
        self.settle();
    }
    fn open_prompts(&self) -> Vec<String> {
        let prompts = slotlab_app::view::of(&self.1).classroom.expect("it is open").prompts;
        prompts.into_iter().filter(|it| !it.is_settled).map(|it| it.text).collect()
    }
    fn answer_prompt(&mut self, about: &str, choice: &str) {
        let prompts = slotlab_app::view::of(&self.1).classroom.expect("it is open").prompts;
        let choices = prompts.into_iter().find(|it| it.text.contains(about)).expect(about).choices;
        let button = choices.into_iter().find(|it| it.label.contains(choice)).expect(choice);
        self.deliver(button.message.expect("it is enabled"));
    }
    fn leave_out_unmatched(&mut self) {
        self.deliver(Message::Submitters(SubmittersMessage::LeaveOutUnmatched));
    }
    fn download(&mut self, msg: Message) -> String {
        self.send(msg);
        self.0.files.pop_first().expect("a file").1
    }
}

#[test]
fn an_assignment_is_one_link_and_is_there_in_the_next_tab() {
    let mut teacher = Teacher::new();
    teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Assignment(0)));
    assert_eq!(teacher.view().link, None);
    teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Title("Week 1".into())));
    for key in ["moved", &digest(&file(2)), "spare", "crossslot", "spare"] {
        teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Toggle(key.into())));
    }
    let link = teacher.view().link.expect("it has exercises");
    let known = |name: &str| Handout::BuiltIn(name.into());
    let exercises = vec![known("moved"), Handout::File(file(2)), known("crossslot")];
    let read = Assignment::read(&link).and_then(Result::ok).expect("an assignment");
    assert_eq!((&*read.title, read.exercises, read.has_points), ("Week 1", exercises, true));
    assert!(teacher.view().qr_code.is_some());

    let mut later = Teacher::of(teacher.0.window());
    later.classroom(ClassroomMessage::HandOut(HandOutMessage::Assignment(
        later.view().last_assignment,
    )));
    assert_eq!(later.view().link.as_ref(), Some(&link));
    let mut elsewhere = Teacher::of(Browser::new());
    elsewhere.paste(&format!("Homework: {link}\nAda: {}", assigned(&link, hand("Ada", 2, true))));
    assert_eq!(elsewhere.rows(), ["Ada,,100,,33,"]);
}

#[test]
fn chat_mail_and_files_come_together_and_every_input_is_accounted_for() {
    let mut teacher = Teacher::new();
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster(
        "Ada\t2026001\nBob Lee\n김하늘\nDee".into(),
    )));
    let ada = set("Ada", &[true, true, true]);
    teacher.paste(&format!("[Ada] {ada}\n[Eve] {}", &ada[..60]));
    assert_eq!(teacher.view().gradebook.input_summary, "2 links: 1 graded, 1 unreadable");
    teacher.paste(&set("lee bob", &[true, false]).replace('=', "%3D"));
    let upload =
        |path: &str, text| Upload { path: path.into(), text, encoding: None, modified: None };
    teacher.classroom(ClassroomMessage::Files(vec![
        upload("a.txt", Ok(set("김 하늘", &[false, false, true]))),
        upload("a.txt", Ok(set("=1+1", &[true]))),
        upload("b.txt", Ok(ada)),
        upload("c.png", Err(UploadError::NotText)),
        upload("d.txt", Ok("I was ill.".into())),
    ]));
    let book = teacher.view().gradebook;
    assert_eq!(book.input_summary, "5 files: 2 graded, 1 duplicate, 2 unreadable");
    let sources: Vec<_> =
        book.problems.iter().filter_map(|line| line.split([':', ' ']).next()).collect();
    assert_eq!(sources, ["b.txt", "c.png", "d.txt", "[Eve]"]);
    let is_earlier = book.problems.iter().map(|it| it.contains("added earlier"));
    assert_eq!(is_earlier.collect::<Vec<_>>(), [false, false, false, true]);
    assert_eq!(book.summary, "4 on the roster, 1 with nothing handed in, 1 more not on the roster");
    assert_eq!(
        teacher.rows(),
        [
            "Ada,2026001,100,100,100,100,",
            "Bob Lee,,100,0,,33,",
            "김하늘,,0,0,100,33,",
            "Dee,,,,,0,Nothing handed in.",
            "'=1+1,,100,,,33,Not on the roster.",
        ]
    );
}

#[test]
fn the_best_hand_in_counts_and_a_copied_run_is_pointed_out() {
    let mut teacher = Teacher::new();
    let copy = HandIn { name: "Eve".into(), ..hand("Ada", 1, true) };
    teacher.paste(&[set("Ada", &[true]), set("ada", &[false]), copy.to_text()].join("\n"));
    assert_eq!(
        teacher.rows(),
        [
            "Ada,100,100,Start 1: 2 hand-ins; the best counts. Same run as Eve.",
            "Eve,100,100,Start 1: Same run as Ada. This run was not started under this name.",
        ]
    );
}

#[test]
fn each_exercise_keeps_its_table_and_scores_survive_the_tab_without_a_replay() {
    let mut teacher = Teacher::new();
    teacher.paste(&set("Ada", &[true, false]));
    for (key, description) in [
        ("moved".into(), "No hand-ins yet."),
        (digest(&file(2)), "Start 2: 0 of 1 solved"),
        (digest(&file(1)), "Start 1: 1 of 1 solved"),
    ] {
        teacher.classroom(ClassroomMessage::Choose(key));
        assert_eq!(teacher.view().summary, description);
    }
    assert_eq!(Teacher::of(teacher.0.window()).rows(), ["Ada,100,0,50,"]);
}

#[test]
fn two_tabs_that_collect_without_hearing_each_other_lose_nothing() {
    let mut first = Teacher::new();
    let mut second = Teacher::of(first.0.window());
    first.paste(&set("Ada", &[true]));
    second.paste(&set("Bob", &[false]));
    second.classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster("Bob".into())));
    first.classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster("Ada".into())));
    first.0.always.extend(second.0.always);
    let mut rows = Teacher::of(first.0.window()).rows();
    rows.sort();
    assert_eq!(rows, ["Ada,100,100,", "Bob,0,0,"]);
}

#[test]
fn gradebooks_are_separate_and_what_is_removed_can_be_restored() {
    let mut teacher = Teacher::new();
    teacher.paste(&[set("Ada", &[true, true]), set("Test", &[true])].join("\n"));
    teacher.deliver(Message::Submitters(SubmittersMessage::RemoveRow(0)));
    assert_eq!(teacher.rows(), ["Test,100,100,"]);
    teacher.classroom(ClassroomMessage::Restore);
    let both = teacher.rows();
    assert_eq!(both, ["Ada,100,100,100,", "Test,100,,50,"]);

    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::New));
    teacher.paste(&set("Bob", &[true]));
    assert_eq!(teacher.rows(), ["Bob,100,100,"]);
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Delete));
    assert_eq!(teacher.rows(), both);
    assert!(teacher.0.always.values().all(|value| !value.contains("Bob")));
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Restore));
    assert_eq!(Teacher::of(teacher.0.window()).view().gradebook.books.len(), 2);
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Open(
        teacher.view().gradebook.books[0].0,
    )));
    assert_eq!(teacher.rows(), both);
}

#[test]
fn export_and_import_move_a_gradebook_with_its_exercises() {
    let mut teacher = Teacher::new();
    teacher.paste(&set("Ada", &[true, false]));
    let backup = teacher.download(Message::Storage(StorageMessage::Export));
    let mut other = Teacher::of(Browser::new());
    for _ in 0..2 {
        other.paste(&backup);
        other.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        assert_eq!((other.rows(), other.view().gradebook.books.len()), (teacher.rows(), 1));
    }
}

#[test]
fn a_corrected_check_regrades_earlier_hand_ins_here_and_wherever_the_file_goes() {
    let mut teacher = Teacher::new();
    let hand_ins = [set("Ada", &[true]), set("Bob", &[false])].join("\n");
    teacher.paste(&hand_ins);
    let old_link = Handout::File(file(1)).to_link();
    teacher.edit("!= gone", "== gone");
    let corrected = ["Ada,0,0,", "Bob,100,100,"];
    assert_eq!(teacher.rows(), corrected);
    assert_eq!(
        teacher.1.classroom.teacher_storage.exercises.len(),
        3,
        "it replaces the earlier version"
    );
    teacher.paste(&old_link);
    assert_eq!(teacher.rows(), corrected, "an old link in a chat undoes nothing");

    let download = teacher
        .download(Message::Classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Download)));
    let mut other = Teacher::of(Browser::new());
    other.paste(&hand_ins);
    assert!(other.view().gradebook.input_summary.ends_with("2 with an unknown exercise"));
    other.paste(&download);
    assert_eq!(other.rows(), corrected);

    teacher.edit("== gone", "!= gone");
    assert_eq!(teacher.rows(), ["Ada,100,100,", "Bob,0,0,"]);
    teacher.paste(&file(1).replace("!= gone", "== gone and 1 == 1"));
    assert_eq!(teacher.rows(), corrected, "an edited file with the same title is a correction");
}

#[test]
fn another_start_is_a_new_exercise_and_a_wrong_file_is_not_saved() {
    let mut teacher = Teacher::new();
    teacher.paste(&set("Ada", &[true]));
    teacher.edit("kill 7001", "kill 7005");
    assert!(teacher.view().exercise_notice.is_some_and(|it| it.contains("new exercise")));
    assert_eq!(
        (teacher.1.classroom.teacher_storage.exercises.len(), teacher.rows()),
        (4, vec!["Ada,100,100,".into()])
    );
    teacher.edit("role(", "rolle(");
    let session = teacher.0.reload(teacher.1);
    let mut teacher = Teacher(teacher.0, session);
    teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    let (text, error) = teacher.view().editor.expect("the text is still there");
    assert!(text.contains("rolle(") && error.is_some_and(|it| it.starts_with("line 9")));
}

#[test]
fn watching_a_run_leaves_no_lab_and_no_name() {
    let mut teacher = Teacher::new();
    teacher.paste(&set("Ada", &[true]));
    teacher.classroom(ClassroomMessage::Watch(teacher.view().rows[0].link.clone().expect("a run")));
    teacher.0.settle(&mut teacher.1);
    teacher.0.wait(&mut teacher.1, 2);
    assert_eq!(view::of(&teacher.1).labs.name, "Ada: Start 1");
    teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Delete));
    teacher.send(BrowserMessage::Leave);
    assert!(teacher.0.always.values().all(|value| !value.contains("Ada")));
    assert!(teacher.0.window().load().labs.used_labs().is_empty());
}

#[test]
fn hand_ins_that_the_released_page_kept_for_its_tab_move_into_the_gradebook() {
    let mut browser = Teacher::new().0.window();
    let noted = serde_json::json!([[["ada.txt", hand("Ada", 1, true).to_text()]], null]);
    browser.noted.insert("hand-ins".into(), noted.to_string());
    let mut teacher = Teacher::of(browser);
    teacher.classroom(ClassroomMessage::Sort(0));
    assert_eq!(teacher.rows(), ["Ada,100,100,"]);
}

#[test]
fn a_version_1_gradebook_keeps_its_scores_even_without_its_exercise() {
    let mut browser = Browser::new();
    let stored = include_str!("../samples/gradebook-1.json");
    browser.always.insert("saved.gradebook.7.1".into(), stored.into());
    let mut teacher = Teacher::of(browser);
    let book = teacher.view().gradebook;
    assert_eq!((&*book.title, &*book.columns[0].title), ("Class A", "Bring 7001 back"));
    assert_eq!(book.problems.len(), 4);
    assert_eq!(teacher.rows(), ["Student C,100,100,", "Dee,,0,Nothing handed in."]);
    teacher.paste(include_str!("../../../../../tests/stored/741d0831/own-exercise.md"));
    assert!(teacher.view().rows.iter().any(|it| it.name == "Student C" && it.result == "solved"));
}

#[test]
fn an_exercise_made_on_an_english_page_leaves_a_korean_page_korean() {
    let mut browser = Browser::new();
    let mut session = browser.load_at(Some(
        include_str!("../../../../../tests/stored/741d0831/own-exercise.txt").into(),
    ));
    // The language comes from the browser; the student has not chosen one.
    session.page.lang = Lang::Ko;
    browser.send(&mut session, Message::Lessons(LessonsMessage::Accept("Mina".into())));
    assert!(session.open_attempt().is_some());
    assert_eq!(session.page.lang, Lang::Ko);
}

#[test]
fn student_numbers_get_a_column_and_the_file_is_named_after_the_class() {
    let mut teacher = Teacher::new();
    teacher.paste(&set("Ada", &[true]));
    let roster = "sep=,\nDatabases, autumn\nNo,Name,Student ID\n1,Ada,2026001\n2,Bob,\n";
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster(roster.into())));
    assert_eq!(teacher.rows(), ["Ada,2026001,100,100,", "Bob,,,0,Nothing handed in."]);
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Rename("DB 1/A".into())));
    teacher.send(Message::Classroom(ClassroomMessage::Gradebook(GradebookMessage::Download(
        String::new(),
    ))));
    assert!(teacher.0.files.contains_key("slotlab-gradebook-DB-1-A.csv"));
}

#[test]
fn a_later_assignment_lowers_no_average_before_it_is_handed_in() {
    let mut teacher = Teacher::new();
    let mut links = Vec::new();
    for (index, exercises) in [[1, 2], [1, 3]].into_iter().enumerate() {
        teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Assignment(index)));
        for n in exercises {
            teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Toggle(digest(&file(n)))));
        }
        links.push(teacher.view().handout);
    }
    teacher.paste(&assigned(&links[0], hand("Ada", 1, true)));
    assert_eq!(teacher.rows(), ["Ada,100,,50,"]);
    teacher.paste(&assigned(&links[1], hand("Ada", 3, true)));
    assert_eq!(teacher.rows(), ["Ada,100,,100,67,"]);
}

#[test]
fn a_dropped_exercise_shows_no_link_of_another_assignment() {
    let mut teacher = Teacher::new();
    teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Toggle(digest(&file(1)))));
    let link = teacher.view().link.expect("an assignment");
    teacher.paste(&file(4));
    assert_eq!(teacher.view().link, None);
    teacher.paste(&file(1));
    assert_eq!(teacher.view().link, Some(link));
}
