//! Tests exporting a run as a readable text transcript, such as one pasted into a bug report.

use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_app::simulation::console::view::transcript;
use slotlab_app::simulation::run::replay::Replay;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PlaybackMessage};
use slotlab_ui_protocol::page::Page;

/// The file with the expected transcript.
const EXPECTED_FILE: &str = "tests/page/simulation/transcript.md";

#[test]
fn a_transcript_has_commands_replies_and_events() {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let start = session.run.as_ref().expect("it runs").start();
    session.playback.playing = false;
    session.update(PlaybackMessage::Seek(start.plus_micros(30_000_000)));
    let pass = |session: &mut Session, ms: i64| session.update(PlaybackMessage::SeekBy(ms * 1000));
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    session.update(ConsoleMessage::RunLine("docker ps -q | wc -l".into()));
    session.update(ConsoleMessage::RunLine("clear".into()));
    pass(&mut session, 1000);
    let ix =
        session.run.as_ref().and_then(|run| run.world().find("redis-master-2")).expect("a master");
    let argv = ["-p", "7001"].map(str::to_owned).into();
    let stdin = Some("set a 1\nget a\n".to_owned());
    session.update(Message::Act(Action::RunJob { at: Place::Host, argv, stdin }));
    pass(&mut session, 1000);
    session.update(Message::Act(Action::Kill(ix)));
    pass(&mut session, 10_000);
    let run = session.run.as_ref().expect("it runs");
    let told = transcript(Lang::En, run);
    // `REWRITE=1` records the current text, which must then be reviewed line by line.
    if std::env::var_os("REWRITE").is_some() {
        std::fs::write(EXPECTED_FILE, &told).expect("it can be written");
    }
    assert_eq!(told, std::fs::read_to_string(EXPECTED_FILE).expect("it is there"));

    // Replaying the recording gives the same transcript.
    let mut replay = Replay::new(session.recording().expect("it runs"));
    let again = loop {
        if let Some(run) = replay.play().expect("it can be played") {
            break run;
        }
    };
    assert_eq!(transcript(Lang::En, &again), told);
}

#[test]
fn an_empty_run_is_reported_as_empty() {
    let servers = "services:\n  one: {image: redis, command: redis-server --cluster-enabled yes}\n";
    let files = Files::new().with("compose.yaml", servers);
    let mut session = Session::new(Editor::new(files), Page::default());
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start));
    let told = transcript(Lang::En, session.run.as_ref().expect("it runs"));
    assert!(told.ends_with("\n\nNothing was typed or done yet.\n"), "{told}");
}
