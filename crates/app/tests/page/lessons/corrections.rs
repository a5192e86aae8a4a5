//! Work on an earlier version of a built-in lesson still opens, and the corrected checks grade it.

use super::{all, stage};
use crate::browser::{Browser, lessons};
use crate::classroom::hand_ins::{does, student};
use crate::parallel;
use crate::view;
use serde_json::json;
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_app::classroom::grading::Grading;
use slotlab_app::formats::{HandIn, Lesson, bundle, hand_in};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PageMessage};
use slotlab_ui_protocol::page::{Dialog, Page};

const LINK: &str = "#exercise=hashing";
const TWO_KEYS: &[&str] = &["$ set {foo}:a 1", "$ set {foo}:b 1"];
const THIRD_KEY: &[&str] = &["$ set {foo}:c 1"];
/// Only the earlier check accepts these: the shared slot is not on 7003.
const SCATTERED_KEYS: &[&str] = &["$ set a 1", "$ set d 1", "$ set foo 1", "$ set {user:1}:x 1"];

fn hashing() -> Lesson {
    all(Lang::En).into_iter().find(|lesson| lesson.id == "hashing").expect("it is built in")
}

/// A bundle with only the archived version of a lesson.
fn archived_bundle(id: &str) -> String {
    let text = std::fs::read_to_string(format!("src/formats/archived/{id}.md")).expect("a file");
    format!("=== {id}\n{text}")
}

/// `hashing` with its first check.
fn earlier_lessons() -> String {
    let text = archived_bundle("hashing").replace("replaces: 27e1a07a\n", "");
    text.replace("keys_together_on(\"7003\") >= 3", "keys_together >= 3")
}

/// A page with the earlier lessons, on which `start` opened `hashing` and these lines were typed in its exercise.
fn earlier_page(start: LessonsMessage, lines: &[&str]) -> (Browser, Session) {
    let mut browser = Browser::new();
    let mut session = browser.load_at(Some(LINK.into()));
    browser.wait(&mut session, 1);
    let book = LessonsMessage::Fetched(Lang::En, Some(earlier_lessons()));
    for msg in [book, start, LessonsMessage::Next, LessonsMessage::Next] {
        browser.send(&mut session, Message::Lessons(msg));
    }
    assert_eq!(session.lessons.open_lesson().expect("it is open").0.digest, "27e1a07a");
    does(&mut browser, &mut session, lines);
    browser.send(&mut session, BrowserMessage::Leave);
    (browser, session)
}

fn as_ada() -> LessonsMessage {
    LessonsMessage::Accept("Ada".into())
}

fn reload(browser: &mut Browser) -> Session {
    let mut session = browser.load();
    browser.settle(&mut session);
    browser.wait(&mut session, 1);
    session
}

fn finish(browser: &mut Browser, session: &mut Session) {
    assert_eq!(stage(session), PartPhase::Working);
    does(browser, session, THIRD_KEY);
    assert_eq!(stage(session), PartPhase::Solved);
    if let Some(given) = session.open_attempt() {
        assert_eq!(given.hand_in.exercise, hashing().digest);
        let grade =
            Grading::of(&hashing(), given.hand_in.clone()).finish(5_000).expect("a grade").0;
        assert!(grade.is_solved() && !grade.has_borrowed_seed, "{grade:?}");
    }
}

/// The lesson with the parts that it was first published with, if it has replaced a version of that edition.
fn first_edition(lesson: Lesson) -> Lesson {
    if !lesson.text.contains("\nreplaces: v1:") {
        return lesson;
    }
    let editions = std::fs::read_to_string("src/formats/editions.txt").expect("the file");
    let names = editions.lines().find_map(|it| it.strip_prefix(&format!("{}: ", lesson.id)));
    let parts: Vec<&str> = lesson.text.split("\n## ").collect();
    let part =
        |name| *parts.iter().find(|it| it.contains(&format!("{{#{name}}}"))).expect("a part");
    let own: Vec<&str> =
        [parts[0]].into_iter().chain(names.expect("an edition").split(' ').map(part)).collect();
    slotlab_app::formats::Lesson::parse(&lesson.id, &own.join("\n## ").replace("v1:", ""))
        .expect("it parses")
}

