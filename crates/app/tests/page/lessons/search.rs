//! The lesson search. Each paragraph of `search.txt` is a lesson, followed by the queries that must put it first.

use crate::browser::Browser;
use crate::view;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;

/// A function from a query to the lessons that it finds.
fn search(lang: Lang) -> impl FnMut(&str) -> Vec<String> {
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, PageMessage::Lang(lang));
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Lessons)));
    move |query| {
        browser.send(&mut session, Message::Lessons(LessonsMessage::Search(query.into())));
        view::found(&session)
    }
}

#[test]
fn library_names_and_their_errors_put_the_right_lesson_first() {
    let cases = std::fs::read_to_string("tests/page/lessons/search.txt").expect("a file");
    let mut errors = Vec::new();
    for lang in Lang::ALL {
        let mut search = search(lang);
        for paragraph in cases.split("\n\n") {
            let (lesson, queries) = paragraph.split_once('\n').expect("a lesson and queries");
            for query in queries.lines().filter(|it| it.is_ascii() || lang == Lang::Ko) {
                let found = search(query);
                if found.first().is_none_or(|first| first != lesson) {
                    errors.push(format!("{} {query}: {found:?}", lang.tag()));
                }
            }
        }
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}

#[test]
fn a_library_name_finds_all_three_client_lessons() {
    for lang in Lang::ALL {
        let mut search = search(lang);
        for name in
            ["Lettuce", "Spring Boot", "Jedis", "redis-py", "ioredis", "node-redis", "go-redis"]
        {
            let mut found = search(name);
            found.sort();
            assert_eq!(found, super::clients::LESSONS, "{name}");
        }
    }
}
