//! The design editor in challenges and in the builder, and "Test my design".

use crate::tab::{Tab, assert_has};
use slotlab_app::lessons::PartPhase;
use slotlab_ui_protocol::messages::builder::BuildMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, UndoMessage};
use slotlab_ui_protocol::view::builder::BuildView;
use slotlab_ui_protocol::view::design::{Board, DesignMessage, DesignView, Item, Target, TestView};

/// The hosts of three masters and of their replicas.
const AT_PAR: [usize; 7] = [0, 1, 2, 1, 2, 0, 2];

fn view(tab: &Tab) -> DesignView {
    tab.view().design.expect("an editor")
}

fn board(tab: &Tab) -> Board {
    view(tab).board.expect("a board")
}

fn send(tab: &mut Tab, message: DesignMessage) {
    tab.send(Message::Design(message));
}

fn wait(tab: &mut Tab, seconds: u64) {
    tab.browser.wait(&mut tab.session, seconds);
}

fn place(tab: &mut Tab, hosts: &[usize]) {
    for (index, host) in hosts.iter().enumerate() {
        let item = if index < 3 { Item::NewMaster } else { Item::NewReplica };
        send(tab, DesignMessage::Drop(item, Target::Host(*host)));
    }
}

fn drag(tab: &mut Tab, port: u16, target: Target) {
    send(tab, DesignMessage::Drop(Item::Node(port), target));
}

/// Runs the frames that a test or a played result needs.
fn finish(tab: &mut Tab, message: DesignMessage) -> TestView {
    send(tab, message);
    loop {
        let DesignView { test: Some(test), playback, .. } = view(tab) else { panic!("no test") };
        if !test.is_running && playback.is_some() == test.rows.iter().any(|it| it.is_selected) {
            return test;
        }
        (0..10).for_each(|_| tab.send(Message::Frame { elapsed: 0 }));
    }
}

fn is_solved(tab: &Tab) -> bool {
    tab.session.lessons.active.as_ref().is_some_and(|at| at.phase == PartPhase::Solved)
}

#[test]
fn the_first_cross_is_played_with_its_cause_and_leaves_the_run_alone() {
    let mut tab = Tab::at("lesson=challenge-bad-neighbours");
    let before = tab.world().now();
    assert_eq!(finish(&mut tab, DesignMessage::Test).title, "2 of 3 survived");
    let steps = view(&tab).playback.expect("it plays").steps;
    assert_eq!(steps, ["host-3 loses power", "Masters agree: 7003 failed", "No replica"]);
    send(&mut tab, DesignMessage::TogglePlay);
    wait(&mut tab, 4);
    assert_eq!(view(&tab).title, "host-3 loses power.");
    send(&mut tab, DesignMessage::TogglePlay);
    wait(&mut tab, 4);
    assert_has(&view(&tab).caption, "7006 is unavailable too");
    assert_eq!(board(&tab).nodes[0].note, "95 keys, not served");
    assert!(board(&tab).hosts[2].is_down);
    finish(&mut tab, DesignMessage::Play(0));
    send(&mut tab, DesignMessage::Step(2));
    assert_eq!(view(&tab).title, "7004 takes over.");
    assert_eq!((tab.world().now(), tab.world().nodes().count()), (before, 6));
}

#[test]
fn a_failed_design_does_not_give_par_away() {
    let mut tab = Tab::at("lesson=challenge-bad-day");
    place(&mut tab, &[0; 8]);
    assert_eq!(view(&tab).test.expect("rows").note, None);
    let note = finish(&mut tab, DesignMessage::Test).note.expect("it has failed");
    assert_eq!(note, "Survive every failure to score.");
}

#[test]
fn a_repair_changes_only_pairs_and_an_edit_discards_the_results() {
    let mut tab = Tab::at("lesson=challenge-bad-neighbours");
    let start = board(&tab);
    drag(&mut tab, 7006, Target::Host(0));
    drag(&mut tab, 7006, Target::Tray);
    drag(&mut tab, 7001, Target::Master(7002));
    send(&mut tab, DesignMessage::Drop(Item::NewReplica, Target::Master(7001)));
    assert_eq!(board(&tab), start);
    drag(&mut tab, 7006, Target::Master(7001));
    drag(&mut tab, 7004, Target::Master(7003));
    assert_eq!(finish(&mut tab, DesignMessage::Test).title, "3 of 3 survived");
    assert!(is_solved(&tab));
    tab.send(UndoMessage::Undo);
    assert_eq!(board(&tab).nodes[3].master, Some(7001));
    assert!(!is_solved(&tab));
    assert!(view(&tab).test.expect("rows").rows.iter().all(|it| it.verdict == "not tested"));
    tab.send(Message::Lessons(LessonsMessage::GoToPart(0)));
    assert_eq!(board(&tab), start);
}

#[test]
fn an_incomplete_design_is_refused_with_a_reason_and_survives_a_closed_tab() {
    let mut tab = Tab::at("lesson=challenge-bad-day");
    send(&mut tab, DesignMessage::Drop(Item::NewReplica, Target::Host(1)));
    assert!(finish(&mut tab, DesignMessage::Test).rows.iter().all(|it| it.passed.is_none()));
    assert_has(&view(&tab).title, "Add a master");
    let before = board(&tab);
    let mut tab = tab.reopened();
    tab.send(PageMessage::Dialog(Some(slotlab_ui_protocol::page::Dialog::Lessons)));
    tab.send(Message::Lessons(LessonsMessage::Enter("challenge-bad-day".into())));
    wait(&mut tab, 1);
    assert_eq!(board(&tab), before);
}

