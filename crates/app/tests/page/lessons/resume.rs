//! An exercise in a frame is saved after each step and resumed from its hand-in, as the SCORM package does it.

mod assignments;
mod attempts;
mod entered;
mod unhosted;

use crate::browser::lessons;
use serde_json::{Value, json};
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_app::formats::{HandIn, Task};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, ShareMessage,
};
use slotlab_ui_protocol::page::{Dialog, Page};

/// A frame in a browser that has stored nothing.
struct Frame {
    session: Session,
    door: ArticleConnection,
    told: Vec<Value>,
}

impl Frame {
    fn open(exercise: &str, request: &Value) -> Frame {
        Frame::at(&format!("#exercise={exercise}"), request)
    }
    fn at(link: &str, request: &Value) -> Frame {
        let article = Article::read(&[("embed".to_owned(), String::new())]).expect("a frame");
        let link = Some(link.to_owned());
        let kept = BrowserState { link, article: Some(article.clone()), ..BrowserState::default() };
        let session = Session::start(&kept, article.apply_to_page(Page::default()));
        let mut frame = Frame { session, door: ArticleConnection::default(), told: Vec::new() };
        frame.door.receive(&request.to_string(), &mut frame.session);
        frame.class([LessonsMessage::Fetched(Lang::En, Some(lessons("en")))]);
        frame
    }
    fn resume(exercise: &str, hand_in: &str) -> Frame {
        Frame::open(exercise, &json!({ "id": 1, "do": "resume", "name": "Ada", "handIn": hand_in }))
    }
    fn send(&mut self, msg: impl Into<Message>) {
        self.session.update(msg);
        let told = self.door.take_outgoing(&mut self.session);
        self.told.extend(told.iter().map(|text| text.parse::<Value>().expect("JSON")));
    }
    fn class(&mut self, steps: impl IntoIterator<Item = LessonsMessage>) {
        steps.into_iter().for_each(|step| self.send(Message::Lessons(step)));
    }
    fn events(&self, name: &str) -> Vec<&Value> {
        self.told.iter().filter(|told| told["event"] == name).collect()
    }
    fn saved(&self) -> String {
        self.events("save").last().expect("a save")["handIn"].as_str().expect("a text").to_owned()
    }
    fn place(&self) -> (usize, PartPhase, usize) {
        let at = self.session.lessons.active.as_ref().expect("it has begun");
        (at.part, at.phase, at.hints)
    }
    /// Does the open part by the lesson's own solution.
    fn finish_part(&mut self) {
        let (lesson, at) = self.session.lessons.open_lesson().expect("it has begun");
        match lesson.parts[at.part].task.clone() {
            Task::Read => {}
            Task::Predict(_) => self.class([
                LessonsMessage::SelectPrediction(1),
                LessonsMessage::ConfirmPrediction,
                LessonsMessage::SkipToEnd,
            ]),
            Task::Exercise(task) => {
                self.class(task.solution.into_iter().map(LessonsMessage::RunLine));
                self.send(PlaybackMessage::SeekBy(30_000_000));
                assert_eq!(self.place().1, PartPhase::Solved);
            }
        }
    }
}

#[test]
fn a_prediction_a_hint_and_an_action_are_each_saved_and_resumed() {
    let mut frame = Frame::resume("two-masters", "");
    frame.class([LessonsMessage::SelectPrediction(1), LessonsMessage::ConfirmPrediction]);
    let next = Frame::resume("two-masters", &frame.saved());
    assert_eq!(next.place(), (1, PartPhase::Working, 0));

    frame.class([LessonsMessage::SkipToEnd, LessonsMessage::Next, LessonsMessage::Hint]);
    assert_eq!(Frame::resume("two-masters", &frame.saved()).place(), (1, PartPhase::Working, 1));

    frame.send(ConsoleMessage::RunLine("cluster info".into()));
    let before = HandIn::read(&frame.saved()).expect("a hand-in");
    let next = Frame::resume("two-masters", &frame.saved());
    let after = HandIn::read(&next.saved()).expect("a hand-in");
    assert!(!before.parts[0].actions.is_empty());
    assert_eq!(
        (&after.guesses, &after.parts[0].actions),
        (&vec![(0, 1)], &before.parts[0].actions)
    );

    let saves = frame.events("save").len();
    frame.send(PlaybackMessage::SeekBy(1_000_000));
    assert_eq!(frame.events("save").len(), saves, "time alone is no step");
    assert_eq!(frame.events("work").len(), 1, "`work` still tells of solved parts only");
}

#[test]
fn an_exercise_can_be_finished_in_a_new_browser_for_each_part() {
    for exercise in ["two-masters", "crossslot", "moved"] {
        let mut frame = Frame::resume(exercise, "");
        let parts = frame.session.lessons.open_lesson().expect("it has begun").0.parts.len();
        for part in 0..parts {
            while frame.place().0 < part {
                frame.class([LessonsMessage::Next]);
            }
            frame.finish_part();
            let solved = frame.events("save").last().expect("a save")["solved"].clone();
            frame = Frame::resume(exercise, &frame.saved());
            assert!(frame.events("save").iter().all(|save| save["solved"] == solved), "{exercise}");
        }
        let last = frame.events("save").pop().expect("a save");
        assert!(last["solved"] == last["of"] && last["of"] != 0, "{exercise}: {last}");
    }
}

#[test]
fn a_hand_in_that_cannot_be_resumed_is_refused_and_nothing_is_saved_over_it() {
    let other = Frame::resume("moved", "").saved();
    for (text, cause) in [
        (other.as_str(), "another exercise"),
        (&other[..other.len() - 9], "damaged"),
        ("handin=99.abc", "newer version"),
        ("some note", "no hand-in"),
    ] {
        let frame = Frame::resume("two-masters", text);
        let answer = frame.told.iter().find(|told| told["id"] == 1).expect("an answer");
        assert!(answer["error"].as_str().is_some_and(|it| it.contains(cause)), "{answer}");
        assert!(
            frame.events("save").is_empty() && frame.session.lessons.offered_lesson().is_some()
        );
    }
}

#[test]
fn released_suspend_data_resumes_with_its_first_part_solved() {
    let frame = Frame::resume(
        "exercise-hash-tags",
        include_str!("../../../../../tests/stored/c3ae1202/scorm-suspend-data.txt"),
    );
    let attempt = frame.session.open_attempt().expect("it has begun");
    assert_eq!(
        (&*attempt.hand_in.name, attempt.has_solved(0), attempt.has_solved(1)),
        ("One, Alpha", true, false)
    );
}

#[test]
fn hosted_work_has_no_way_out() {
    let mut frame = Frame::resume("two-masters", "");
    let place = frame.place();
    frame.session.take_effects();
    frame.send(ShareMessage::OpenInWindow);
    frame.class([LessonsMessage::Leave]);
    assert_eq!(frame.place(), place);
    for dialog in [Dialog::Share, Dialog::Classroom, Dialog::Author, Dialog::Lessons] {
        frame.send(PageMessage::Dialog(Some(dialog)));
        assert_eq!(frame.session.page.dialog, None);
    }
    let effects = frame.session.take_effects();
    assert!(effects.iter().all(|it| !matches!(it, Effect::OpenWindow(_))), "{effects:?}");
}
