//! The Learn page: rules, wrong predictions, the search, practice and the course's end.

use super::{Tab, steps};
use crate::tab::assert_has;
use crate::view;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::view::learn::{LearnLink, LinkState};

fn step(tab: &Tab, chapter: usize, step: usize) -> LearnLink {
    Tab::open(tab.browser.window(), "course").learn().chapters[chapter].steps.remove(step)
}

fn predict(tab: &mut Tab, choice: usize) {
    for msg in [
        LessonsMessage::SelectPrediction(choice),
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
    ] {
        tab.class(msg);
    }
}

#[test]
fn a_step_shows_its_rule_only_once_it_is_solved_and_leads_back_to_it() {
    let mut tab = Tab::at("course=shop-servers.store-all");
    let before = step(&tab, 0, 0);
    assert_eq!(
        (&*before.label.to_text(), before.state),
        ("Store every customer", LinkState::Current)
    );
    tab.answer();
    let after = step(&tab, 0, 0);
    assert_eq!(
        (&*after.label.to_text(), after.state),
        ("More masters hold more keys.", LinkState::Done)
    );
    let mut tab = Tab::open(tab.browser.window(), "course");
    assert_has(&tab.learn().summary, "1 of 23 rules");
    assert_eq!(tab.learn().main.expect("a button").label, "Continue: An order for each master");
    tab.dispatch(after.open);
    assert_eq!(tab.address(), "?course=shop-servers.store-all");
}

#[test]
fn a_wrong_prediction_is_marked_until_it_is_made_correctly_but_a_wrong_try_is_not() {
    let mut tab = Tab::at("course=shop-hashing.tag");
    tab.run(&["submit write"]);
    assert!(tab.controls().mistake.is_some());
    tab.send(CourseMessage::Step(3, 2));
    predict(&mut tab, 1);
    assert_eq!(step(&tab, 1, 2).note, "");
    assert_has(&step(&tab, 3, 2).note, "you expected “MOVED");
    let mut korean = Tab::open(tab.browser.window(), "course");
    korean.send(PageMessage::Lang(Lang::Ko));
    assert_has(&korean.learn().chapters[3].steps[2].note, "다시 보세요");
    tab.class(LessonsMessage::GoToPart(3));
    predict(&mut tab, 2);
    assert_eq!(step(&tab, 3, 2).note, "");
}

#[test]
fn every_step_of_the_previous_edition_counts_for_its_copy_and_opens_it() {
    let editions = std::fs::read_to_string("src/formats/editions.txt").expect("the file");
    let replaced =
        editions.lines().filter_map(|it| it.strip_prefix("replaced: ")?.split_once(" by "));
    let mut count = 0;
    for (old, new) in replaced.filter(|it| steps().contains(&format!("course={}", it.1))) {
        let mut tab = Tab::at("");
        let done = format!(r#"{{"{old}":{{"done":true,"date":100}}}}"#);
        tab.import(&format!(
            r#"{{"slotlab":"progress","version":3,"lessons":{{}},"steps":{done}}}"#
        ));
        let learn = Tab::open(tab.browser.window(), "course").learn();
        let states = learn.chapters.iter().flat_map(|it| &it.steps).map(|it| it.state);
        let found = steps().into_iter().zip(states).filter(|it| it.1 == LinkState::Done);
        assert!(found.map(|it| it.0).eq([format!("course={new}")]), "{old}");
        count += 1;
    }
    assert_eq!(count, steps().len() - 3, "three steps are new");
    for (old, address) in [
        ("course-slots.grow", "?course=shop-slots.grow"),
        ("course-failover.rank", "?course=shop-failover.successor"),
        ("shop-redirects.key-by-key", "?lesson=shop-redirects&step=key-by-key"),
        ("course-slots.why-16384", "?lesson=why-16384&step=1"),
        ("course-replicas.pair", "?lesson=course-replicas&step=1"),
    ] {
        assert_eq!(Tab::at(&format!("course={old}")).address(), address);
    }
}

#[test]
fn every_lesson_that_the_search_finds_is_listed_unless_it_repeats_the_course() {
    let mut tab = Tab::at("course");
    let listed = format!("{:?}", tab.learn().chapters);
    let lessons = crate::browser::lessons("en");
    for (id, _) in slotlab_app::formats::bundle(&lessons).filter(|it| it.1.contains("\nsymptoms: "))
    {
        assert_ne!(
            listed.contains(&format!("\"{id}\"")),
            ["moved", "one-server"].contains(&id),
            "{id}"
        );
    }
    let mut found = |words: &str| {
        tab.class(LessonsMessage::Search(words.into()));
        let all = tab.learn().search_results.expect("a search");
        all.iter().map(|it| it.label.to_text()).collect::<Vec<_>>()
    };
    assert_has(
        &found("(error) CROSSSLOT Keys in request don't hash to the same slot")[0],
        "CROSSSLOT",
    );
    assert_eq!(found("hot key")[0], "The hat gets popular");
    assert_eq!(found("zzzz"), [""; 0]);
    assert!(view::of(&Tab::at("lesson=crossslot").session).lesson_part.is_some());
}

#[test]
fn practice_is_a_part_of_the_page() {
    let mut tab = Tab::at("course");
    let link = tab.learn().chapters[1].lessons.pop().expect("a topic");
    assert_eq!(link.label.to_text(), "Practice: Multiple keys");
    tab.dispatch(link.open);
    let page = slotlab_app::view::of(&tab.session);
    assert!(page.drill.is_some() && page.learn.is_some());
}

#[test]
fn the_end_keeps_the_design_after_the_tab_is_closed() {
    let ending = |tab: &Tab| tab.learn().ending.expect("the course's end");
    let mut tab = Tab::at("course=end");
    assert_eq!(ending(&tab).design, None);
    tab.dispatch(ending(&tab).main.message.expect("the way to the design"));
    tab.answer();
    (0..2).for_each(|_| tab.class(LessonsMessage::Next));
    let end = ending(&tab);
    assert_eq!(end.title, "You built this cluster");
    tab.send(Message::Storage(StorageMessage::Export));
    let mut elsewhere = Tab::at("");
    elsewhere.import(&tab.browser.files["slotlab-backup.json"]);
    elsewhere.send(CourseMessage::Ending);
    assert_eq!(ending(&elsewhere), end);
    let mut tab = Tab::open(tab.browser.window(), "course=end");
    tab.dispatch(end.main.message.expect("Play with my design"));
    assert!(tab.session.page.dialog.is_none() && tab.session.lessons.active.is_none());
    tab.browser.wait(&mut tab.session, 2);
    assert_eq!(slotlab_app::view::of(&tab.session).data.totals.served, 300);
    assert_eq!(tab.session.run.expect("the design runs").servers().len(), 6);
}
