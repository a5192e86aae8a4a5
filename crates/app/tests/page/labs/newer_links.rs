//! Which links make the page look for an update.

use crate::browser::lessons;
use slotlab_app::Session;
use slotlab_app::backend::{Backend, HostMetrics};
use slotlab_app::formats::{Assignment, Handout};
use slotlab_common::i18n::Lang;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, Navigation, Request, ShareMessage};
use slotlab_ui_protocol::page::{NarrationPace, Page};

const RUN: &str = include_str!("../../../../../tests/samples/run-2.txt");

/// How often a page at this query or fragment asks for an update, with the lessons arriving late.
fn requests(address: &str, then: Option<Message>) -> usize {
    let link = address.starts_with('#').then(|| address.trim().to_owned());
    let pairs = address.split('&').filter_map(|it| it.split_once('=')).filter(|_| link.is_none());
    let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    let session =
        Session::start(&BrowserState { link, ..BrowserState::default() }, Page::default());
    let (mut backend, first) =
        Backend::new(session, HostMetrics { wall_clock_us: || 0, memory_bytes: || 0 });
    let book = Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(lessons("en"))));
    let later = [book, Message::Frame { elapsed: 0 }, Message::Frame { elapsed: 0 }];
    let updates = [Message::Navigate(Navigation::Start(pairs, NarrationPace::Quick))]
        .into_iter()
        .chain(later.into_iter().chain(then))
        .map(|message| backend.handle(Request::Message(message)));
    updates.chain([first]).filter(|it| it.needs_update).count()
}

fn assignment(lesson: &str) -> String {
    Assignment::new("", vec![Handout::BuiltIn(lesson.into())]).to_link()
}

#[test]
fn a_newer_format_asks_for_an_update_once() {
    for kind in ["run", "exercise", "assignment", "handin", "feedback", "challenge"] {
        assert_eq!(requests(&format!("#{kind}=9.abcdefgh"), None), 1, "{kind}");
    }
    assert_eq!(
        requests("#run=9.abc", Some(Message::Share(ShareMessage::Open("#run=9.def".into())))),
        2
    );
}

#[test]
fn an_unknown_name_asks_for_an_update_once() {
    let file = include_str!("../../../../../www/lessons/en/crossslot.md");
    let new_lab = Handout::File(file.replacen("\nlab: ", "\nlab: new-", 1)).to_link();
    for address in [
        "course=new.step",
        "lesson=new",
        "lesson=crossslot&step=new",
        "topic=new",
        "server=new",
        "#exercise=new",
        &assignment("new"),
        &new_lab,
    ] {
        assert_eq!(requests(address, None), 1, "{address}");
    }
}

#[test]
fn a_run_from_another_engine_asks_for_an_update() {
    let recording = Recording { fingerprint: Some(1), ..Recording::read(RUN).expect("a run") };
    assert_eq!(requests(&recording.to_link(), None), 1);
}

#[test]
fn known_and_damaged_links_ask_for_nothing() {
    for address in [
        "",
        "course=1.1",
        "lesson=crossslot",
        "#exercise=crossslot",
        &assignment("crossslot"),
        include_str!("../../../../../tests/samples/challenge-1.txt"),
        RUN,
        &RUN[..40],
    ] {
        assert_eq!(requests(address, None), 0, "{address}");
    }
}
