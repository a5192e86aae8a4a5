//! A frame whose page does not store the work saves its students' attempts in the browser, and nothing else.

use super::Frame;
use crate::browser::{Browser, lessons};
use crate::view;
use serde_json::{Value, json};
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, ConsoleMessage, Message};
use slotlab_ui_protocol::page::Page;

const LINK: &str = "#exercise=exercise-hash-tags";

fn open(browser: &mut Browser, request: &Value) -> Frame {
    browser.loads += 1;
    let kept = BrowserState {
        local_storage: browser.always.clone(),
        session_storage: browser.noted.clone(),
        link: Some(LINK.into()),
        article: Article::read(&[("embed".to_owned(), String::new())]),
        tab_id: browser.loads * 1000,
        ..BrowserState::default()
    };
    let session = Session::start(&kept, Page::default());
    let mut frame = Frame { session, door: ArticleConnection::default(), told: Vec::new() };
    frame.door.receive(&request.to_string(), &mut frame.session);
    frame.class([LessonsMessage::Fetched(Lang::En, Some(lessons("en")))]);
    frame
}

/// Uses a try if `answer` is not empty, and leaves. Returns how many answers the attempt has.
fn visit(browser: &mut Browser, (order, name): (&str, &str), answer: &str) -> usize {
    let mut frame = open(browser, &json!({ "id": 1, "do": order, "name": name }));
    frame.answer(0, answer);
    browser.send(&mut frame.session, BrowserMessage::Leave);
    frame.session.open_attempt().expect("it has begun").attempt().log.answers.len()
}

#[test]
fn a_reload_continues_the_work_of_that_name_only() {
    let mut browser = Browser::new();
    assert_eq!(visit(&mut browser, ("begin", "Ada"), "wrong"), 1);
    assert_eq!(visit(&mut browser, ("begin", "Ada"), ""), 1);
    let offer = view::of(&open(&mut browser, &json!({})).session).offer.expect("the dialog");
    assert_eq!((&*offer.name, offer.has_saved_work), ("Ada", true));
    assert_eq!(visit(&mut browser, ("begin", "Bob"), ""), 0);
}

#[test]
fn work_that_the_host_stores_is_neither_read_from_the_browser_nor_written_to_it() {
    let mut browser = Browser::new();
    visit(&mut browser, ("begin", "Ada"), "wrong");
    let before = (browser.always.clone(), browser.noted.clone());
    assert_eq!(visit(&mut browser, ("resume", "Ada"), ""), 0);
    assert_eq!(visit(&mut browser, ("resume", "Bob"), "wrong"), 1);
    assert_eq!((browser.always, browser.noted), before);
}

#[test]
fn the_visitors_labs_are_neither_shown_nor_changed() {
    let mut browser = Browser::new();
    let mut playground = browser.load();
    browser.send(&mut playground, ConsoleMessage::RunLine("set mine 1".into()));
    browser.send(&mut playground, BrowserMessage::Leave);
    let before = (browser.always.clone(), browser.noted.clone());

    let mut frame = open(&mut browser, &json!({ "id": 1, "do": "begin", "name": "Ada" }));
    for (key, value) in before.0.clone() {
        frame.send(BrowserMessage::StorageChanged { key, value: Some(value) });
    }
    assert_eq!(frame.session.labs.used_labs().len(), 0);
    browser.send(&mut frame.session, BrowserMessage::Leave);
    browser.always.retain(|key, _| !key.starts_with("saved.attempt."));
    browser.noted.remove("frame-student");
    assert_eq!((browser.always, browser.noted), before);
}

#[test]
fn the_student_is_warned_only_if_saving_fails() {
    for quota in [Some(5_000_000), None] {
        let mut browser = Browser { quota, ..Browser::new() };
        let mut frame = open(&mut browser, &json!({ "id": 1, "do": "begin", "name": "Ada" }));
        frame.answer(0, "wrong");
        browser.serve(&mut frame.session);
        frame.send(Message::Frame { elapsed: 0 });
        let shown = view::of(&frame.session);
        assert_eq!(shown.notice, None);
        assert_eq!(format!("{:?}", shown.lesson_part).contains("not being saved"), quota.is_none());
        assert!(frame.events("error").is_empty(), "it is no error of the article's");
    }
}