/// A hand-in ends as soon as the checks of its lesson version hold, so a corrected check must also hold by then.
#[test]
fn correct_hand_ins_for_earlier_versions_stay_solved() {
    let text = std::fs::read_to_string("tests/page/lessons/earlier_hand_ins.txt").expect("a file");
    let hands: Vec<HandIn> =
        hand_in::all(&text).map(|it| HandIn::read(it).expect("a hand-in")).collect();
    let lessons: Vec<Lesson> = all(Lang::En).into_iter().map(first_edition).collect();
    let failed = parallel::map(&lessons, |lesson| {
        let replaces = lesson.text.lines().filter_map(|line| line.strip_prefix("replaces: "));
        let mut digests: Vec<&str> = replaces.flat_map(str::split_whitespace).collect();
        for digest in &digests {
            assert!(hands.iter().any(|it| it.exercise == *digest), "no hand-in for {digest}");
        }
        digests.push(&lesson.digest);
        let fails = |hand: &&HandIn| {
            let grade = Grading::of(lesson, (*hand).clone()).finish(5_000).map(|(grade, _)| grade);
            !grade.is_ok_and(|grade| grade.is_solved() && !grade.has_borrowed_seed)
        };
        let own = hands.iter().filter(|hand| digests.contains(&hand.exercise.as_str()));
        own.filter(fails).map(|hand| hand.name.clone()).collect::<Vec<_>>()
    });
    assert_eq!(failed.concat(), [""; 0]);
}

#[test]
fn an_open_tab_keeps_its_work_when_a_reload_brings_the_correction() {
    for start in [as_ada(), LessonsMessage::Enter("hashing".into())] {
        let (mut browser, _) = earlier_page(start, TWO_KEYS);
        let mut session = reload(&mut browser);
        finish(&mut browser, &mut session);
    }
}

#[test]
fn an_open_tab_no_longer_shows_a_wrong_answer_as_solved() {
    let (mut browser, earlier) = earlier_page(as_ada(), SCATTERED_KEYS);
    assert_eq!(stage(&earlier), PartPhase::Solved);
    assert!(!reload(&mut browser).open_attempt().expect("it is open").has_solved(2));
}

#[test]
fn a_saved_attempt_continues_from_the_link() {
    let mut browser = earlier_page(as_ada(), TWO_KEYS).0.window();
    let mut session = browser.load_at(Some(LINK.into()));
    browser.wait(&mut session, 1);
    browser.send(&mut session, Message::Lessons(as_ada()));
    finish(&mut browser, &mut session);
}

#[test]
fn an_embedded_exercise_resumes_from_an_earlier_hand_in() {
    let (_, earlier) = earlier_page(as_ada(), TWO_KEYS);
    let hand_in = earlier.open_attempt().expect("it is open").hand_in.to_text();
    let article = Article::read(&[("embed".to_owned(), String::new())]).expect("a frame");
    let kept = BrowserState {
        link: Some(LINK.into()),
        article: Some(article.clone()),
        ..BrowserState::default()
    };
    let mut session = Session::start(&kept, article.apply_to_page(Page::default()));
    let mut entry_node = ArticleConnection::default();
    let request = json!({ "id": 1, "do": "resume", "name": "Ada", "handIn": hand_in });
    entry_node.receive(&request.to_string(), &mut session);
    session.update(Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(lessons("en")))));
    entry_node.take_outgoing(&mut session);
    finish(&mut Browser::new(), &mut session);
}

#[test]
fn the_gradebook_uses_the_correction_unless_the_teacher_has_a_copy_of_the_earlier_file() {
    let (_, earlier) = earlier_page(as_ada(), SCATTERED_KEYS);
    let hand_in = earlier.open_attempt().expect("it is open").hand_in.to_text();
    let book = earlier_lessons();
    let (_, file) = bundle(&book).find(|(id, _)| *id == "hashing").expect("it is built in");
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Classroom)));
    for (text, score) in [(hand_in.as_str(), 0), (file, 100)] {
        browser.send(&mut session, Message::Classroom(ClassroomMessage::ImportText(text.into())));
        while session.classroom.is_busy() {
            browser.send(&mut session, Message::Frame { elapsed: 0 });
        }
        let csv = view::of(&session).classroom.expect("it is open").gradebook.csv;
        assert!(csv.contains(&format!("\"Ada\",\"{score}\"")), "{csv}");
    }
}

