//! Tests running `redis-cli --cluster` in the page's console, including answering its prompts.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_ui_protocol::messages::{ConsoleMessage, PlaybackMessage};
use slotlab_ui_protocol::page::{ConsoleTab, Page};
use slotlab_ui_protocol::view::console::TextStyle;

/// The tutorial's cluster, a while after it was made.
fn session() -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::TogglePlay);
    session.update(PlaybackMessage::Seek(start.plus_micros(30_000_000)));
    session.update(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    session
}

fn type_line(session: &mut Session, line: &str) {
    session.update(ConsoleMessage::Input(line.to_owned()));
    session.update(ConsoleMessage::Submit);
}

/// The last `count` lines of the console, each with its prompt.
fn last(session: &Session, count: usize) -> Vec<String> {
    let lines = view::of(session).console.lines;
    let shown = lines.iter().map(|line| format!("{}{}", line.prompt, line.text()));
    let shown: Vec<String> = shown.collect();
    shown[shown.len().saturating_sub(count)..].to_vec()
}

#[test]
fn a_reshard_asks_in_the_console_and_is_answered_there() {
    let mut session = session();
    type_line(&mut session, "redis-cli --cluster reshard 127.0.0.1:7001 --cluster-from all");
    assert_eq!(last(&session, 1), ["How many slots do you want to move (from 1 to 16384)? "]);
    type_line(&mut session, "1");
    assert_eq!(
        last(&session, 2),
        [
            "How many slots do you want to move (from 1 to 16384)? 1",
            "What is the receiving node ID? "
        ]
    );
    type_line(&mut session, "nobody");
    assert_eq!(
        last(&session, 2),
        [
            "What is the receiving node ID? nobody",
            "*** The specified node (nobody) is not known or not a master, please retry."
        ]
    );
    // It has ended; what is typed now goes to the node again.
    type_line(&mut session, "PING");
    assert_eq!(last(&session, 2), ["127.0.0.1:7001> PING", "PONG"]);
}

#[test]
fn the_command_line_stands_above_what_it_prints() {
    let mut session = session();
    type_line(&mut session, "redis-cli --cluster call 127.0.0.1:7001 PING");
    let lines = last(&session, 8);
    assert_eq!(
        lines[..3],
        [
            "$ redis-cli --cluster call 127.0.0.1:7001 PING",
            ">>> Calling PING",
            "127.0.0.1:7001: PONG"
        ]
    );
}

#[test]
fn its_lines_have_the_colours_of_a_terminal() {
    let mut session = session();
    type_line(&mut session, "redis-cli --cluster check 127.0.0.1:7001");
    session.update(PlaybackMessage::SeekBy(1_000_000));
    let lines = view::of(&session).console.lines;
    let styles_of = |start: &str| -> Vec<TextStyle> {
        let line = lines.iter().find(|line| line.text().starts_with(start)).expect(start);
        line.spans.iter().map(|span| span.style).collect()
    };
    assert_eq!(styles_of(">>> Performing Cluster Check"), [TextStyle::Bold]);
    assert_eq!(styles_of("M: "), [TextStyle::Plain]);
    assert_eq!(styles_of("[OK] All nodes agree"), [TextStyle::Green]);
}

#[test]
fn container_output_has_no_colours() {
    let mut session = session();
    session.update(ConsoleMessage::ShowTab(ConsoleTab::Compose));
    let lines = view::of(&session).console.lines;
    let styles = lines.iter().flat_map(|line| &line.spans).map(|span| span.style);
    assert!(styles.into_iter().all(|style| style == TextStyle::Plain));
}
