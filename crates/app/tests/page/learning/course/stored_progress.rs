//! Tests how the course progress saved by each earlier release is shown. `c3ae1202` is the first release with a course.

use super::Tab;
use crate::browser::Browser;
use crate::labs::stored::with_storage;
use crate::view;
use slotlab_ui_protocol::messages::ShareMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::learn::{LearnChapter, LinkState};

/// The outline in a new tab.
fn outline_of(browser: &Browser) -> Tab {
    Tab::open(browser.window(), "course")
}

fn opened(file: &str) -> Tab {
    let text = std::fs::read_to_string(format!("../../tests/stored/{file}")).expect(file);
    let mut tab = Tab::at("");
    match file.split_once('/').expect("a folder").1 {
        "local-storage.json" => return outline_of(&with_storage(&text)),
        "storage.json" => {
            let both: serde_json::Value = serde_json::from_str(&text).expect("JSON");
            return outline_of(&with_storage(&both["localStorage"].to_string()));
        }
        "run-1.link" => tab.send(ShareMessage::Open(text)),
        _ => tab.import(&text),
    }
    outline_of(&tab.browser)
}

#[test]
fn every_release_shows_the_chapters_and_lessons_that_were_finished() {
    let all = ["local-storage.json", "backup.json", "progress.json"];
    for (release, files, chapters, lessons) in [
        ("1f724b2", &["run-1.link"][..], 0, [LinkState::New; 2]),
        ("741d0831", &["storage.json", "progress.json"], 0, [LinkState::Current, LinkState::Done]),
        ("b53bc98d", &all[..2], 0, [LinkState::New; 2]),
        ("c3ae1202", &all, 1, [LinkState::New; 2]),
        ("3257ff94", &all, 1, [LinkState::New; 2]),
        ("d2e998d6", &all, 1, [LinkState::New; 2]),
    ] {
        for file in files.iter().map(|it| format!("{release}/{it}")) {
            let mut tab = opened(&file);
            assert!(tab.learn().chapters[chapters].is_current, "{file}");
            let states = ["moved", "crossslot"].map(|id| view::lesson_state(&mut tab.session, id));
            assert_eq!(states, lessons.map(Some), "{file}");
            let is_done = tab.session.lessons.progress.of("one-server").is_some_and(|it| it.done);
            assert_eq!(is_done, release == "c3ae1202", "{file}");
        }
    }
}

#[test]
fn each_chapter_of_the_first_edition_stays_finished() {
    let mut tab = Tab::at("");
    for (chapter, of) in (1..).zip([4, 4, 4, 3, 3, 3, 5, 3]) {
        let entry = format!(r#"{{"part":{},"of":{of},"done":true,"date":{chapter}00}}"#, of - 1);
        tab.import(&format!(
            r#"{{"slotlab":"progress","lessons":{{"course/{chapter}":{entry}}}}}"#
        ));
        let outline = outline_of(&tab.browser).learn();
        let is_done =
            |it: &&LearnChapter| it.steps.iter().all(|step| step.state == LinkState::Done);
        assert_eq!(outline.chapters.iter().filter(is_done).count(), chapter);
        assert!(outline.chapters.get(chapter).is_none_or(|it| it.is_current), "{chapter}");
    }
}

#[test]
fn a_learner_who_was_sent_back_to_the_start_continues_after_the_finished_chapter() {
    let mut tab = opened("c3ae1202/progress.json");
    tab.import(r#"{"slotlab":"progress","version":3,"lessons":{},"steps":{"course-servers.fill":{"done":false,"date":1798863459383}}}"#);
    let mut tab = Tab::open(tab.browser.window(), "");
    tab.class(LessonsMessage::Leave);
    tab.press_offer("Continue chapter 2");
}
