//! Tests the interactive controls within a lesson's step: panels, score, mistakes, real commands and time.

use crate::controls::pins;
use crate::session::card::{card, press};
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, SelectionMessage, UndoMessage};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab, Section};
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use slotlab_ui_protocol::view::lesson_controls::{LessonControlsMessage, LessonControlsView};
use slotlab_ui_protocol::view::node_menu::MenuItem;
use slotlab_ui_protocol::view::nodes_panel::{NodesMessage, Role};

pub(crate) const UNSOLVED: &str = "```check\n- Done => value(\"done\") == \"1\"\n```";

pub(crate) fn enter(mut tab: Tab, view: &str, task: &str) -> Tab {
    let file = format!("=== t\n---\ntitle: T\n---\n## T\n\n```view\n{view}\n```\n\n{task}\n");
    tab.send(Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(file))));
    tab.send(Message::Lessons(LessonsMessage::Enter("t".into())));
    tab
}

fn controls(tab: &Tab) -> LessonControlsView {
    tab.view().lesson_controls.expect("a lesson is open")
}

#[test]
fn a_part_has_only_the_panels_and_verbs_that_it_names() {
    let mut tab = enter(Tab::new(), "view: data\ncontrols: move-slots find-key", UNSOLVED);
    let (view, page) = (tab.view().screen, tab.view());
    assert_eq!(view.tabs.iter().collect::<Vec<_>>(), [ControlTab::Nodes, ControlTab::Keys]);
    assert!(view.sections.has(Section::FindKey) && !view.sections.has(Section::Links));
    assert!(page.nodes_panel.is_some() && page.node_drag.replicas.is_empty());
    assert!(page.data.ring.expect("it has key dots").add_button.is_none());
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Keys)));
    assert!(tab.view().keys_panel.is_some());
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Failures)));
    assert!(tab.view().failures_panel.is_none());
    tab.send(SelectionMessage::OpenMenu(tab.node("7001")));
    let items = tab.view().node_menu.expect("it is open").items;
    assert!(matches!(&items[..], [MenuItem::Action(it)] if it.label == "Move slots…"), "{items:?}");
}

#[test]
fn the_playground_gets_its_tab_and_fields_back() {
    let mut tab = Tab::new();
    tab.send(Message::Keys(KeysMessage::Type("mine:1..5".into())));
    tab = enter(tab, "controls: failures-panel keys-panel", UNSOLVED);
    tab.send(Message::Keys(KeysMessage::Type("other".into())));
    tab.send(Message::Lessons(LessonsMessage::Leave));
    assert_eq!(tab.view().keys_panel.expect("it is open again").add.text, "mine:1..5");
}

#[test]
fn a_dragged_replica_shows_its_real_command_until_it_is_undone() {
    let mut tab = enter(Tab::new(), "view: data\ncontrols: move-replica", UNSOLVED);
    let replica = tab.node("7004");
    tab.send(Message::Nodes(NodesMessage::HoldReplica { replica, is_dragged: true }));
    let master = tab.view().node_drag.held.expect("it is held").targets[0].0;
    tab.send(Message::Nodes(NodesMessage::DropReplica(Some(master))));
    assert_has(&controls(&tab).commands[0], "7004 cluster replicate <id of 700");
    tab.send(UndoMessage::Undo);
    assert!(controls(&tab).commands.is_empty());
}

#[test]
fn a_kill_while_the_spare_joins_is_explained_and_can_be_undone() {
    let mut tab = Tab::new();
    let file = concat!("=== t\n", include_str!("../../../../../www/lessons/en/course-spare.md"));
    tab.send(Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(file.into()))));
    tab.send(Message::Lessons(LessonsMessage::Enter("t".into())));
    tab.send(Message::Nodes(NodesMessage::Add(Role::Replica(Some(tab.node("7001"))))));
    tab.skip(600);
    tab.kill("7005");
    tab.play(10);
    assert_has(&controls(&tab).mistake.expect("a mistake").to_text(), "still joining");
    tab.send(Message::LessonControls(LessonControlsMessage::UndoMistake));
    tab.play(10);
    tab.kill("7005");
    tab.play(30);
    assert_has(&format!("{:?}", tab.view().lesson_part), "solved: true");
}

