//! Tests the export of a run that was made in the page.

use slotlab_app::Session;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_engine::export;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message};
use slotlab_ui_protocol::page::Page;

/// Lines typed in the page are exported as the lines that one would type with real servers.
#[test]
fn typed_lines_are_typed_again() {
    let mut session = Session::start(&BrowserState::default(), Page::default());
    for line in [
        "set cart:1 it's",
        "get cart:1",
        "redis-cli -p 7002 dbsize",
        "redis-cli --cluster call 127.0.0.1:7001 ping",
        "redis-cli --cluster del-node 127.0.0.1:7001 0",
        "docker kill redis-master-3",
        "docker start redis-master-3",
    ] {
        session.update(ConsoleMessage::Input(line.into()));
        session.update(ConsoleMessage::Submit);
        (0..40).for_each(|_| session.update(Message::Frame { elapsed: 50_000 }));
    }
    let run = session.run.as_ref().expect("it runs");
    let files = export::folder(&Files::new(), run.world(), run.log(), Lang::En);
    let (_, script) = files.iter().find(|(name, _)| name == "lab.sh").expect("a script");
    let does = |line: &str| Some(line.strip_prefix("at ")?.split_once(' ')?.1.to_owned());
    assert_eq!(
        script.lines().filter_map(does).collect::<Vec<_>>(),
        [
            r"typed 'set cart:1 it'\''s' cli -c -p 7001",
            "typed 'get cart:1' cli -c -p 7001",
            "cli -p 7002 dbsize",
            "cli --cluster call 127.0.0.1:7001 ping",
            "cli --cluster del-node 127.0.0.1:7001 0",
            "docker kill redis-master-3",
            "start redis-master-3 redis-master-3",
        ]
    );
}
