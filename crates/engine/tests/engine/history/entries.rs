//! Log entries of the actions that start programs, and of power losses and new addresses.

use super::{Lab, MASTER, OTHER};
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::writer::Writer;
use slotlab_common::primitives::Millis;
use slotlab_engine::script::sentence;
use slotlab_engine::sim::{Action, ContainerEvent, Entry, EntryKind, Place};

#[test]
fn an_action_with_long_arguments_is_logged_in_words() {
    let (tag, credentials) = ("a".into(), vec!["secret".into()]);
    let writer = Writer { tag, nodes: vec![MASTER], interval: Millis(10), wait: 0, credentials };
    let client = ClientConfig::parse("lettuce:6.8").expect("a preset");
    let application = ApplicationSpec::new(client, vec![MASTER]);
    let copy = Action::mount_files(vec![("/a.conf".into(), Some("port 1".into()))]).remove(0);
    let mut lab = Lab::new();
    for (action, expected) in [
        (writer.start(Place::Host), r#"start a writer on the host for the hash tag "a""#),
        (application.start(Place::Host), "start an application on the host with lettuce:6.8"),
        (Action::script(Place::Container(MASTER), "echo 1"), r#"run "echo 1" in 7001"#),
        (Action::script_job(Place::Host, "echo 1"), r#"run "echo 1" on the host"#),
        (copy, "update files on the host: /a.conf"),
        (Action::new_address(&[MASTER], true), "restart 7001 at a new address"),
        (Action::new_address(&[OTHER], false), "restart 7002 at a new address, with an empty disk"),
    ] {
        lab.log.clear();
        lab.act(&action);
        assert_eq!(sentence(&lab.world, &lab.log[0]), format!("you: {expected}"));
        assert_eq!(lab.log[0].kind, EntryKind::Action(action));
    }
}

#[test]
fn a_power_loss_is_logged_as_an_exit_with_code_255() {
    let mut lab = Lab::new();
    lab.act(&Action::LosePower(vec![MASTER]));
    let entry = lab
        .log
        .iter()
        .find(|it| it.kind == EntryKind::Container(ContainerEvent::PowerLost))
        .expect("it is logged");
    assert_eq!(entry.exit_code(), Some(255));
    assert_eq!(sentence(&lab.world, entry), "7001: exited (255)");
}

#[test]
fn a_new_address_is_logged_as_a_planned_restart() {
    let mut lab = Lab::new();
    lab.act(&Action::new_address(&[MASTER], true));
    let is_assigned = |it: &&Entry| {
        matches!(it.kind, EntryKind::Container(ContainerEvent::NewAddressAssigned { .. }))
    };
    let entry = lab.log.iter().find(is_assigned).expect("it is logged");
    assert_eq!(sentence(&lab.world, entry), "7001: will be restarted in 3000 ms");
}
