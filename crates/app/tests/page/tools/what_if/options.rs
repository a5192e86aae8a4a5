//! Options in the browser's storage, in the address and in links.

use super::{cases, column, follow, open, press, report, send, text_area, three_zones, type_in};
use crate::browser::Browser;
use crate::tab::{Tab, assert_has};
use slotlab_app::labs::sharing::view::share_dialog;
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{Message, ProjectMessage};

fn reloaded(tab: Tab) -> Tab {
    let query = tab.view().navigation.query;
    let mut tab = tab.reopened();
    follow(&mut tab, &query);
    tab
}

#[test]
fn a_whole_configuration_file_applies_and_a_link_says_that_it_lacks_it() {
    let conf = format!(
        "port 6379\ncluster-node-timeout 9000\n{}appendfsync always",
        "hz 10\n".repeat(900)
    );
    let mut tab = open("&node-timeout=2000");
    type_in(&mut tab, "conf", &conf);
    let mut tab = reloaded(tab);
    assert_eq!(text_area(&tab, "conf").value, conf);
    let view = cases(&mut tab);
    assert_has(&view.settings, "appendfsync always");
    assert_has(&view.settings, "Node timeout 2 s");
    assert_has(&view.notes.concat(), "Left out of links");

    let mut other = three_zones();
    follow(&mut other, &tab.view().navigation.query);
    assert_eq!(text_area(&other, "conf").value, "");
    assert_has(&cases(&mut other).details.concat(), "left out options of its sender (conf)");
    type_in(&mut other, "conf", "hz 10");
    assert!(!column(&other).details.concat().contains("left out"));
}

#[test]
fn an_assumed_password_is_in_no_link_and_survives_a_reload() {
    let conf = "requirepass hunter2\nmasterauth hunter2";
    let mut tab = open("");
    type_in(&mut tab, "conf", conf);
    let mut tab = reloaded(tab);
    assert_eq!(text_area(&tab, "conf").value, conf);
    assert_has(&cases(&mut tab).settings, "requirepass ***");
    send(&mut tab, WhatIfMessage::Share);
    let link = share_dialog::share(&tab.session).and_then(|share| share.link).expect("a link");
    assert!(link.contains("requirepass%20password-1") && !link.contains("hunter2"), "{link}");

    let compared = open("&tool=compare&vary=other&directive=masterauth&values=hunter2,other");
    assert!(!compared.view().navigation.query.contains("hunter2"));
}

#[test]
fn the_results_of_a_lab_with_a_password_are_shared_without_it() {
    for conf in ["", "masterauth wrong-one"] {
        let mut tab = three_zones();
        for port in 7001..=7006 {
            let words = "config set masterauth hunter2 requirepass hunter2".split(' ');
            let (node, argv) = (tab.node(&port.to_string()), words.map(String::from).collect());
            tab.send(Message::Act(Action::Command { node, argv }));
        }
        tab.skip(1000);
        report(&mut tab);
        send(&mut tab, WhatIfMessage::Choose("conf".into(), conf.into()));
        let title = cases(&mut tab).title;
        tab.session.update(Message::WhatIf(WhatIfMessage::Share));
        let link = share_dialog::share(&tab.session).and_then(|share| share.link).expect("a link");
        let (query, run) = link.split_at(link.find('#').expect("a run"));
        let content = Recording::read(run).expect("it opens").to_json() + query;
        assert!(!content.contains("hunter2") && !content.contains("wrong-one"));

        let mut browser = Browser::new();
        let mut other = Tab { session: browser.load_at(Some(run.into())), browser };
        other.browser.settle(&mut other.session);
        follow(&mut other, query.split_once('?').expect("options").1);
        assert_eq!(cases(&mut other).title, title);
    }
}

#[test]
fn above_the_size_limit_a_fix_is_looked_for_only_on_request() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("three-masters".into()));
    let [source, target] =
        [0, 1].map(|it| tab.world().availability().spans[it].owner.expect("served"));
    for (node, state, peer) in [(target, "importing", source), (source, "migrating", target)] {
        let peer = tab.world().node_id(peer).expect("it runs");
        for slot in 0..=100 {
            let line = format!("cluster setslot {slot} {state} {peer}");
            let argv = line.split(' ').map(String::from).collect();
            tab.send(Message::Act(Action::Command { node, argv }));
        }
    }
    tab.skip(1000);
    let view = report(&mut tab);
    assert!(view.progress.is_none() && view.fix.is_none(), "{view:?}");
    assert_has(&view.notes.join(" "), "only on request");
    press(&mut tab, &view.run, "Look for a fix");
    let asked = cases(&mut tab);
    assert_eq!(asked.title, view.title);
    assert!(asked.progress.is_some() || asked.fix.is_some(), "{asked:?}");
    assert!(asked.run.iter().all(|it| it.label != "Look for a fix"));
}