#[test]
fn an_earlier_solution_counts_only_for_its_own_version() {
    let lesson = all(Lang::En).into_iter().find(|it| it.id == "replica-reads").expect("a lesson");
    let from_master = ["heal", "$ redis-cli -p 7002 get user:1"];
    let printed = ["$ echo '(error) ada'", "$ set foo ada"];
    for (lines, was_honest) in [(from_master, true), (printed, false)] {
        let (mut browser, mut session) = student("#exercise=replica-reads", "Ada", Lang::En);
        browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
        does(&mut browser, &mut session, &lines);
        browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
        let hand = session.open_attempt().expect("it is open").hand_in.clone();
        let grade = |hand| Grading::of(&lesson, hand).finish(5_000).expect("a grade").0;
        assert!(!grade(hand.clone()).is_solved());
        let earlier = grade(HandIn { exercise: "ecef1af4".into(), ..hand });
        assert_eq!(earlier.is_solved(), was_honest, "{lines:?}");
        assert_eq!(earlier.tasks[0].mistake, None, "no command was refused");
    }
}

/// The checks that hold in each exercise, and whether each guess was right.
fn summary(lesson: &Lesson, hand: HandIn) -> String {
    let grade = Grading::of(lesson, hand).finish(5_000).expect("a grade").0;
    assert!(!grade.has_borrowed_seed);
    let checks: Vec<_> = grade.tasks.iter().map(|it| (it.part, &it.goals, &it.rules)).collect();
    let guessed = grade.predictions.iter().filter(|it| it.predicted.is_some());
    let guesses: Vec<_> = guessed.map(|it| it.predicted == it.outcome).collect();
    format!("{checks:?} {guesses:?}")
}

#[test]
fn a_hand_in_keeps_its_grade_when_its_lesson_runs_other_lines() {
    let text = std::fs::read_to_string("tests/page/lessons/earlier_grades.txt").expect("a file");
    let cases: Vec<_> = text.lines().filter_map(|line| line.split_once(" => ")).collect();
    let archived = std::fs::read_dir("src/formats/archived").expect("a folder");
    assert_eq!(cases.len(), 2 * archived.count(), "a solved and an unsolved hand-in for each");
    let lessons = all(Lang::En);
    parallel::map(&cases, |(link, expected)| {
        let hand = HandIn::read(link).expect("a hand-in");
        let lesson = lessons.iter().find(|it| it.text.contains(&hand.exercise)).expect("a lesson");
        assert_eq!(summary(lesson, hand.clone()), *expected, "{}", hand.name);
        let carried_over = HandIn { exercise: lesson.digest.clone(), ..hand.clone() };
        let is_solved = |hand| {
            Grading::of(lesson, hand).finish(5_000).map(|(grade, _)| grade).map(|it| it.is_solved())
        };
        assert_eq!(is_solved(carried_over), is_solved(hand), "{}", lesson.id);
    });
}

#[test]
fn an_open_exercise_with_another_setup_stays_solved_or_begins_anew() {
    const FIX: &[&str] = &["$ redis-cli --cluster fix 127.0.0.1:7003"];
    for was_solved in [true, false] {
        let mut browser = Browser::new();
        let mut session = browser.load_at(Some("#exercise=ask".into()));
        browser.wait(&mut session, 1);
        let book = LessonsMessage::Fetched(Lang::En, Some(archived_bundle("ask")));
        for msg in [book, as_ada(), LessonsMessage::Next] {
            browser.send(&mut session, Message::Lessons(msg));
        }
        does(&mut browser, &mut session, if was_solved { FIX } else { &["$ ping"] });
        browser.wait(&mut session, 20);
        browser.send(&mut session, BrowserMessage::Leave);
        let mut session = reload(&mut browser);
        assert_eq!(session.open_attempt().expect("it is open").has_solved(1), was_solved);
        does(&mut browser, &mut session, FIX);
        browser.wait(&mut session, 20);
        assert_eq!(stage(&session), PartPhase::Solved);
        let hand = session.open_attempt().expect("it is open").hand_in.clone();
        let lesson = session.lessons.named("ask").expect("it is built in");
        let grade = Grading::of(lesson, hand).finish(5_000).expect("a grade").0;
        assert!(grade.is_solved() && grade.tasks[0].matches_recording == Some(true), "{grade:?}");
    }
}
