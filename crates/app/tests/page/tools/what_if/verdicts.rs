//! A verdict is complete, or withheld with its reason and a way forward.

use super::{
    FAILS, cases, choose, column, follow, open, pasted, press, report, row, run, send, three_zones,
    type_in,
};
use crate::layout::Layout;
use crate::tab::{Tab, assert_has};
use slotlab_common::model::Profile;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::builder::BuildMessage;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{Message, OperationMessage, ProjectMessage};
use slotlab_ui_protocol::view::what_if::WhatIfView;

#[track_caller]
fn assert_withheld(view: &WhatIfView) {
    assert_eq!(view.title, "No verdict");
    assert!(view.is_warning && view.groups.is_empty() && view.fix.is_none(), "{view:?}");
}

#[track_caller]
fn assert_reported(view: &WhatIfView) {
    assert!(view.title.starts_with("The cluster") && !view.is_warning, "{view:?}");
}

#[test]
fn every_built_in_cluster_gets_a_report_at_once() {
    for lab in ["tutorial-6", "three-hosts", "three-masters", "three-zones"] {
        let mut tab = Tab::new();
        tab.send(ProjectMessage::OpenLab(lab.into()));
        assert_reported(&report(&mut tab));
    }
    for (lab, reason) in
        [("by-hand", "no cluster yet"), ("bus-port-forgotten", "port is not published")]
    {
        let mut tab = Tab::new();
        tab.send(ProjectMessage::OpenLab(lab.into()));
        assert_has(&report(&mut tab).status, reason);
    }
}

#[test]
fn a_built_or_pasted_cluster_gets_a_report_at_once_on_every_version() {
    for profile in Profile::ALL {
        let mut built = Tab::at(&format!("topic=build&server={}", profile.name()));
        built.send(Message::Build(BuildMessage::Create));
        let mut listed = pasted(&Layout::parse("m0 r1 | m1 r2 | m2 r0").listing());
        listed.send(ProjectMessage::SetServerVersion(profile.name().into()));
        for view in [report(&mut built), report(&mut listed)] {
            assert_reported(&view);
            assert_has(&view.settings, &profile.to_string());
        }
    }
}

#[test]
fn equal_cases_of_a_large_cluster_share_a_row() {
    let hosts: Vec<String> = (0..51).map(|it| format!("m{it} r{}", (it + 1) % 51)).collect();
    let mut tab = pasted(&Layout::parse(&hosts.join(" | ")).listing());
    follow(&mut tab, "topic=what-if&seeds=1&node-timeout=2000");
    let view = run(&mut tab);
    assert_reported(&view);
    let rows = &view.groups[0].rows;
    assert!(rows.len() < 6 && rows.iter().all(|row| !row.fails), "{rows:?}");
    let replicas = &rows[rows.len() - 1];
    assert_has(&replicas.target, "and 48 more");
    send(&mut tab, WhatIfMessage::Select(replicas.index));
    let selected = column(&tab).groups.remove(0).rows.pop().and_then(|row| row.explanation);
    assert!(50 <= selected.expect("it is selected").matches(", ").count(), "it names them all");
}

#[test]
fn a_rejoining_node_withholds_the_verdict_until_time_has_passed() {
    for uses_button in [true, false] {
        let mut tab = three_zones();
        tab.kill("7001");
        tab.skip(15_000);
        tab.send(Message::Act(Action::Start(tab.node("7001"))));
        tab.skip(2500);
        let view = report(&mut tab);
        assert_withheld(&view);
        assert_has(&view.status, "7001");
        assert!(!tab.view().navigation.hides_time);
        if uses_button {
            press(&mut tab, &view.buttons, "Let 10 seconds pass");
        } else {
            tab.skip(10_000);
        }
        assert_reported(&cases(&mut tab));
    }
}

#[test]
fn an_unhealthy_listing_has_no_verdict_until_the_cluster_is_changed() {
    let mut tab =
        pasted(include_str!("../../../../../../tests/cases/pasted/all-suspected/state.txt"));
    assert_has(&report(&mut tab).status, "cannot all reach each other");
    let mut tab =
        pasted(include_str!("../../../../../../tests/cases/what-if/loading-replica.json"));
    let view = report(&mut tab);
    assert_withheld(&view);
    assert!(
        view.status.contains("not in sync") && !view.status.contains("down already"),
        "{view:?}"
    );
    tab.say("set a 1");
    tab.send(OperationMessage::Application(true));
    tab.skip(20_000);
    assert_eq!(run(&mut tab).status, view.status);
    tab.say("config set cluster-node-timeout 5000");
    assert_has(&cases(&mut tab).details.concat(), "You changed this cluster after pasting it");
}

