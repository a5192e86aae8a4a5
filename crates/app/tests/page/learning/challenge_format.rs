//! Tests a challenge as an exercise file: its errors, its score, and assigning, handing in and grading it.

use crate::browser::{Browser, lessons};
use crate::classroom::hand_ins::{stage, student};
use crate::view;
use serde_json::Value;
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_app::classroom::grading::Grading;
use slotlab_app::formats::{HandIn, parse_article_line, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_app::verify::verify_exercise;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, ExerciseEditorMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PageMessage, UndoMessage};
use slotlab_ui_protocol::page::{Dialog, Page};
use slotlab_ui_protocol::view::lesson_controls::LessonControlsMessage;

const FILE: &str = r#"---
title: Few keys
challenge: hashing
kind: design
level: easy
summary: Put a key on 7003.
---
## Few keys {#solve}
```check
- 7003 has a key => keys("7003") > 0
! No command fails => never CROSSSLOT
```
```score
- Keys => total_keys
unit: {n} key | {n} keys
par: 1
budget: 2
```
```mistake
- 7002 got {keys("7002")} instead. => keys("7002") > 0
```
```solution
$ set a 1
```
```wrong
$ mset {a}1 1 {a}2 2 {a}3 3
```
"#;

const DESIGN: &str = "---
title: Pairs
lab: empty
---
## Pairs
```design
nodes: 6
cluster-node-timeout: 2000
```
```failures
- each host loses power
```
```score
- Nodes => nodes
par: 6
```
```solution
design 7001 7006>7003 | 7002 7004>7001 | 7003 7005>7002 cluster-node-timeout=2000
test
```
";

/// Begins an assignment's first exercise, unless one is open.
pub(crate) fn begin(browser: &mut Browser, session: &mut Session) {
    if session.lessons.active.is_none() {
        browser.send(
            session,
            Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::Begin(0))),
        );
    }
}

struct Tab(Browser, Session);

impl Tab {
    fn student(file: &str) -> Tab {
        let (mut browser, mut session) = student(file, "Ada", Lang::En);
        begin(&mut browser, &mut session);
        Tab(browser, session)
    }
    fn send(&mut self, msg: impl Into<Message>) -> PartPhase {
        self.0.send(&mut self.1, msg);
        stage(&self.1)
    }
    fn run(&mut self, lines: &[&str]) -> PartPhase {
        for line in lines {
            self.send(Message::Lessons(LessonsMessage::RunLine(parse_article_line(line))));
            assert_eq!(self.1.lessons.script_error, None);
            self.send(Message::Lessons(LessonsMessage::RunLine(LessonLine::Wait(200_000))));
        }
        stage(&self.1)
    }
    fn reload(mut self) -> Tab {
        self.1 = self.0.reload(self.1);
        self.0.settle(&mut self.1);
        self.0.wait(&mut self.1, 1);
        self
    }
    fn retry(&mut self, lines: &[&str]) -> PartPhase {
        self.send(Message::Lessons(LessonsMessage::GoToPart(0)));
        self.run(lines)
    }
    fn hand_in(&mut self) -> HandIn {
        self.send(Message::Lessons(LessonsMessage::HandIn));
        self.send(PageMessage::Dialog(None));
        self.1.open_attempt().expect("it is assigned").hand_in.clone()
    }
}

/// The score that a replay gives.
fn graded(file: &str, hand: HandIn) -> Option<u64> {
    let grading = Grading::of(&parse_exercise(file).expect("it parses"), hand);
    let (grade, details) = grading.finish(1_500).expect("it replays");
    assert_eq!(grade.tasks[0].matches_recording, Some(true));
    assert_eq!(grade.is_solved(), !details.scores.is_empty());
    details.scores.first().map(|it| it.1)
}