#[test]
fn a_result_over_par_offers_another_try_and_a_mistake_is_undone_alone() {
    let task = "```check\n- Done => value(\"done\") == \"1\"\n! No bad key => value(\"bad\") != \"1\"\n```\n\n\
        ```score\n- Keys => keys_served\nunit: {n} key | {n} keys\npar: 1\nbudget: 5\n```";
    let mut tab = enter(Tab::new(), "controls: prompt", task);
    ["set extra 1", "set bad 1"].into_iter().for_each(|line| tab.say(line));
    assert_eq!(
        controls(&tab).mistake.unwrap().to_text(),
        "That broke a condition that must stay true: No bad key"
    );
    tab.send(Message::LessonControls(LessonControlsMessage::UndoMistake));
    assert_eq!(controls(&tab).mistake, None);
    tab.say("set done 1");
    let score = controls(&tab).score.unwrap();
    assert_eq!(
        [score.amount, score.limits, score.result],
        ["2 keys", "par 1 · budget 5", "1 over par"]
    );
    tab.send(score.retry.unwrap());
    tab.say("set done 1");
    let score = controls(&tab).score.unwrap();
    assert_eq!((&score.result[..], score.retry), ("You matched par", None));
}

#[test]
fn a_failover_in_a_task_is_over_in_seconds_unless_the_part_asks_for_slow_motion() {
    for (pace, is_fast) in [("", true), ("\npace: slow", false)] {
        let mut tab = enter(Tab::new(), &format!("controls: fail-node{pace}"), UNSOLVED);
        tab.kill("7001");
        tab.play(10);
        assert_eq!(tab.world().availability().served() == 16_384, is_fast);
        assert_eq!(card(&tab).text.0.is_empty(), is_fast);
    }
}

#[test]
fn with_the_pace_step_each_chapter_waits_for_next() {
    let mut tab = enter(Tab::new(), "controls: fail-node\npace: step", UNSOLVED);
    tab.kill("7001");
    let mut titles = Vec::new();
    while tab.world().availability().served() < 16_384 {
        tab.browser.wait(&mut tab.session, 6);
        assert!(!tab.view().transport.playing && titles.len() < 20, "{titles:?}");
        titles.push(card(&tab).title);
        press(&mut tab, "Next event");
    }
    assert!(5 <= titles.len(), "{titles:?}");
}

#[test]
fn a_step_without_a_chapter_ahead_passes_one_second() {
    let mut tab = enter(Tab::new(), "controls: fail-node", UNSOLVED);
    let before = tab.world().now();
    tab.send(Message::LessonControls(LessonControlsMessage::Step));
    assert_eq!(tab.world().now().micros_since(before), 1_000_000);
    assert!(controls(&tab).has_clock && tab.session.is_paused() && tab.view().notice.is_none());
}

#[test]
fn a_write_on_a_cut_off_master_shows_its_reply_until_it_is_undone() {
    let mut tab = enter(Tab::new(), "controls: failures-panel", UNSOLVED);
    tab.send(Message::Failures(FailuresMessage::CutOff(tab.node("7001"))));
    assert_has(&pins::write(&mut tab, "paid"), "7001 OK");
    tab.skip(10_000);
    let strip = pins::strip(&tab);
    assert_eq!((strip.write, strip.read), (None, None));
    assert_has(&view::hops(&tab.session), "7001 OK");
    tab.send(UndoMessage::Undo);
    assert_eq!(view::hops(&tab.session), "");
}

#[test]
fn a_part_sets_pins_and_its_controls_decide_what_they_allow() {
    for (controls, can_pin, can_write) in
        [("add-keys", false, false), ("prompt", false, true), ("find-key", true, true)]
    {
        let view = format!("pin: a b\ncontrols: {controls}");
        let mut tab = enter(Tab::at("pin=mine"), &view, UNSOLVED);
        assert_eq!(pins::names(&tab), ["a", "b"]);
        pins::pin(&mut tab, "c");
        assert_eq!(pins::names(&tab).len() == 3, can_pin, "{controls}");
        assert_eq!(pins::strip(&tab).write.is_some(), can_write, "{controls}");
        assert_eq!(pins::write(&mut tab, "paid").contains("OK"), can_write, "{controls}");
    }
}
