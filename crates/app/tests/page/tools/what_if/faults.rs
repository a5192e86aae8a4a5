//! Each fault means the same in the menu, the console, directives and the report.

use super::{FAILS, finish, follow, report, row, send};
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_common::model::fault::{FAULTS, FaultKind};
use slotlab_common::primitives::Millis;
use slotlab_engine::export;
use slotlab_engine::script::{ScriptRequest, live};
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, ProjectMessage, SelectionMessage,
};
use slotlab_ui_protocol::view::button::Button;
use slotlab_what_if::analysis::{Analysis, Cluster, Error, Report, Search, Verdict};

fn explanation(tab: &mut Tab, group: &str, target: &str) -> String {
    let index = row(&finish(tab), group, target).index;
    send(tab, WhatIfMessage::Select(index));
    row(&finish(tab), group, target).explanation.clone().expect("it is selected")
}

fn menu_entry(tab: &mut Tab, node: &str, label: &str) -> Button {
    tab.send(SelectionMessage::Pick(tab.node(node)));
    let actions = view::menu_buttons(&tab.session);
    tab.send(SelectionMessage::CloseMenu);
    actions.into_iter().find(|it| it.label == label).expect(label)
}

/// For each container, whether it runs and whether it has lost its network.
fn containers(tab: &Tab) -> Vec<(bool, bool)> {
    let world = tab.world();
    world.container_ixs().map(|ix| (world.is_up(ix), world.has_lost_network(ix))).collect()
}

#[test]
fn a_node_fails_over_as_in_the_tour_and_its_container_has_its_own_row() {
    let view = report(&mut Tab::new());
    assert_eq!(row(&view, FAILS, "7001").verdict, "Fails over");
    let rows = view.groups.iter().flat_map(|group| &group.rows);
    let containers: Vec<_> =
        rows.filter(|row| row.scope == "Container").map(|it| (&*it.target, &*it.reason)).collect();
    assert_eq!(containers, [("redis-master-1", "shared network namespace")]);
}

#[test]
fn masters_that_still_run_are_not_said_to_be_gone() {
    let mut tab = Tab::new();
    report(&mut tab);
    assert_has(&explanation(&mut tab, FAILS, "host-1"), "0 of 3 masters remain");
    assert_has(
        &explanation(&mut tab, "If this is cut off", "host-1"),
        "The masters still reach each other",
    );
    let container = explanation(&mut tab, FAILS, "redis-master-1");
    assert_has(&container, "A replica is promoted");
    assert!(!container.contains("masters remain"), "{container}");
}

#[test]
fn the_report_and_the_comparison_work_after_the_tour() {
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.skip(20_000);
    let view = report(&mut tab);
    assert_has(&view.title, "failure cases");
    assert_eq!(row(&view, FAILS, "7002").verdict, "Fails over");
    assert_eq!(row(&view, FAILS, "7004").reason, "no replica left");
    assert_eq!(row(&view, FAILS, "redis-master-1").verdict, "Stays down");

    send(&mut tab, WhatIfMessage::WatchCase(row(&view, FAILS, "7002").index));
    tab.play(3);
    assert!(tab.view().hints.watching.is_some() && !tab.world().is_up(tab.node("7002")));

    follow(&mut tab, "topic=what-if&seeds=1&tool=compare&values=2000&case=lose:node:7002");
    tab.browser.settle(&mut tab.session);
    assert!(!finish(&mut tab).plot.expect("a plot").targets.is_empty());
}

#[test]
fn a_report_is_right_or_withheld_from_the_first_moment_at_which_the_cluster_serves_again() {
    // In the tutorial, all nodes use the network of this one.
    let ix = Tab::new().node("7001");
    let journeys = [
        [Action::KillProcess(ix), Action::Start(ix)].map(Message::Act),
        [Action::Pause(ix), Action::Resume(ix)].map(Message::Act),
        [
            Message::Operation(OperationMessage::Isolate(ix)),
            Message::Operation(OperationMessage::Isolate(ix)),
        ],
        [Message::Operation(OperationMessage::AddServer), Message::Act(Action::KillProcess(ix))],
    ];
    for journey in journeys {
        let mut tab = Tab::new();
        for msg in journey {
            tab.send(msg.clone());
            let mut world = tab.world().clone();
            let cluster = (0..1500).find_map(|_| {
                world.run_until(world.now() + Millis(10), &mut ());
                Cluster::capture(&world, &[]).ok()
            });
            let cluster = cluster.unwrap_or_else(|| panic!("it stays down after {msg:?}"));
            let mut report =
                Report::new(cluster, 0..1, false).expect("a report").without_isolation();
            report.run();
            tab.skip(15_000);
            if matches!(report.error(), Some(Error::InputMismatch(_))) {
                let settled = Cluster::capture(tab.world(), &[]).expect("it is up");
                report = Report::new(settled, 0..1, false).expect("a report").without_isolation();
                report.run();
            }
            assert_eq!(report.error(), None, "{msg:?}");
            let (_, tally) =
                report.cases().find(|(case, _)| case.target == "7002").expect("a case");
            assert_eq!(tally.verdict(), Verdict::FailsOver, "{msg:?}");
        }
    }
}

