//! Restarting nodes at a new address, from the menu and the console.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_engine::export;
use slotlab_engine::script::fingerprint;
use slotlab_ui_protocol::messages::{ConsoleMessage, SelectionMessage};

#[test]
fn each_menu_item_does_what_its_command_does_and_survives_a_reload() {
    for (label, sentence) in [
        ("Restart at a new address", "You restarted 7001 at a new address"),
        ("Restart at a new address, without the disk", "at a new address, without its disk"),
        ("Restart all nodes at new addresses", "You restarted 6 nodes at new addresses"),
    ] {
        let (mut clicked, mut typed) = (Tab::new(), Tab::new());
        clicked.send(SelectionMessage::Pick(clicked.node("7001")));
        let items = view::menu_buttons(&clicked.session);
        let item = items.into_iter().find(|it| it.label == label).expect(label);
        clicked.send(item.message.expect("it is enabled"));
        assert_ne!(clicked.world().spec(), typed.world().spec());
        typed.send(ConsoleMessage::RunLine(item.commands.concat()));
        assert_eq!(clicked.world().spec(), typed.world().spec());
        for tab in [&clicked, &typed] {
            let shown = format!("{:?}", tab.view());
            assert_has(&shown, sentence);
            assert!(!shown.contains("redis-cli slotlab-new-address"));
        }
        let run = clicked.session.run.as_ref().expect("it runs");
        let log = run.log().iter().filter_map(|it| {
            slotlab_app::simulation::narration::view::log_sentence::of(Lang::En, run, it)
        });
        assert_has(&log.collect::<String>(), "7001 will start at 127.0.0.");
        let files = export::folder(&Files::new(), run.world(), run.log(), Lang::En);
        let (_, script) = files.iter().find(|(name, _)| *name == "lab.sh").expect("a script");
        assert_has(script, "skipped, Docker has no equivalent: new-address redis-master-1");
        clicked.skip(20_000);
        let before = fingerprint(clicked.world(), &[]);
        assert_eq!(fingerprint(clicked.reopened().world(), &[]), before);
    }
}
