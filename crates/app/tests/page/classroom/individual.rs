//! Individual exercises from the student's page to the grade: drawn values, typed answers and what is recorded.

mod designs;
mod format;
mod spellings;

use crate::browser::Browser;
use crate::classroom::hand_ins::{BACK, does, stage, student};
use crate::view;
use serde_json::{Value, json};
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_app::classroom::grading::{Grade, GradeDetails, Grading};
use slotlab_app::formats::AnswerValue::{Prediction, Typed, Why};
use slotlab_app::formats::{Assignment, ExerciseAttempt, Handout, RecordedAnswer, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{BrowserMessage, Message};
use slotlab_ui_protocol::page::Page;

const FILE: &str = include_str!("../samples/individual.md");

struct Student {
    browser: Browser,
    session: Session,
}

impl Student {
    fn new(link: &str, name: &str) -> Student {
        let (browser, session) = student(link, name, Lang::En);
        Student { browser, session }
    }
    /// Opens a link as Ada in a new tab, and returns the old tab's session.
    fn open_tab(&mut self, link: &str) -> Session {
        self.browser.noted.clear();
        let old = std::mem::replace(&mut self.session, self.browser.load_at(Some(link.into())));
        self.browser.wait(&mut self.session, 1);
        self.press([LessonsMessage::Accept("Ada".into())]);
        old
    }
    fn reload(&mut self) {
        self.send(BrowserMessage::Leave);
        self.session = self.browser.load_at(None);
        self.browser.settle(&mut self.session);
        self.browser.wait(&mut self.session, 1);
    }
    fn send(&mut self, msg: impl Into<Message>) {
        self.browser.send(&mut self.session, msg);
    }
    fn press(&mut self, steps: impl IntoIterator<Item = LessonsMessage>) {
        steps.into_iter().for_each(|step| self.send(Message::Lessons(step)));
    }
    fn answer(&mut self, question: usize, text: &str) -> String {
        self.send(Message::Answer(question, text.into()));
        status(&self.session, question)
    }
    fn run(&mut self, line: &str) {
        does(&mut self.browser, &mut self.session, &[&format!("$ {line}")]);
    }
    /// The drawn key and its value.
    fn values(&self) -> (String, String) {
        let text = &self.session.lessons.open_lesson().expect("it is open").0.text;
        let words = text.lines().find_map(|line| line.strip_prefix("$ set ")?.split_once(' '));
        words.map(|(key, value)| (key.into(), value.into())).expect("it has a setup")
    }
    fn slot(&self) -> u16 {
        Slot::of(self.values().0.as_bytes()).number()
    }
    fn answer_both(&mut self) {
        let slot = self.slot();
        self.answer(0, &slot.to_string());
        self.answer(1, &(7001 + u16::from(5460 < slot) + u16::from(10922 < slot)).to_string());
    }
    fn hand_in(&mut self) -> ExerciseAttempt {
        self.press([LessonsMessage::HandIn]);
        let code = view::of(&self.session).hand_in.expect("it is shown").code;
        ExerciseAttempt::read(&code).expect("it can be read")
    }
}

fn link() -> String {
    Handout::File(FILE.into()).to_link()
}

fn assignment(id: u32, withholds_solutions: bool) -> String {
    let mut homework = Assignment::new("Week", vec![Handout::File(FILE.into())]);
    (homework.id, homework.withholds_solutions) = (id, withholds_solutions);
    homework.to_link()
}

const BEGIN: LessonsMessage = LessonsMessage::Assignment(AssignmentMessage::Begin(0));

fn status(session: &Session, question: usize) -> String {
    view::of(session).lesson.answer_fields[question].status.clone()
}

fn graded(attempt: ExerciseAttempt) -> (Grade, GradeDetails) {
    let grading = Grading::of(&parse_exercise(FILE).expect("it parses"), attempt);
    grading.finish(5_000).expect("it can be played")
}

#[test]
fn every_answer_is_graded_and_a_renamed_copy_fails() {
    let mut ada = Student::new(&link(), "Ada");
    let (key, value) = ada.values();
    assert_eq!(ada.answer(0, "many"), "Enter a whole number. 2 tries left.");
    for _double_click in 0..2 {
        assert_eq!(ada.answer(0, "16384"), "Not correct: 16384. 1 try left.");
    }
    ada.answer_both();
    ada.press([LessonsMessage::AnswerFollowUp(0), LessonsMessage::Next, LessonsMessage::Hint]);
    ada.run(&format!("set {key} 0"));
    ada.run(&format!("lpush {key} wrong-type"));
    ada.reload();
    assert_eq!(stage(&ada.session), PartPhase::Working, "the question is open");
    assert_eq!(ada.answer(0, &value), "Correct.");
    assert_eq!(stage(&ada.session), PartPhase::Solved);

    let mut attempt = ada.hand_in();
    let (grade, details) = graded(attempt.clone());
    assert!(grade.is_solved() && !grade.has_borrowed_seed);
    assert!(grade.tasks.iter().all(|task| task.matches_recording == Some(true)));
    let wrong = details.answers.iter().filter(|it| !it.is_right);
    assert_eq!(
        wrong.map(|it| (it.response.clone(), it.expected.clone())).collect::<Vec<_>>(),
        [
            (Typed(0, "16384".into()), Some(Typed(0, ada.slot().to_string()))),
            (Why(0), Some(Why(1)))
        ]
    );
    assert_eq!((details.answers.len(), details.solutions), (5, vec![1]));
    assert_eq!(
        details.mistakes,
        [(1, attempt.hand_in.parts[1].actions.last().expect("a command").0)]
    );

    attempt.hand_in.name = "Grace".into();
    let (copy, _) = graded(attempt);
    assert!(copy.has_borrowed_seed && copy.tasks.iter().all(|task| !task.is_solved()));
}

#[test]
fn no_restart_reload_or_second_tab_gives_tries_back() {
    let mut ada = Student::new(&link(), "Ada");
    let first_tab = ada.open_tab(&link());
    let stored = ada.browser.always.clone();
    ada.answer(0, "-1");
    ada.press([LessonsMessage::GoToPart(0)]);
    ada.reload();
    assert_eq!(ada.answer(0, "-2"), "Not correct: -2. No tries left.");
    ada.session = first_tab;
    crate::labs::storage::events(&stored, &ada.browser.always)
        .into_iter()
        .for_each(|it| ada.send(it));
    ada.answer_both();
    assert_eq!(stage(&ada.session), PartPhase::Working);

    let mut attempt = ada.hand_in();
    let extra = [Typed(0, ada.slot().to_string()), Typed(9, "1".into()), Why(9), Prediction(0)];
    attempt.log.answers.extend(extra.map(|it| RecordedAnswer::new(0, it)));
    let (grade, details) = graded(attempt);
    assert_eq!((&grade.tasks[0].goals[..], details.answers.len()), (&[false, true][..], 3));
}

#[test]
fn each_assignment_has_its_own_values_and_saved_work() {
    let mut ada = Student::new(&assignment(1, false), "Ada");
    ada.press([BEGIN]);
    let first = ada.values();
    ada.answer_both();
    ada.open_tab(&assignment(2, false));
    ada.press([BEGIN]);
    assert!(ada.values() != first && stage(&ada.session) == PartPhase::Working);
    ada.open_tab(&assignment(1, false));
    ada.press([BEGIN]);
    assert_eq!((ada.values(), stage(&ada.session)), (first, PartPhase::Solved));
    let (grade, details) = graded(ada.hand_in());
    assert!(grade.tasks[0].is_solved() && details.variant == "1");
}

#[test]
fn the_solution_has_the_answers_unless_it_is_withheld() {
    for is_withheld in [false, true] {
        let mut ada = Student::new(&assignment(1, is_withheld), "Ada");
        ada.press([BEGIN]);
        ada.reload();
        ada.press([LessonsMessage::Hint, LessonsMessage::Hint]);
        let task = format!("{:?}", view::of(&ada.session).lesson_part.expect("it is open").body);
        assert!(task.contains(&ada.values().0), "the hint names the key: {task}");
        assert_eq!(task.contains(&format!("\"{}\"", ada.slot())), !is_withheld);
        assert_eq!(status(&ada.session, 0), "2 tries left.");
        assert_eq!(graded(ada.hand_in()).1.solutions.is_empty(), is_withheld);
    }
}

#[test]
fn a_second_prediction_is_recorded_and_the_first_one_counts() {
    let mut ada = Student::new(BACK, "Ada");
    for choice in [1, 0, 1] {
        ada.press([
            LessonsMessage::SelectPrediction(choice),
            LessonsMessage::ConfirmPrediction,
            LessonsMessage::SkipToEnd,
            LessonsMessage::GoToPart(0),
        ]);
    }
    let lesson = ada.session.lessons.open_lesson().expect("it is open").0.clone();
    let grading = Grading::of(&lesson, ada.hand_in());
    let (grade, details) = grading.finish(5_000).expect("it can be played");
    let answers: Vec<_> = details.answers.into_iter().map(|it| it.response).collect();
    assert_eq!(
        (grade.predictions[0].predicted, answers),
        (Some(1), vec![Prediction(1), Prediction(0)])
    );
}

/// A learner whose library has only this lesson.
fn learner(open: fn(String) -> LessonsMessage) -> Student {
    let mut browser = Browser::new();
    let mut learner = Student { session: browser.load_at(None), browser };
    learner.press([
        LessonsMessage::Fetched(Lang::En, Some(format!("=== key\n{FILE}"))),
        open("key".into()),
    ]);
    learner
}

#[test]
fn self_study_has_unlimited_tries_and_new_values_the_next_time() {
    let mut ada = learner(LessonsMessage::Enter);
    let first = ada.values();
    for wrong in ["-1", "-2", "-3", "-1"] {
        assert_eq!(ada.answer(0, wrong), format!("Not correct: {wrong}."));
    }
    let reworded = format!("=== key\n{}", FILE.replace("Find it", "Locate it"));
    ada.press([LessonsMessage::Fetched(Lang::En, Some(reworded)), LessonsMessage::Leave]);
    ada.press([LessonsMessage::Enter("key".into())]);
    assert_eq!(view::of(&ada.session).lesson_part.expect("it is open").title, "Locate it");
    assert_eq!(ada.values(), first, "an unfinished part keeps its values");
    ada.answer_both();
    assert_eq!(stage(&ada.session), PartPhase::Solved);
    ada.press([LessonsMessage::Leave, LessonsMessage::Enter("key".into())]);
    assert_ne!(ada.values(), first);
}

#[test]
fn the_main_button_takes_a_presentation_through_the_answers() {
    let mut teacher = learner(LessonsMessage::Present);
    for _hint_solution_and_two_answers in 0..4 {
        assert_eq!(stage(&teacher.session), PartPhase::Working);
        teacher.send(
            view::of(&teacher.session)
                .lesson_part
                .and_then(|it| it.main_button)
                .expect("a button")
                .message
                .expect("it is enabled"),
        );
    }
    assert_eq!(stage(&teacher.session), PartPhase::Solved);
}

#[test]
fn a_learning_system_saves_each_answer_and_resumes_with_it() {
    let mut saved = String::new();
    for (answer, left) in [("-1", "1 try left."), ("-2", "No tries left.")] {
        let article = Article::read(&[("embed".to_owned(), String::new())]).expect("a frame");
        let kept = BrowserState {
            link: Some(link()),
            article: Some(article.clone()),
            ..BrowserState::default()
        };
        let (mut session, mut entry_node) = (
            Session::start(&kept, article.apply_to_page(Page::default())),
            ArticleConnection::default(),
        );
        let request = json!({ "id": 1, "do": "resume", "name": "Ada", "handIn": saved });
        entry_node.receive(&request.to_string(), &mut session);
        session.update(Message::Lessons(LessonsMessage::Fetched(
            Lang::En,
            Some(crate::browser::lessons("en")),
        )));
        entry_node.take_outgoing(&mut session);
        session.update(Message::Answer(0, answer.into()));
        assert_eq!(status(&session, 0), format!("Not correct: {answer}. {left}"));
        let mut events =
            entry_node.take_outgoing(&mut session).into_iter().flat_map(|it| it.parse::<Value>());
        let save = events.find(|it| it["event"] == "save").expect("it is saved");
        saved = save["handIn"].as_str().expect("a text").to_owned();
    }
}

#[test]
fn a_student_whose_values_break_the_file_is_told_so() {
    let mut files =
        (0..20).map(|it| FILE.replace("random(10, 99)", &format!("{it} / random(0, 1)")));
    let breaks =
        |file: &String| parse_exercise(file).is_ok_and(|it| it.for_student("Ada", "").is_err());
    let file = Handout::File(files.find(breaks).expect("one in four does"));
    for link in [file.to_link(), Assignment::new("Week", vec![file]).to_link()] {
        let mut ada = Student::new(&link, "Ada");
        ada.press([BEGIN]);
        let description = view::of(&ada.session).offer.expect("the dialog is open").description;
        assert!(description.starts_with("line 7: cannot compute"), "{description}");
    }
}

/// They also pin how values are drawn: with other values, the answers would be wrong.
#[test]
fn the_stored_samples_keep_their_values_and_answers() {
    let sample = |name: &str| {
        let path = format!("{}/tests/page/samples/{name}", env!("CARGO_MANIFEST_DIR"));
        std::fs::read_to_string(path).expect(name)
    };
    let (grade, details) =
        graded(ExerciseAttempt::read(&sample("handin-3.txt")).expect("it is one"));
    assert!(grade.is_solved() && !grade.has_borrowed_seed);
    assert_eq!((details.answers.len(), details.solutions), (5, vec![1]));

    let always = serde_json::from_str(&sample("attempt-2.json")).expect("it is JSON");
    let mut browser = Browser { always, ..Browser::new() };
    let mut ada = Student { session: browser.load_at(None), browser };
    ada.open_tab(&link());
    assert_eq!(status(&ada.session, 0), "Not correct: 16384. 1 try left.");
}

#[test]
fn a_part_of_a_key_is_answered_exactly() {
    let file = "---\ntitle: T\n---\n## P\n```answer\n- Tag? => hashed_part(\"{node-u1}:a\")\n```\n";
    for (answer, is_right) in [(" \"node-u1\"", true), ("node-U1", false), ("u1", false)] {
        let mut ada = Student::new(&Handout::File(file.into()).to_link(), "Ada");
        ada.answer(0, answer);
        let phase = ada.session.lessons.active.as_ref().map(|at| at.phase);
        assert_eq!(phase == Some(PartPhase::Solved), is_right, "{answer}");
    }
}