#[test]
fn the_command_beside_a_fault_has_the_effect_of_its_button() {
    let labels =
        ["Kill", "Crash (restart policy applies)", "Kill the container", "Stop the container"];
    for (lab, node) in [("tutorial-6", "7001"), ("tutorial-6", "7002"), ("three-hosts", "host-1a")]
    {
        for label in labels {
            let [pressed, typed] = [false, true].map(|is_typed| {
                let mut tab = Tab::new();
                tab.send(ProjectMessage::OpenLab(lab.into()));
                let entry = menu_entry(&mut tab, node, label);
                if is_typed {
                    tab.send(ConsoleMessage::Input(entry.commands.concat()));
                    tab.send(ConsoleMessage::Submit);
                } else {
                    tab.send(entry.message.expect("it is enabled"));
                }
                tab.skip(3000);
                containers(&tab)
            });
            assert_eq!(pressed, typed, "{label} {node}");
        }
    }
}

#[test]
fn a_crash_names_the_nodes_that_lose_their_network() {
    let entry = menu_entry(&mut Tab::new(), "7001", "Crash (restart policy applies)");
    assert_has(&entry.description, "7002, 7003");
}

#[test]
fn directives_are_the_actions_of_the_menu() {
    let mut tab = Tab::new();
    for (directive, label) in [("kill 7001", "Kill"), ("kill-container 7001", "Kill the container")]
    {
        let Some(Message::Act(action)) = menu_entry(&mut tab, "7001", label).message else {
            panic!()
        };
        assert_eq!(live(tab.world(), directive), Ok(ScriptRequest::Apply(vec![action])));
    }
}

#[test]
fn losing_power_takes_the_whole_host() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("three-hosts".into()));
    tab.say("SLOTLAB LOSE-POWER host-1a");
    let is_up = ["host-1a", "host-1b", "host-2a"].map(|name| tab.world().is_up(tab.node(name)));
    assert_eq!(is_up, [false, false, true]);
}

#[test]
fn a_directive_for_an_unknown_node_says_so() {
    let mut tab = Tab::new();
    tab.say("slotlab kill 9");
    assert_has(&format!("{:?}", tab.view().console), "ERR there is no");
}

#[test]
fn an_exported_kill_stays_down_and_leaves_the_shared_network() {
    let mut tab = Tab::new();
    tab.kill("7002");
    tab.kill("7001");
    tab.send(Message::Act(Action::Start(tab.node("7001"))));
    let run = tab.session.run.as_ref().expect("it runs");
    let files = export::folder(&Files::new(), run.world(), run.log(), Lang::En);
    let (_, script) = files.iter().find(|(name, _)| name == "lab.sh").expect("a script");
    for command in ["kill redis-master-2", "pause redis-master-1", "unpause redis-master-1"] {
        assert_has(script, &format!("docker {command}"));
    }
}

#[test]
fn every_fault_of_the_page_is_a_directive_with_the_same_action() {
    let mut tab = Tab::new();
    tab.skip(10_000);
    let actions = |tab: &Tab, line: &str| match live(tab.world(), line) {
        Ok(ScriptRequest::Apply(actions)) => actions,
        _ => panic!("{line} is no action"),
    };
    for (word, released) in [
        ("freeze 7004", "pause 7004"),
        ("power-off 7004", "lose-power 7004"),
        ("wipe-disk 7004", "lose-disk 7004"),
        ("clock-ahead 7004", "clock 7004 ahead 60s"),
        ("clock-back 7004", "clock 7004 back 60s"),
        ("cut-off 7004", "partition 7004 | rest"),
        ("cut-replication 7004", "partition 7001 | 7004"),
        ("slow-replication 7004", "slow 2s 7001 | 7004"),
    ] {
        assert_eq!(actions(&tab, word), actions(&tab, released), "{word}");
    }
    assert!(live(tab.world(), "cut-replication 7001").is_err_and(|it| it.contains("replica")));
    for fault in FAULTS {
        assert!(
            slotlab_engine::script::DIRECTIVES.iter().any(|it| it.name == fault.name),
            "{fault:?}"
        );
    }
    assert_eq!(FaultKind::named("pause"), Some(FaultKind::Freeze));
}

#[test]
fn the_words_of_the_page_select_the_same_faults_in_a_report_and_a_search() {
    let mut tab = Tab::new();
    tab.skip(10_000);
    let cluster = || Cluster::capture(tab.world(), &[]).expect("a cluster");
    let report = || Report::new(cluster(), 0..1, false).expect("a report");
    let ids = |report: Result<Report, Error>| {
        report.expect("the words are known").cases().map(|it| it.0.id()).collect::<Vec<_>>()
    };
    assert_eq!(
        ids(report().with_faults("freeze,kill,cut-off")),
        ids(report().with_faults("pause"))
    );
    assert_eq!(ids(report().with_only(&["cut-off:node:7001".into()])), ["isolate:node:7001"]);
    assert!(report().with_faults("wipe-disk").is_err());
    assert!(Search::new(cluster(), 0..1, "lost-write", "crash, freeze,cut-off").is_ok());
    assert!(Search::new(cluster(), 0..1, "lost-write", "wipe-disk").is_err());
}
