//! Tests the released view, which the page no longer draws, against the page's own.

use crate::browser::Browser;
use crate::controls::failures_panel::buttons;
use crate::lessons::controls::{UNSOLVED, enter};
use crate::simulation::timeline::{failure, play_to};
use crate::tab::{Tab, assert_has};
use slotlab::protocol::internal::Message;
use slotlab::session::Msg;
use slotlab::session::class::ClassMsg;
use slotlab::session::page::{Dialog, InspectorTab, Panel};
use slotlab::session::partition::PartitionMsg;
use slotlab::story::ChapterKind;
use slotlab::view;

#[test]
fn a_failover_has_its_tour_chapters_and_summary() {
    let mut tab = Tab::new();
    let tour = view::of(&tab.session);
    assert!(tour.steps.is_some());
    assert!(view::extra(&tab.session, &tour).playground.is_some_and(|it| it.main.is_some()));
    tab.session = failure();
    play_to(&mut tab.session, ChapterKind::Asks);
    tab.session.update(Msg::Frame { elapsed: 100_000 });
    let shown = view::of(&tab.session);
    assert!(0.0 < view::moment::draw(&tab.session, &shown).bar);
    let narration = shown.telling.expect("a chapter");
    assert_eq!([narration.place, narration.title], ["Chapter 4 of 6", "7004 asks for votes"]);
    let boxes = shown.chapters.boxes.iter().map(|it| (it.name.as_str(), it.of.is_some()));
    let past = ["No reply", "Suspected", "Agreed", "Votes"].map(|it| (it, true));
    assert!(boxes.eq(past.into_iter().chain([("Promoted", false), ("Restored", false)])));
    tab.play(40);
    assert_eq!(view::of(&tab.session).card, Some(crate::view::figures(&tab.session)));
}

#[test]
fn an_outage_and_a_new_server_have_advice() {
    let mut tab = Tab::new();
    tab.send(Msg::AddServer);
    tab.play(2);
    let advice = view::of(&tab.session).advice.expect("it is alone");
    assert_eq!(
        advice.deeds[0].command,
        "redis-cli --cluster add-node 127.0.0.1:7007 127.0.0.1:7001"
    );
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.kill("7002");
    tab.skip(15_000);
    assert_has(&view::of(&tab.session).advice.expect("it is down").says, "majority");
    tab.send(Msg::Pick(tab.node("7004")));
    let actions = view::of(&tab.session).inspector.expect("it is selected").deeds;
    assert!(actions.first.iter().map(|it| it.key).eq(["K", "P", "R", "I"]));
    tab.send(Msg::Show(Panel::Node));
    tab.send(Msg::Inspector(InspectorTab::Keys));
    assert_has(&format!("{:?}", view::of(&tab.session).inspector), "Run set score 42");
    assert_eq!(actions.more[1].label, "CLUSTER FAILOVER TAKEOVER");
}

#[test]
fn the_stage_offers_a_partition_and_then_to_heal_it() {
    let mut tab = Tab::new();
    let last = |tab: &Tab| view::of(&tab.session).stage.tools.pop().expect("a button");
    assert_eq!(last(&tab).text, "Partition");
    tab.mark(&["7001"]);
    tab.send(Msg::Partition(PartitionMsg::Cut));
    assert_eq!(last(&tab).msg, Msg::Partition(PartitionMsg::Heal));
}

#[test]
fn the_course_has_its_outline() {
    let session = crate::learning::course::Tab::at("course").session;
    let outline = view::extra(&session, &view::of(&session)).course.outline.expect("it is open");
    assert_eq!(outline.done, "0 of 8 chapters done");
}

#[test]
fn help_opens_the_form_for_many_keys_without_a_selected_node() {
    let mut tab = Tab::new();
    tab.send(Msg::Dialog(Some(Dialog::Help)));
    let help =
        view::of(&tab.session).deeds.into_iter().find(|it| it.title.contains("hundred keys"));
    help.expect("it is offered").does.into_iter().for_each(|msg| tab.send(msg));
    assert!(view::of(&tab.session).inspector.is_some());
}

#[test]
fn the_lesson_list_offers_the_lesson_after_a_finished_one() {
    let mut browser = Browser::new();
    let done = r#"{"moved":{"done":true,"date":1}}"#;
    browser.always.insert("lessons".into(), done.into());
    let mut session = browser.load();
    browser.send(&mut session, Msg::Dialog(Some(Dialog::Lessons)));
    let lessons = session.class.lessons();
    let library = lessons.iter().filter(|lesson| !crate::lessons::is_challenge(lesson));
    let behind = library.skip_while(|lesson| lesson.id != "moved").nth(1);
    let offered = view::of(&session).map.and_then(|map| map.resume).map(|card| card.id);
    assert_eq!(offered.as_ref(), behind.map(|lesson| &lesson.id));

    let value = Some(r#"{"moved":{"done":true,"unsolved":[1],"date":2}}"#.into());
    browser.send(&mut session, Msg::Elsewhere { key: "lessons".into(), value });
    let offered = view::of(&session).map.and_then(|map| map.resume).map(|card| card.id);
    assert_eq!(offered.as_deref(), Some("moved"), "unless an exercise of it was passed over");
    browser.send(&mut session, Msg::Class(ClassMsg::Enter("moved".into())));
    assert_eq!(session.class.at.as_ref().map(|at| at.part), Some(1), "and there one goes on");
}

#[test]
fn a_part_that_names_no_section_allows_the_released_actions_and_no_more() {
    for controls in ["nodes", "nodes roles", "nodes replicate"] {
        let mut tab = enter(Tab::new(), &format!("controls: {controls}"), UNSOLVED);
        tab.kill("7003");
        for node in ["7001", "7003", "7004", "7006"] {
            tab.send(Msg::Menu(tab.node(node)));
            let released = view::of(&tab.session).menu.expect("it is open").deeds;
            let released = [released.first, released.more].concat();
            let released: Vec<Message> =
                released.into_iter().filter_map(|it| Some(it.msg?.into())).collect();
            let mut offered = buttons(&mut tab, node);
            for message in &released {
                assert!(
                    offered.iter().any(|it| it.message.as_ref() == Some(message)),
                    "{message:?}"
                );
            }
            // The released menu added these to its list of actions.
            offered.retain(|it| {
                !["Forced", "Without a vote", "Open a terminal", "Details"].contains(&&*it.label)
            });
            offered.retain(|it| it.message.as_ref().is_some_and(|it| !released.contains(it)));
            assert_eq!(offered, [], "{controls}: {node}");
        }
    }
}
