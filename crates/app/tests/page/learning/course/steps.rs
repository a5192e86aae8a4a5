//! Tests the course's steps with the playground's controls: a solved step keeps its result, and the learner's pace does
//! not affect it.

use super::{Tab, steps};
use crate::tab::assert_has;
use crate::view;
use slotlab_app::formats::parse_article_line;
use slotlab_app::inspect;
use slotlab_app::lessons::PartPhase;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, Navigation, OperationMessage, PlaybackMessage, UndoMessage,
};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use slotlab_ui_protocol::view::lesson_controls::{LessonControlsMessage, LessonControlsView};
use slotlab_ui_protocol::view::lesson_input::LessonInputMessage;
use slotlab_ui_protocol::view::lesson_part::TaskView;
use slotlab_ui_protocol::view::nodes_panel::{NodesMessage, Role};
use slotlab_ui_protocol::view::pins::PinsMessage;

impl Tab {
    /// Opens a part in its whole lesson. The course's address of a replaced step leads to its replacement.
    fn at_part(step: &str) -> Tab {
        let (id, name) = step.split_once('.').expect("a lesson and a part");
        let mut tab = Tab::at(&format!("lesson={id}"));
        let text = tab.session.lessons.named(id).expect("the lesson").text.clone();
        let earlier =
            text.split("\n## ").skip(1).take_while(|it| !it.contains(&format!("{{#{name}}}")));
        earlier.for_each(|_| tab.class(LessonsMessage::Next));
        tab
    }
    pub(super) fn controls(&self) -> LessonControlsView {
        slotlab_app::view::of(&self.session).lesson_controls.expect("a step is open")
    }
    pub(super) fn run(&mut self, lines: &[&str]) {
        lines.iter().for_each(|line| self.class(LessonsMessage::RunLine(parse_article_line(line))));
    }
    fn server(&self, name: &str) -> ContainerIx {
        let run = self.session.run.as_ref().expect("it runs");
        *run.servers().iter().find(|ix| run.name_of(**ix) == name).expect(name)
    }
    fn kill(&mut self, name: &str) {
        self.send(Message::Act(Action::KillProcess(self.server(name))));
    }
    /// Lets seconds of wall time pass.
    fn idle(&mut self, seconds: u64) {
        self.browser.wait(&mut self.session, seconds);
    }
    /// Presses Write or Read, and returns the hops.
    fn pin(&mut self, message: PinsMessage) -> String {
        self.send(Message::Navigate(Navigation::View(StageKind::Ring)));
        self.dispatch(Message::Pins(message));
        self.dispatch(view::finish_hops());
        view::hops(&self.session)
    }
    /// Whether the step is solved, with its result and its rule.
    fn result(&self) -> String {
        let after = view::of(&self.session).lesson_part.expect("a step is open").after;
        format!("{:?} {after:?} {:?}", self.phase().eq(&PartPhase::Solved), self.controls().summary)
    }
}

#[test]
fn every_step_has_a_rule_and_keeps_its_result() {
    let mut forms = 0;
    for step in steps() {
        let mut tab = Tab::at(&step);
        forms += usize::from(slotlab_app::view::of(&tab.session).lesson_input.is_some());
        assert!(tab.controls().summary.is_none() && tab.controls().score.is_none(), "{step}");
        if let Some(TaskView::Exercise { goals, .. }) =
            view::of(&tab.session).lesson_part.map(|it| it.body)
        {
            assert!(goals.iter().all(|it| it.current_value.is_empty()), "{step}");
        }
        tab.answer();
        assert!(tab.controls().summary.is_some(), "{step}");
        let result = tab.result();
        assert!(!result.contains('?'), "{step}: {result}");
        tab.class(LessonsMessage::Next);
        if tab.session.page.dialog.is_none() {
            tab.send(
                view::of(&tab.session)
                    .lesson_part
                    .and_then(|it| it.back_button)
                    .expect("Previous")
                    .message
                    .expect("it is enabled"),
            );
            assert_eq!(tab.result(), result, "{step}: after Previous");
        }
        tab.send(BrowserMessage::Leave);
        let tab = Tab::open(tab.browser.window(), &step);
        assert_eq!(tab.result(), result, "{step}: in a new tab");
    }
    assert_eq!(forms, 1, "the form of a replay waits for something to replay");
}

