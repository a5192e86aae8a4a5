//! Log entries of the actions and events that the released types have no variant for.

use super::{Lab, MASTER, OTHER};
use slotlab::client::ClientConfig;
use slotlab::i18n::Lang;
use slotlab::model::application::ApplicationSpec;
use slotlab::model::writer::Writer;
use slotlab::primitives::Millis;
use slotlab::script::sentence;
use slotlab::sim::entry::kind::{EntryExt, EntryKind};
use slotlab::sim::{Action, Life, Place, What};

#[test]
fn an_action_that_is_stored_as_a_job_is_logged_in_words_and_keeps_its_encoding() {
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
        assert_eq!(lab.log[0].what, What::Action(action));
    }
}

#[test]
fn an_event_has_its_own_sentence_and_keeps_its_released_form() {
    for (action, expected, released) in [
        (Action::LosePower(vec![MASTER]), "7001 lost power", Life::Exited(255)),
        (
            Action::new_address(&[MASTER], true),
            "7001 will start at 127.0.0.",
            Life::RestartPlanned { in_ms: 3000 },
        ),
    ] {
        let mut lab = Lab::new();
        lab.act(&action);
        let entry = lab.log.iter().find(|it| it.what == What::Life(released)).expect(expected);
        let EntryKind::Event(event) = entry.kind() else { panic!("{entry:?}") };
        let text = event.sentence(Lang::En, "7001", &|id| id.to_string());
        assert!(text.starts_with(expected), "{text}");
    }
}