#[test]
fn edits_keep_to_the_limit_and_leave_no_branches_behind() {
    let mut tab = Tab::at("lesson=challenge-bad-day");
    place(&mut tab, &[0, 1, 2, 0, 1, 2, 0, 1, 2, 0]);
    assert_eq!(board(&tab).nodes.len(), 9);
    assert_has(&view(&tab).title, "the limit is 9");
    for (port, left) in [(7009, 8), (7008, 7), (7001, 6)] {
        drag(&mut tab, port, Target::Tray);
        wait(&mut tab, 1);
        assert_eq!(tab.world().nodes().count(), left);
    }
    assert_eq!(tab.session.run.as_ref().expect("a run").timeline().branch_views().count(), 2);
}

#[test]
fn a_design_shows_its_spare_migrating() {
    let mut tab = Tab::at("lesson=challenge-bad-day");
    place(&mut tab, &AT_PAR);
    assert_eq!(finish(&mut tab, DesignMessage::Test).title, "6 of 6 survived");
    finish(&mut tab, DesignMessage::Play(4));
    let steps = view(&tab).playback.expect("it plays").steps.join(", ");
    assert_has(&steps, "migrates, 7005 dies, Masters agree: 7005 failed");
}

#[test]
fn the_courses_design_is_saved_as_a_lab() {
    let mut tab = Tab::at("course=shop-design.bad-day");
    place(&mut tab, &AT_PAR);
    assert_eq!(finish(&mut tab, DesignMessage::Test).title, "3 of 3 survived");
    tab.send(Message::Lessons(LessonsMessage::Next));
    let mut tab = tab.reopened();
    send(&mut tab, DesignMessage::OpenSaved);
    let labs = &tab.session.labs;
    assert_eq!(labs.get(labs.open().lab).expect("a lab").name, "My design");
    assert_has(&tab.rows()[6], "7007 | host-3");
    tab.skip(2_000);
    assert_eq!(tab.view().data.totals.served, 300);
    assert!(
        !crate::session::card::card(&tab).is_tour
            && !crate::session::card::card(&tab.reopened()).is_tour
    );
}

#[test]
fn the_builder_adds_removes_and_pairs_nodes_and_its_address_creates_them() {
    let mut tab = Tab::at("topic=build&masters=3&replicas=1&hosts=3");
    drag(&mut tab, 7002, Target::Tray);
    assert_has(&view(&tab).caption, "at least 3 master");
    send(&mut tab, DesignMessage::Drop(Item::NewMaster, Target::Host(2)));
    drag(&mut tab, 7002, Target::Tray);
    drag(&mut tab, 7005, Target::Master(7003));
    let (edited, query) = (board(&tab), tab.view().navigation.query);
    assert_has(&query, "moved=7007:3&roles=7002:none");
    tab.send(UndoMessage::Undo);
    assert_eq!(board(&tab).node(Item::Node(7005)).and_then(|it| it.master), Some(7001));
    let mut tab = Tab::at(&query[1..]);
    assert_eq!(board(&tab), edited);
    tab.send(Message::Build(BuildMessage::Create));
    tab.skip(10_000);
    let created = slotlab_what_if::design::Design::of(tab.world()).expect("a cluster");
    assert_eq!(created.to_string(), "7001 7004>7003 | 7005>7003 | 7003 7006>7007 7007");
}

#[test]
fn a_bad_role_in_the_address_is_named() {
    for entry in ["7004:7005", "7004:boss", "9000:master"] {
        let tab = Tab::at(&format!("topic=build&masters=3&roles={entry}"));
        let Some(BuildView::Form(form)) = tab.view().builder else { panic!("no form") };
        assert_has(&form.error, entry);
        assert_eq!(board(&tab).nodes.len(), 6);
    }
}

fn file(lab: &str, task: &str) -> String {
    format!("---\ntitle: Own\n{lab}---\n## Own\n{task}")
}

fn assigned(lab: &str, task: &str) -> Tab {
    let (browser, session) = crate::classroom::hand_ins::student(
        &file(lab, task),
        "Ada",
        slotlab_common::i18n::Lang::En,
    );
    Tab { browser, session }
}

#[test]
fn a_task_without_an_editor_shows_the_board_only_while_a_result_plays() {
    let mut tab =
        assigned("", "```failures\n- each master is killed\n```\n```solution\ntest\n```\n");
    assert_eq!(view(&tab).board, None);
    tab.kill("7004");
    assert_eq!(finish(&mut tab, DesignMessage::Test).title, "2 of 3 survived");
    assert_eq!((view(&tab).title.as_str(), board(&tab).nodes.len()), ("7001 dies.", 6));
    tab.send(UndoMessage::Undo);
    assert_eq!(view(&tab).board, None);
}

#[test]
fn an_assigned_design_without_failures_is_solved_by_its_checks_and_replays() {
    let task = "```design\nwait: 0 1\n```\n```check\n- Three => masters == 3\n```\n\
        ```solution\ndesign 7001 | 7002 | 7003\n```\n";
    let mut tab = assigned("lab: empty\n", task);
    send(&mut tab, DesignMessage::Set(0, 1));
    send(&mut tab, DesignMessage::Set(0, 2));
    assert_eq!(view(&tab).settings[0].value, 1);
    for host in 0..3 {
        assert!(!is_solved(&tab));
        place(&mut tab, &[host]);
        wait(&mut tab, 1);
    }
    let given = tab.session.open_attempt().expect("an attempt");
    let lesson =
        slotlab_app::formats::parse_exercise(&file("lab: empty\n", task)).expect("an exercise");
    let grading = slotlab_app::classroom::grading::Grading::of(&lesson, given.hand_in.clone());
    let (grade, _) = grading.finish(1_500).expect("it replays");
    assert!(grade.is_solved());
}
