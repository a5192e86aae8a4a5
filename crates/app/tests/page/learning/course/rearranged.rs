//! Inserting, reordering and removing steps moves nobody's progress, links or grades.

use super::stored::{first_edition, read, stored};
use super::{Tab, course, library, pairs};
use crate::browser::{Browser, lessons};
use crate::labs::stored::scores;
use crate::view;
use slotlab_app::formats::bundle;
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, HandOutMessage};
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{BrowserMessage, Message, Navigation, ShareMessage};
use slotlab_ui_protocol::page::NarrationPace;

const COURSE: &str = "# Later\n## One\nsteps: ask.new, ask.migrating, crossslot.hash-tag, hashing.braces\n\
    ## Two\nsteps: one-server.new, one-server.all-keys, moved.follow, crossslot.two-keys\n";

/// A later build with [`COURSE`], in which every lesson starts with its former last part and a new one.
fn later_build(mut browser: Browser, query: &str) -> Tab {
    let mut book = format!("=== course\n{COURSE}");
    for (id, file) in bundle(&lessons("en")) {
        let mut parts: Vec<&str> = file.split("\n## ").collect();
        parts[1..].rotate_right(1);
        parts.insert(
            2,
            "New {#new}\n```begin\nagain\n```\n```check\n- Set => value(\"a\") == \"1\"\n```\n",
        );
        book += &format!("\n=== {id}\n{}", parts.join("\n## "));
    }
    let mut tab = Tab { session: browser.load(), browser };
    tab.class(LessonsMessage::Fetched(Lang::En, Some(book)));
    tab.send(Message::Navigate(Navigation::Start(pairs(query), NarrationPace::stored(None))));
    tab
}

fn title(tab: &Tab) -> String {
    view::of(&tab.session).lesson_part.expect("a step is open").title
}

#[test]
fn every_part_has_a_name_and_the_current_editions_are_listed() {
    let file = std::fs::read_to_string("src/formats/editions.txt").expect("the file");
    let editions = |id: &str| -> Vec<&str> {
        file.lines().filter_map(|line| line.strip_prefix(&format!("{id}: "))).collect()
    };
    for lang in Lang::ALL {
        for lesson in library(lang) {
            let names =
                lesson.text.lines().filter_map(|it| it.split_once(" {#")?.1.strip_suffix('}'));
            let (id, names) = (&lesson.id, names.collect::<Vec<_>>());
            assert_eq!(names.len(), lesson.parts.len(), "{id} has a part without a name");
            assert_eq!(editions(id).pop(), Some(&*names.join(" ")), "append an edition of {id}");
            let mut published = editions(id).into_iter().flat_map(|it| it.split(' '));
            assert!(published.all(|it| names.contains(&it)), "{id} lacks a published part");
        }
    }
    let mut line = String::new();
    for excerpt in &course(Lang::En).excerpts {
        let starts_chapter = excerpt.title.split(['.', ' ']).nth(1) == Some("1");
        let (id, parts) = excerpt.id.split_once("--").expect("an excerpt");
        let edition = Some(editions(id).len()).filter(|it| 1 < *it).map(|it| format!("-v{it}"));
        line += if starts_chapter { " | " } else { " " };
        line += &format!("{id}{}--{parts}", edition.unwrap_or_default());
    }
    assert_eq!(
        editions("course").pop(),
        line.strip_prefix(" | "),
        "append an edition of the course"
    );
}

#[test]
fn a_repeated_name_stays_in_the_title() {
    let lesson =
        slotlab_app::formats::Lesson::parse("x", "---\ntitle: T\n---\n## A {#a}\n## B {#a}\n")
            .expect("a lesson");
    assert!(lesson.parts.iter().map(|it| &it.title).eq(["A", "B {#a}"]));
}