#[test]
fn further_play_changes_no_figure_of_a_result_and_a_restart_removes_it() {
    let mut tab = Tab::at("course=shop-slots.divide");
    tab.answer();
    let result = tab.result();
    assert_has(&result, "8192 slots now, and with them 151 of the 303 keys");
    tab.run(&["move-slots 0-99 to 7003"]);
    assert_eq!(tab.result(), result);
    tab.class(LessonsMessage::GoToPart(0));
    assert_eq!((tab.phase(), tab.controls().summary), (PartPhase::Working, None));
}

#[test]
fn the_last_step_breaks_the_learners_own_design_however_slowly_they_press() {
    let mut tab = Tab::at("course=shop-design.bad-day");
    tab.run(&["design 7001 7005>7002 | 7002 7006>7003 | 7003 7004>7001 7007>7001", "test"]);
    tab.finish_test();
    tab.class(LessonsMessage::Next);
    assert_eq!(tab.session.run.as_ref().expect("it runs").servers().len(), 7);
    tab.kill("7001");
    tab.idle(30);
    assert!(tab.controls().awaits_play);
    tab.kill("7002");
    tab.send(PlaybackMessage::TogglePlay);
    tab.idle(30);
    assert_eq!(tab.phase(), PartPhase::Solved);
}

#[test]
fn a_fault_right_after_adding_the_spare_waits_until_it_has_joined() {
    let mut tab = Tab::at("course=shop-replicas.migrate");
    let role = Role::Replica(Some(tab.server("7001")));
    tab.dispatch(Message::Nodes(NodesMessage::Add(role)));
    tab.kill("7005");
    tab.idle(40);
    assert_eq!(tab.phase(), PartPhase::Solved);
}

#[test]
fn a_drained_master_is_removed_although_the_rebalance_goes_on_and_fails() {
    let mut tab = Tab::at("course=shop-slots.one-too-many");
    tab.send(OperationMessage::Drain(tab.server("7004")));
    tab.idle(40);
    assert_eq!(tab.phase(), PartPhase::Solved);
}

