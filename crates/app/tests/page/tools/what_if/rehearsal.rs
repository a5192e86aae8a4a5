//! Tests the Rehearse tool of "What if", which runs a script on copies of the cluster.

use super::{choose, column, follow, frame, press, run, send, text_area, type_in};
use crate::tab::{Tab, assert_has};
use slotlab_client_tools::compose::Files;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, ProjectMessage, ShareMessage};
use slotlab_ui_protocol::page::Topic;

const STOP_REPLICA: &str = "docker compose stop host-1b\nsleep 2\ndocker compose start host-1b\n";

fn open(script: &str) -> Tab {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("three-hosts".into()));
    follow(&mut tab, "topic=what-if&tool=rehearse&seeds=1");
    type_in(&mut tab, "script", script);
    tab
}

#[test]
fn a_rehearsal_waits_for_run_and_each_row_can_be_watched() {
    let mut tab = open(STOP_REPLICA);
    assert!(column(&tab).progress.is_none() && column(&tab).groups.is_empty());
    let view = run(&mut tab);
    assert_has(&view.title, "The cluster is exposed at line");
    let exposed = view.groups.iter().find(|it| it.title.starts_with("At line 1")).expect("a table");
    assert!(exposed.rows[0].fails && !view.groups[0].rows[0].fails);
    for (group, row) in [(&view.groups[0], 0), (exposed, 0), (exposed, 1)] {
        send(&mut tab, WhatIfMessage::WatchCase(group.rows[row].index));
        assert_has(&tab.view().hints.watching.expect("a run").0, &group.title);
        tab.send(Message::Topic(Topic::WhatIf));
        assert_eq!((&column(&tab).title, column(&tab).is_warning), (&view.title, false));
    }
    assert!(
        matches!(&view.buttons[0].message, Some(Message::Share(ShareMessage::Copy(text))) if text.starts_with(&view.title))
    );
    press(&mut tab, &view.buttons, "Download CSV");
    assert_has(&tab.browser.files["slotlab-rehearsal.csv"], "undisturbed");
    type_in(&mut tab, "script", "sleep 1");
    assert_has(&column(&tab).status, "Out of date");
}

#[test]
fn a_cancelled_rehearsal_has_no_verdict() {
    let mut tab = open(STOP_REPLICA);
    type_in(&mut tab, "seeds", "");
    choose(&mut tab, "Without failures");
    send(&mut tab, WhatIfMessage::Run);
    frame(&mut tab);
    let view = column(&tab);
    assert_eq!(view.progress.expect("it runs").2, "1 of 5 runs");
    press(&mut tab, &view.run, "Cancel");
    assert_has(&column(&tab).title, "No verdict");
}

#[test]
fn a_line_that_cannot_be_simulated_gives_no_verdict() {
    for script in ["sleep 1\nkubectl delete pod a", "sleep 1\nfi"] {
        let view = run(&mut open(script));
        assert_eq!((&*view.title, view.groups.len()), ("No verdict", 0));
        assert_has(&view.status, "ine 2");
    }
    assert!(run(&mut open("")).is_warning);
}

#[test]
fn a_run_that_cannot_be_recorded_says_so() {
    let mut tab = open(
        "P=hunter2\nredis-cli -p 7001 --no-auth-warning -a $P ping || true\n\
         [ ${#P} = 7 ] || docker compose kill",
    );
    choose(&mut tab, "Without failures");
    let view = run(&mut tab);
    send(&mut tab, WhatIfMessage::WatchCase(view.groups[0].rows[0].index));
    assert_has(&format!("{:?}", tab.session.notice), "cannot be watched");
    assert!(!tab.view().navigation.query.contains("hunter2"));
}

#[test]
fn typed_scripts_outlast_examples_addresses_and_the_tab() {
    let own = STOP_REPLICA.repeat(100);
    let mut tab = open(&own);
    choose(&mut tab, "Example: scale-in");
    type_in(&mut tab, "script", "sleep 5");
    let mut tab = tab.reopened();
    follow(&mut tab, "topic=what-if&tool=rehearse&script=other");
    assert_eq!(text_area(&tab, "script").value, own);
    choose(&mut tab, "Example: scale-in");
    assert_eq!(text_area(&tab, "script").value, "sleep 5");
    choose(&mut tab, "Discard my edits");
    assert_has(&text_area(&tab, "script").value, "del-node");
    choose(&mut tab, "My script");
    assert_eq!(text_area(&tab, "script").value, own);
    tab.send(BrowserMessage::StorageChanged {
        key: "what-if-script".into(),
        value: Some("sleep 9".into()),
    });
    assert_eq!(text_area(&tab, "script").value, "sleep 9");
}

#[test]
fn a_file_of_the_lab_is_rehearsed_and_an_edit_outdates_its_results() {
    let mut tab = open("");
    tab.send(ProjectMessage::Files(FileChange::Import(Files::new().with("stop.sh", STOP_REPLICA))));
    choose(&mut tab, "File: stop.sh");
    choose(&mut tab, "Without failures");
    assert!(text_area(&tab, "script").is_read_only);
    assert_has(&run(&mut tab).title, "no failure was tried");
    tab.send(ProjectMessage::Edit { file: "stop.sh".into(), text: "sleep 1".into() });
    assert_has(&column(&tab).status, "Out of date");
}

#[test]
fn every_example_runs_in_the_example_project() {
    for name in ["careless restart", "rolling restart", "scale-in", "version upgrade"] {
        let mut tab = open("");
        choose(&mut tab, "Without failures");
        choose(&mut tab, &format!("Example: {name}"));
        choose(&mut tab, "Open the example project");
        let view = run(&mut tab);
        assert!(!format!("{:?}", view.fields).contains("Open the example project"));
        assert!(!view.groups.is_empty(), "{name}: {}", view.status);
        let has_outage = view.groups[0].rows[0].downtime != "none";
        let holds = if name == "careless restart" {
            has_outage
        } else {
            view.title.starts_with("The script finishes")
        };
        assert!(holds, "{name}: {} {:?}", view.title, view.details);
    }
}

#[test]
fn an_edit_is_judged_by_the_next_restart() {
    let view = run(&mut open("echo requirepass hunter2 >> redis.conf"));
    assert_has(&view.title, "restarting a node breaks the cluster");
    assert_has(&view.details.concat(), "requirepass (line 1)");
    assert!(!view.details.concat().contains("hunter2"));
    let view = run(&mut open("echo maxmemory 1gb >> redis.conf"));
    assert_eq!(view.title, "No verdict");
    assert_has(&view.status, "real memory use");
}