fn findings(file: &str) -> String {
    let report = verify_exercise(&parse_exercise(file).expect("it parses"), 0..1);
    let lines = report.findings.iter().map(|it| format!("{}: {}", it.line, it.message(Lang::En)));
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn an_error_in_the_file_has_its_line_and_cause() {
    for (old, new, expected) in [
        ("hashing", "hash", "3: challenge must be one of hashing, allocation"),
        ("level: easy\n", "", "3: a challenge also needs \"level:\""),
        ("level: easy", "kind: break", "5: \"kind\" may appear only once"),
        ("```score", "```hint", "8: the first part of a challenge needs a score"),
        ("```check", "```output", "13: score must come after its check"),
        ("```mistake", "```score", "19: \"score\" may appear only once"),
        ("par: 1\n", "", "13: a score needs the lines"),
        ("par: 1", "par: -1", "16: par must be a number"),
        ("par: 1", "par: 3", "17: the budget must be at least par"),
        ("budget", "budgt", "17: there is no name \"budgt\"; did you mean budget?"),
        ("=> total_keys", "=> state", "14: a score must be a number"),
        ("{n} keys", "keys", "15: write a unit as \"{n} nodes\""),
        ("- 7002 got", "7002 got", "20: write a mistake as"),
    ] {
        let error = parse_exercise(&FILE.replacen(old, new, 1)).expect_err(new);
        assert!(error.to_string().starts_with(&format!("line {expected}")), "{new}: {error}");
        assert!(!error.reason(Lang::Ko).is_ascii());
    }
}

#[test]
fn only_what_decides_a_grade_changes_the_digest() {
    for (file, old, new, is_same) in [
        (FILE, "par: 1", "par: 2", true),
        (FILE, "- Keys", "- 키", true),
        (FILE, "7002", "7001", true),
        (FILE, "\n", " \r\n", true),
        (FILE, "budget: 2", "budget: 3", false),
        (FILE, "total_keys", "masters", false),
        (DESIGN, "each host", "each zone", false),
        (DESIGN, "nodes: 6", "nodes: 7", false),
    ] {
        let digest = |file: &str| parse_exercise(file).expect(new).digest;
        assert_eq!(digest(file) == digest(&file.replace(old, new)), is_same, "{new}");
    }
}

#[test]
fn the_verifier_checks_par_budget_mistakes_and_rules() {
    assert_eq!(findings(FILE), "");
    for (old, new, expected) in [
        ("par: 1", "par: 2", "16: the solution scores 1, which is not par"),
        ("par: 1", "par: 0", "16: the solution scores 1"),
        ("=> total_keys", "=> total_keys + 2", "22: the solution ends without meeting: Keys"),
        ("=> total_keys", "=> 1 / promotions", "22: the solution ends without meeting: Keys"),
        ("=> total_keys", "=> total_keys + keys(\"70\")", "14: there is no node"),
        ("budget: 2", "budget: 3", "25: the wrong block meets"),
        ("keys(\"7002\") > 0", "total_keys == 0", "20: this mistake is shown"),
    ] {
        let found = findings(&FILE.replacen(old, new, 1));
        assert!(found.starts_with(expected), "{new}: {found}");
    }
    let unruled = FILE.replace("! No", "- No").replace("easy", "easy\ncontrols: keys-panel");
    assert!(findings(&unruled).starts_with("6: a hand-in or a shared solution"));
}

#[test]
fn a_task_over_its_budget_is_not_solved() {
    let mut ada = Tab::student(FILE);
    assert_eq!(ada.run(&["mset {a}1 1 {a}2 2 {a}3 3"]), PartPhase::Working);
    assert_eq!(graded(FILE, ada.hand_in()), None);
    assert_eq!(ada.run(&["del {a}1"]), PartPhase::Solved);
    assert_eq!(graded(FILE, ada.hand_in()), Some(2));
}

#[test]
fn the_best_try_is_handed_in() {
    let mut ada = Tab::student(FILE);
    assert_eq!(ada.run(&["set b 1", "set a 1"]), PartPhase::Solved);
    assert_eq!(ada.send(UndoMessage::Undo), PartPhase::Working);
    assert_eq!(graded(FILE, ada.hand_in()), Some(2));
    assert_eq!(ada.run(&["set a 1", "del b"]), PartPhase::Solved);
    ada = ada.reload();
    assert_eq!(ada.retry(&["set b 1", "set a 1"]), PartPhase::Solved);
    assert_eq!(graded(FILE, ada.hand_in()), Some(1));
}

#[test]
fn a_better_score_from_another_tab_is_kept() {
    let mut first = Tab::student(FILE);
    first.run(&["set b 1", "set a 1"]);
    let mut browser = first.0.window();
    let session = browser.load_at(Some(FILE.into()));
    let mut second = Tab(browser, session);
    second.send(Message::Lessons(LessonsMessage::Accept("Ada".into())));
    second.retry(&["set a 1"]);
    second.hand_in();
    for (key, value) in second.0.always {
        first.send(BrowserMessage::StorageChanged { key, value: Some(value) });
    }
    assert_eq!(graded(FILE, first.hand_in()), Some(1));
}

#[test]
fn a_read_that_broke_a_rule_is_undone_and_earlier_work_stays() {
    let mut ada = Tab::student(FILE);
    assert_eq!(ada.run(&["set b 1", "mget a b", "set a 1"]), PartPhase::Working);
    assert_eq!(graded(FILE, ada.hand_in()), None);
    let undo = Message::LessonControls(LessonControlsMessage::UndoMistake);
    ada.1.update(undo.clone());
    ada.run(&["set user:1 1", "get b"]);
    let shown =
        |tab: &Tab| slotlab_app::view::of(&tab.1).lesson_controls?.mistake.map(|it| it.to_text());
    assert_eq!(shown(&ada).as_deref(), Some("7002 got 1 instead."));
    ada = ada.reload();
    ada.1.update(undo);
    assert_eq!(shown(&ada), None);
    assert_eq!(ada.run(&["set a 1"]), PartPhase::Solved);
    assert_eq!(graded(FILE, ada.hand_in()), Some(2));
}

#[test]
fn a_design_is_solved_by_its_test_and_grading_agrees() {
    let good = DESIGN.lines().find(|it| it.starts_with("design ")).expect("a solution");
    let bad = "design 7001 | 7002 | 7003 cluster-node-timeout=2000";
    let mut ada = Tab::student(DESIGN);
    assert_eq!(ada.run(&[bad]), PartPhase::Working);
    assert_eq!(graded(DESIGN, ada.hand_in()), None);
    assert_eq!(ada.run(&["test"]), PartPhase::Working);
    assert_eq!(ada.retry(&[good]), PartPhase::Working);
    assert_eq!(ada.run(&["test"]), PartPhase::Solved);
    let hand = ada.hand_in();
    assert_eq!(graded(DESIGN, hand.clone()), Some(6));

    let smaller = DESIGN.replace("nodes: 6", "nodes: 5");
    let digest = parse_exercise(&smaller).expect("it parses").digest;
    assert_eq!(graded(&smaller, HandIn { exercise: digest, ..hand }), None);
    let found = findings(&DESIGN.replace(good, bad));
    assert!(found.starts_with("17: the solution ends") && found.contains("loses power"), "{found}");
}

#[test]
fn a_teacher_copies_edits_assigns_and_grades_a_challenge() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Classroom)));
    let mut send = |msg| {
        browser.send(&mut session, Message::Classroom(msg));
        while session.classroom.is_busy() {
            browser.send(&mut session, Message::Frame { elapsed: 0 });
        }
        let file = session.classroom.chosen.as_ref().expect("one is chosen").text.clone();
        (view::of(&session).classroom.expect("it is open"), file)
    };
    send(ClassroomMessage::ImportText(FILE.into()));
    let (_, copy) = send(ClassroomMessage::Editor(ExerciseEditorMessage::Copy));
    assert!(copy.contains(FILE.split_once("Few keys\n").expect("a title").1.trim_end()), "{copy}");
    send(ClassroomMessage::Editor(ExerciseEditorMessage::Text(
        copy.replace("budget: 2", "budget: 3"),
    )));
    let (classroom, _) = send(ClassroomMessage::Editor(ExerciseEditorMessage::Save));
    let (key, ..) = classroom.exercises.into_iter().find(|it| it.2).expect("the copy is chosen");
    let (classroom, _) = send(ClassroomMessage::HandOut(HandOutMessage::Toggle(key)));

    let mut ada = Tab::student(&classroom.handout);
    assert_eq!(ada.run(&["mset {a}1 1 {a}2 2 {a}3 3"]), PartPhase::Solved);
    let (classroom, _) = send(ClassroomMessage::ImportText(ada.hand_in().to_text()));
    assert!(classroom.csv.contains("Keys: 3 (par 1)."), "{}", classroom.csv);
    assert!(!classroom.gradebook.csv.contains("par 1"), "a score needs no decision");
    assert_eq!(classroom.rows[0].checks[1], ("Keys: at most 3".into(), true));
}

#[test]
fn an_embedded_challenge_reports_each_better_hand_in() {
    let article = Article::read(&[("embed".into(), String::new())]).expect("it is embedded");
    let kept = BrowserState {
        link: Some(FILE.into()),
        article: Some(article.clone()),
        ..BrowserState::default()
    };
    let mut ada =
        Tab(Browser::new(), Session::start(&kept, article.apply_to_page(Page::default())));
    let mut entry_node = ArticleConnection::default();
    entry_node.receive(r#"{"id":1,"do":"begin","name":"Ada"}"#, &mut ada.1);
    ada.1.update(Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(lessons("en")))));
    entry_node.take_outgoing(&mut ada.1);
    for (line, score) in [("mset {a}1 1 {a}2 2", 2), ("del {a}1", 1)] {
        ada.run(&[line]);
        let events = entry_node.take_outgoing(&mut ada.1).into_iter();
        let mut events = events.map(|it| serde_json::from_str::<Value>(&it).expect("JSON"));
        let work = events.rfind(|it| it["event"] == "save").expect("it is reported");
        let hand = HandIn::read(work["handIn"].as_str().expect("a text")).expect("a hand-in");
        assert_eq!(graded(FILE, hand), Some(score));
    }
}