#[test]
fn writes_that_are_never_acknowledged_give_no_verdict() {
    let view = cases(&mut open("&wait=2"));
    assert_withheld(&view);
    assert_has(&view.status, "WAIT 2");
}

#[test]
fn data_loss_is_a_failure_and_comes_first() {
    let mut tab = pasted(&Layout::parse("m0 r1 | m1 r2 | m2 r0").listing());
    assert_has(&report(&mut tab).details.concat(), "A listing shows no settings");
    choose(&mut tab, "Crashes");
    let view = cases(&mut tab);
    assert_has(&view.title, "loses a shard’s data in 3");
    let first = &view.groups[0].rows[0];
    assert_eq!((first.fails, &*first.class), (true, "loses-data"));
    assert_has(&tab.diagram().title, "crashes and restarts");
}

#[test]
fn exceeded_limits_are_failures() {
    let view = cases(&mut open("&max-downtime=1s"));
    assert_has(&view.details.concat(), "Downtime exceeds the limit of 1 s");
    let [master, replica] = ["7001", "7004"].map(|node| row(&view, FAILS, node));
    assert_eq!((master.fails, &*master.reason, replica.fails), (true, "over the limit", false));
    let view = cases(&mut open("&max-lost-writes=5"));
    assert!(row(&view, "If this is cut off", "7001").fails && !row(&view, FAILS, "7001").fails);
}

#[test]
fn a_row_has_the_share_of_the_slots_that_are_down() {
    for (value, share) in [("yes", "up to 100% of slots"), ("no", "up to 33% of slots")] {
        let view = cases(&mut open(&format!("&conf=cluster-require-full-coverage {value}")));
        assert_eq!(row(&view, FAILS, "zone-b").slots_down, share);
    }
}

#[test]
fn each_further_fault_has_its_table_and_its_preview() {
    let mut tab = pasted(&Layout::parse("m0 | m1 | m2 | r0 | r1 | r2").listing());
    follow(&mut tab, "topic=what-if&seeds=1&node-timeout=2000");
    ["Crashes", "Pauses", "New addresses"].into_iter().for_each(|label| choose(&mut tab, label));
    assert_has(&tab.view().navigation.query, "also=crash,pause,new-address");
    let view = cases(&mut tab);
    for (table, label) in [("restarts", "restarts"), ("frozen", "frozen"), ("address", "new IP")] {
        let group = view.groups.iter().find(|it| it.title.ends_with(table)).expect(table);
        send(&mut tab, WhatIfMessage::Select(group.rows[0].index));
        assert!(tab.diagram().targets.iter().any(|node| node.label.ends_with(label)), "{label}");
    }
}

#[test]
fn guessed_hosts_are_named_and_can_be_declared() {
    let mut tab = pasted(&Layout::parse("m0 | r0 | m1 | r1 | m2 | r2").listing());
    let guessed = report(&mut tab);
    assert!(guessed.title.contains("placement unknown") && guessed.offers_hosts);

    type_in(&mut tab, "host", "a=10.9.9.9");
    let wrong = run(&mut tab);
    assert!(wrong.status.contains("10.9.9.9") && wrong.offers_hosts && wrong.groups.is_empty());

    type_in(
        &mut tab,
        "host",
        "worker=10.0.0.1, 10.0.0.2\r\n\n b=10.0.0.3,10.0.0.6\nc=10.0.0.4,10.0.0.5",
    );
    type_in(&mut tab, "zone", "east=b,c");
    send(&mut tab, WhatIfMessage::Run);
    let view = cases(&mut tab);
    assert!(!view.title.contains("placement unknown") && !view.offers_hosts);
    assert_eq!(["worker", "b", "east"].map(|it| row(&view, FAILS, it).fails), [true, false, true]);
    assert_has(&tab.rows().concat(), "worker");
}
