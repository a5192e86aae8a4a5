//! The empty lab names the next step, and gives one diagnosis for each cause.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_ui_protocol::messages::ProjectMessage;
use slotlab_ui_protocol::messages::lab::EMPTY_LAB;

const COMPOSE: &str = include_str!("../../../../../www/labs/tutorial-6/docker-compose.yml");
const CONF: &str =
    "port 7001\ncluster-enabled yes\ncluster-config-file n-7001.conf\ncluster-node-timeout 7001\n";

#[track_caller]
fn follow(tab: &mut Tab, description: &str) {
    assert_has(&view::full_text(&tab.session), description);
    tab.send(view::card_buttons(&tab.session).remove(0).message.expect("enabled"));
}

fn with_one_conf(compose: &str) -> Tab {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab(EMPTY_LAB.into()));
    follow(&mut tab, "Compose file");
    follow(&mut tab, "docker-compose.yml is empty");
    tab.send(ProjectMessage::Edit { file: "docker-compose.yml".into(), text: compose.into() });
    assert_has(&view::full_text(&tab.session), "6 configuration files");
    tab.send(ProjectMessage::PasteInPrompt { text: CONF.into(), before: String::new() });
    tab
}

#[test]
fn five_missing_files_are_one_error_that_copies_fix() {
    let mut tab = with_one_conf(COMPOSE);
    let diagnostics = slotlab_app::labs::view::sidebar::draw(&tab.session).diagnostics;
    assert_has(&diagnostics[0].message, "5 configuration files");
    assert_eq!(
        diagnostics.iter().filter(|it| it.severity == "error").count(),
        1,
        "{diagnostics:#?}"
    );
    tab.say("docker-compose up -d");
    follow(&mut tab, "5 configuration files");
    let copy = tab.session.editor.files().get("redis-replica-3.conf");
    assert_eq!(copy, Some(CONF.replacen("7001", "7006", 2).as_str()));
    follow(&mut tab, "Boot again");
    tab.play(8);
    assert_eq!(tab.world().availability().served(), 16384);
    assert!(!view::card(&tab.session).title.contains("Set up"));
}

#[test]
fn nodes_that_nobody_connects_get_the_create_command() {
    let mut tab = with_one_conf(COMPOSE.split("  redis_cluster_entry:").next().expect("servers"));
    follow(&mut tab, "5 configuration files");
    follow(&mut tab, "files are ready");
    tab.play(5);
    follow(&mut tab, "6 nodes are running, but they are not a cluster");
    tab.play(8);
    assert_eq!(tab.world().availability().served(), 16384);
}