#[test]
fn progress_in_the_course_stays_with_its_steps() {
    let mut migrated = Tab::at("");
    migrated.import(&read("progress.json"));
    for browser in [stored(), migrated.browser.window()] {
        let mut tab = later_build(browser, "");
        let open = |key| Vec::from_iter(tab.session.lessons.progress.0[key].unsolved.clone());
        assert_eq!(["course/1", "course/2"].map(open), [vec![0, 1, 2], vec![0, 2]]);
        tab.send(CourseMessage::Continue);
        assert_eq!(title(&tab), "Keep three keys together");
        assert_eq!(first_edition(&tab.browser), [(4, 4), (3, 4)], "steps that left stay done");
    }
}

#[test]
fn progress_in_a_lesson_stays_with_its_parts() {
    for file in ["../../tests/stored/741d0831/progress.json", "../../tests/samples/progress-2.json"]
    {
        let mut tab = Tab::at("");
        tab.import(&std::fs::read_to_string(file).expect(file));
        let tab = later_build(tab.browser.window(), "lesson=moved");
        assert_eq!(title(&tab), "One connection, three masters");
        assert_eq!(tab.session.lessons.progress.0["moved"].unsolved, [0, 1].into());
        let tab = later_build(tab.browser.window(), "lesson=moved&step=1");
        assert_eq!(
            (&*title(&tab), &*tab.address()),
            ("Ask the wrong node", "?lesson=moved&step=wrong-node")
        );
    }
}

#[test]
fn an_address_opens_the_same_step() {
    for (query, address) in [
        ("course=1", "?course=one-server.all-keys"),
        ("course=hashing.braces", "?course=hashing.braces"),
        ("course=4.1", "?lesson=moved&step=wrong-node"),
    ] {
        let later = later_build(Browser::new(), query);
        assert_eq!((title(&later), &*later.address()), (title(&Tab::at(query)), address));
    }
    // This build has an edited copy of that step, which the later course does not use.
    assert_eq!(later_build(Browser::new(), "course=4.2").address(), "?course=ask.migrating");
}

#[test]
fn hand_ins_and_saved_gradebooks_keep_their_grades() {
    for (browser, files, expected) in [
        (Browser::new(), &["course-assignment.txt", "course-handin.txt"][..], "course-handin.csv"),
        (Browser::new(), &["assignment.txt", "handins.txt"], "handins.csv"),
        (stored(), &[], "gradebook.csv"),
    ] {
        let texts: Vec<String> = files.iter().copied().map(read).collect();
        assert_eq!(scores(&later_build(browser, "").gradebook(&texts)), scores(&read(expected)));
    }
}

#[test]
fn an_assignment_keeps_its_steps_and_its_open_work() {
    let begin = |tab: &mut Tab, link, nth| {
        tab.send(ShareMessage::Open(link));
        tab.class(LessonsMessage::Accept("Ada".into()));
        tab.class(LessonsMessage::Assignment(AssignmentMessage::Begin(nth)));
    };
    for (link, nth, second) in [
        (read("course-assignment.txt"), 6, "Finish the migration"),
        ("#exercise=crossslot".into(), 0, "Keep three keys together"),
    ] {
        let mut tab = Tab::at("");
        begin(&mut tab, link.clone(), nth);
        tab.answer();
        tab.class(LessonsMessage::Next);
        tab.answer();
        tab.send(BrowserMessage::Leave);
        let mut reopened = later_build(tab.browser.window(), "");
        begin(&mut reopened, link, nth);
        for tab in [reopened, later_build(tab.browser, "")] {
            assert_eq!((&*title(&tab), tab.phase()), (second, PartPhase::Solved));
        }
    }
    let mut tab = later_build(Browser::new(), "");
    tab.gradebook(&[]);
    tab.send(Message::Classroom(ClassroomMessage::HandOut(HandOutMessage::Course)));
    let link = view::of(&tab.session).classroom.expect("it is open").handout;
    begin(&mut tab, link, 0);
    assert_eq!(title(&tab), "New", "a new assignment has the new steps");
}