#[test]
fn the_client_learns_from_moved_but_not_from_ask() {
    let mut tab = Tab::at_part("shop-redirects.stale-map");
    assert_eq!(tab.pin(PinsMessage::Read(None)), r#"7002 GET order:hat, 7002 "unpaid""#);
    tab.dispatch(Message::Pins(PinsMessage::Move(b"order:hat".into())));
    tab.dispatch(Message::Nodes(NodesMessage::SubmitForm));
    assert_eq!(
        tab.pin(PinsMessage::Read(None)),
        r#"7002 GET order:hat, 7002 MOVED → 7003, 7003 GET, 7003 "unpaid""#
    );
    assert_eq!(tab.phase(), PartPhase::Solved);
    assert_eq!(tab.pin(PinsMessage::Read(None)), r#"7003 GET order:hat, 7003 "unpaid""#);
    let mut tab = Tab::at("course=shop-redirects.key-by-key");
    tab.run(&["send to 7002 migrate 127.0.0.1 7003 order:hat 0 5000"]);
    for _ in 0..2 {
        assert_eq!(
            tab.pin(PinsMessage::Read(None)),
            r#"7002 GET order:hat, 7002 ASK → 7003, 7003 ASKING + GET, 7003 "unpaid""#
        );
    }
}

#[test]
fn a_read_right_after_restore_all_finds_the_payment_lost() {
    let mut tab = Tab::at("course=shop-writes.broken-promise");
    tab.dispatch(Message::Failures(FailuresMessage::CutOff(tab.server("7001"))));
    tab.pin(PinsMessage::Write);
    tab.run(&["wait 12 s", "heal"]);
    assert_eq!(tab.pin(PinsMessage::Read(None)), r#"7004 GET order:pen, 7004 "unpaid""#);
    tab.run(&["wait 5 s"]);
    assert_eq!(tab.phase(), PartPhase::Solved);
}

#[test]
fn wait_reports_an_uncopied_payment_while_time_waits_for_play() {
    let mut tab = Tab::at_part("shop-writes.remedies");
    tab.dispatch(Message::Keys(KeysMessage::Wait(true)));
    let mut tab = tab.reloaded();
    assert_eq!(
        tab.pin(PinsMessage::Write),
        "7001 SET order:pen, 7001 OK, 7004 copy, 7001 WAIT, 7001 1 replica has it"
    );
    tab.dispatch(Message::Pins(PinsMessage::TypeValue("refunded".into())));
    tab.dispatch(Message::Failures(FailuresMessage::CutOff(tab.server("7001"))));
    tab.idle(30);
    assert_eq!(
        tab.pin(PinsMessage::Write),
        "7001 SET order:pen, 7001 OK, 7004 no copy, 7001 WAIT, 7001 0 replicas have it"
    );
    tab.idle(30);
    assert!(tab.controls().awaits_play && tab.phase() == PartPhase::Working);
    tab.send(PlaybackMessage::TogglePlay);
    tab.idle(30);
    assert_eq!(tab.phase(), PartPhase::Solved);
}

#[test]
fn topology_refresh_repeats_the_failure_instead_of_restarting_the_client_after_it() {
    let mut tab = Tab::at("course=shop-writes.defaults");
    tab.kill("7002");
    for is_on in [false, true] {
        tab.run(&["wait 30 s"]);
        assert_eq!(tab.phase(), PartPhase::Working);
        tab.dispatch(Message::Keys(KeysMessage::TopologyRefresh(is_on)));
    }
    tab.run(&["wait 15 s"]);
    assert_eq!(tab.phase(), PartPhase::Solved);
}

#[test]
fn a_step_is_not_solved_by_what_only_resembles_its_rule() {
    let uncopied = ["partition 7001 | 7004", "send set order:pen paid ; wait 1 500", "wait 1 s"];
    let same_name =
        |it| format!("submit write receipt={{order:pen}}:{it} address={{order:pen}}:{it}");
    for (step, lines) in [
        ("shop-writes.remedies", [&uncopied[..], &["kill 7002", "wait 15 s"]].concat()),
        ("shop-slots.grow", vec!["add-master", "move-slots 0-5460 to 7004", "wait 5 s"]),
        ("shop-hashing.tag", vec![&same_name("a"), "wait 1 s", &same_name("b"), "wait 1 s"]),
    ] {
        let mut tab = Tab::at_part(step);
        tab.run(&lines);
        assert_eq!(tab.phase(), PartPhase::Working, "{step}");
    }
}

#[test]
fn a_tour_that_was_left_for_the_course_offers_to_continue_it() {
    let mut tab = Tab::at("");
    tab.dispatch(Message::Keys(KeysMessage::AddPattern("user:1..300".into())));
    tab.kill("7001");
    tab.idle(2);
    tab.send(CourseMessage::Step(1, 1));
    tab.class(LessonsMessage::Leave);
    let card = slotlab_app::view::of(&tab.reopen().session).main_card.expect("a card");
    let labels: Vec<_> = card.actions.iter().map(|it| it.button.label.as_str()).collect();
    assert!(
        card.is_tour && labels.iter().any(|it| it.starts_with("Continue chapter")),
        "{labels:?}"
    );
}

#[test]
fn restore_all_starts_the_count_of_failures_again() {
    let mut tab = Tab::at("course=shop-design.break");
    tab.run(&["kill 7004 7005", "wait 10 s"]);
    let panel = slotlab_app::view::of(&tab.session).failures_panel.expect("the panel");
    tab.dispatch(panel.restore_all.message.expect("Restore all"));
    tab.run(&["wait 10 s", "kill 7001 7004", "wait 20 s"]);
    assert_eq!(tab.phase(), PartPhase::Solved);
}

#[test]
fn only_faults_in_force_count_as_failures() {
    let earlier: [&[&str]; 3] = [
        &["restart 7004 7006", "wait 20 s"],
        &["clock-ahead 7004", "wait 1 s", "clock-back 7004", "wait 20 s"],
        &["kill 7004", "wait 1 s", "lose-power host-2", "wait 1 s", "start 7002", "wait 20 s"],
    ];
    for lines in earlier {
        let mut tab = Tab::at("course=shop-design.break");
        tab.run(lines);
        let pair = if lines[0] == "kill 7004" { "kill 7001" } else { "kill 7002 7005" };
        tab.run(&[pair, "wait 20 s"]);
        let body = view::of(&tab.session).lesson_part.map(|it| it.body);
        assert_eq!(tab.phase(), PartPhase::Solved, "{lines:?}: {body:?}");
    }
}

#[test]
fn the_timeout_field_returns_to_the_value_in_force() {
    let shown = |tab: &Tab| {
        slotlab_app::view::of(&tab.session).lesson_input.map(|it| it.rows[0].fields[0].text.clone())
    };
    let mut tab = Tab::at("course=shop-failover.timeout");
    tab.kill("7002");
    tab.dispatch(Message::LessonInput(LessonInputMessage::Type("seconds".into(), "3".into())));
    assert_eq!(shown(&tab).as_deref(), Some("3"));
    tab.dispatch(Message::LessonInput(LessonInputMessage::Submit("kill".into())));
    assert_eq!(shown(&tab).as_deref(), Some("3"));
    tab.send(UndoMessage::Undo);
    assert_eq!(shown(&tab).as_deref(), Some("15"));
}

#[test]
fn a_quick_failover_without_the_hat_does_not_solve_the_step() {
    let mut tab = Tab::at("course=shop-failover.timeout");
    tab.run(&["submit kill seconds=3", "start 7002", "wait 12 s", "kill 7002", "wait 10 s"]);
    assert_eq!(tab.phase(), PartPhase::Working);
}

#[test]
fn a_replica_that_is_not_elected_despite_a_majority_gets_its_reason() {
    let mut tab = Tab::at("course=shop-failover.no-majority");
    tab.run(&["send to 7004 cluster failover takeover", "wait 10 s"]);
    assert_has(
        &format!("{:?}", view::of(&tab.session).lesson_controls),
        "7005 has been without its master for too long",
    );
}

#[test]
fn the_applications_map_is_drawn_and_follows_a_moved_slot() {
    let mut tab = Tab::at("course=shop-redirects.slot-map");
    let mapped = |tab: &Tab| {
        let map = inspect::drawn_client(&tab.session).expect("it runs").1;
        map.iter()
            .find(|it| (it.first.index()..=it.last.index()).contains(&6299))
            .and_then(|it| it.node)
    };
    assert_eq!(mapped(&tab), Some(tab.server("7002")));
    tab.answer();
    assert_eq!(mapped(&tab), Some(tab.server("7003")));
}

#[test]
fn a_learner_who_is_on_the_right_way_is_told_to_go_on_without_undo() {
    let cases: [(&str, &[&str], bool); 5] = [
        ("shop-failover.timeout", &["kill 7002", "wait 30 s"], true),
        ("shop-failover.timeout", &["kill 7001", "wait 30 s"], false),
        (
            "shop-failover.no-majority",
            &["send to 7004 cluster failover takeover", "wait 10 s"],
            true,
        ),
        ("shop-failover.no-majority", &["start 7001", "wait 10 s"], false),
        (
            "shop-servers.store-all",
            &["add-keys user:1..300", "add-master", "add-master", "rebalance"],
            true,
        ),
    ];
    for (step, lines, is_progress) in cases {
        let mut tab = Tab::at(&format!("course={step}"));
        tab.run(lines);
        let controls = tab.controls();
        assert_eq!(
            (controls.mistake.is_some(), controls.is_progress),
            (true, is_progress),
            "{lines:?}"
        );
    }
}

#[test]
fn time_waits_again_when_undo_brings_a_partition_back() {
    let mut tab = Tab::at("course=shop-writes.broken-promise");
    tab.run(&["partition 7001 | rest", "send from 7001 set order:pen paid", "heal", "wait 1 s"]);
    tab.session.playback.playing = true;
    tab.dispatch(Message::LessonControls(LessonControlsMessage::UndoMistake));
    assert!(tab.controls().awaits_play && tab.controls().mistake.is_none());
}
