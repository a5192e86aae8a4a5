//! Tests the console after a failure: a typed command reaches a node that can answer, at the time shown on the screen.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_app::labs::view::sidebar;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::seconds;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::console::PromptKey;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, ProjectMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{Page, Panel};

/// A master without a replica has failed, and one slot was lost.
const PRODUCTION: &str = "\
9f1c2a4be07d5c3f1b6a8de2470c95b3a1e6f0d4 10.12.4.21:6379@16379 myself,master - 0 1766018466000 12 connected 0-5460
1b7e40d2c9a35f8860de41b7fa2c6693d05e81ac 10.12.4.22:6379@16379 master - 0 1766018467120 9 connected 5461-9999 10001-10922
c40a9d7713ee5b2268fb0d1a94c7e5f2386ab09e 10.12.4.23:6379@16379 master,fail - 1766018391022 1766018388011 7 disconnected 10923-16383
e2d6a10f5b8c47932ca6f01de8b35794ac10d2f6 10.12.4.24:6379@16379 slave 9f1c2a4be07d5c3f1b6a8de2470c95b3a1e6f0d4 0 1766018466000 12 connected
77c3b5e9a0d148f26e9bc0f5124ad38b6e01f92d 10.12.4.25:6379@16379 slave 1b7e40d2c9a35f8860de41b7fa2c6693d05e81ac 0 1766018465110 9 connected";

fn visit() -> Session {
    Session::start(&BrowserState::default(), Page::default())
}

fn server(session: &Session, port: &str) -> ContainerIx {
    let run = session.run.as_ref().expect("it runs");
    let mut servers = run.servers().iter().copied();
    servers.find(|&ix| run.name_of(ix) == port).expect("there is such a server")
}

fn diagnostics(session: &Session) -> Vec<String> {
    sidebar::draw(session).diagnostics.into_iter().map(|diagnostic| diagnostic.message).collect()
}

fn pass(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

/// Types a line, and returns the last reply and the prompt after it.
fn say(session: &mut Session, line: &str) -> (String, String) {
    session.update(ConsoleMessage::Input(line.into()));
    session.update(ConsoleMessage::Submit);
    pass(session, 2);
    let entry = view::of(session).console.prompt;
    (entry.last_output.last().expect("it is answered").text(), entry.prompt)
}

/// A session in which a key was written, its master was killed, and a replica took over.
fn after_a_takeover() -> Session {
    let mut session = visit();
    assert_eq!(say(&mut session, "set score 42").0, "OK");
    session.update(Message::Act(Action::KillProcess(server(&session, "7001"))));
    pass(&mut session, 30);
    session
}

#[test]
fn the_prompt_follows_the_promoted_replica() {
    let mut session = after_a_takeover();
    let entry = view::of(&session).console.prompt;
    assert_eq!((entry.prompt.as_str(), entry.suggestion), ("127.0.0.1:7004> ", None));
    let answer = ("\"42\"".to_owned(), "127.0.0.1:7004> ".to_owned());
    assert_eq!(say(&mut session, "get score"), answer);
    // Before the takeover, the prompt was still on the old master.
    session.update(UndoMessage::Undo);
    session.update(UndoMessage::Undo);
    assert_eq!(view::of(&session).console.prompt.prompt, "127.0.0.1:7001> ");
    session.update(UndoMessage::Redo);
    session.update(UndoMessage::Redo);
    session.update(PlaybackMessage::Now);
    pass(&mut session, 30);
    // The user can still open a terminal on the dead node.
    session.update(ConsoleMessage::OpenTerminal(server(&session, "7001")));
    pass(&mut session, 1);
    assert_eq!(view::of(&session).console.prompt.prompt, "127.0.0.1:7001> ");
}

#[test]
fn reading_a_dead_masters_key_while_paused_causes_no_redirect_loop() {
    let button =
        |session: &Session| view::of(session).console.prompt.suggestion.map(|way| way.label);
    let mut session = visit();
    say(&mut session, "set score 42");
    session.update(Message::Act(Action::KillProcess(server(&session, "7001"))));
    pass(&mut session, 1);
    session.update(PlaybackMessage::TogglePlay);
    assert_eq!(button(&session).as_deref(), Some("Connect to 7002"));
    say(&mut session, "get score");
    assert_eq!(button(&session).as_deref(), Some("Keep playing"));
    // A key on another master is available at once.
    say(&mut session, "get name");
    assert_eq!(button(&session).as_deref(), Some("Connect to 7002"));
    say(&mut session, "get score");
    assert_eq!(button(&session).as_deref(), Some("Keep playing"));
    session.update(PlaybackMessage::TogglePlay);
    pass(&mut session, 30);
    assert_eq!(say(&mut session, "get score").0, "\"42\"");
}

#[test]
fn in_an_open_panel_the_connection_dies_as_it_does_in_a_terminal() {
    let mut session = visit();
    session.update(PageMessage::TogglePanel(Panel::Console));
    assert_eq!(say(&mut session, "set score 42").0, "OK");
    session.update(Message::Act(Action::KillProcess(server(&session, "7001"))));
    pass(&mut session, 30);
    let entry = view::of(&session).console.prompt;
    assert_eq!(entry.prompt, "127.0.0.1:7001> ");
    assert_eq!(entry.suggestion.expect("there is a way on").label, "Connect to 7004");
}

/// Seeks to the time at which the master was flagged `PFAIL`, through its row on the card.
fn look_back(session: &mut Session) -> Time {
    let at = view::summary(session).expect("it is told").rows[0].at.expect("it has a moment");
    session.update(PlaybackMessage::Seek(at));
    at
}

fn run_names(session: &Session) -> Vec<String> {
    view::of(session).timeline.label.all.into_iter().map(|run| run.name).collect()
}

#[test]
fn a_command_runs_at_the_displayed_moment() {
    let mut session = after_a_takeover();
    look_back(&mut session);
    assert_eq!(say(&mut session, "get score").0, "Error: Server closed the connection");
    assert!(say(&mut session, "get score").0.ends_with("7001: Connection refused"));
    let way = view::of(&session).console.prompt.suggestion.expect("others can be asked");
    assert_eq!(way.label, "Connect to 7002");
    assert_eq!(run_names(&session), ["Run 1: You killed 7001", "Run 2: You typed get score"]);
    pass(&mut session, 30);
    let back = view::of(&session).undo.toast.expect("there is time to read");
    assert_eq!(back.button, "Go to run 1");
    session.update(back.msg);
    assert_eq!(say(&mut session, "get score").0, "\"42\"");
    assert_eq!(run_names(&session).len(), 2, "it leads to the present");
}

#[test]
fn the_last_reply_explains_a_redirect_to_a_dead_node() {
    let mut session = after_a_takeover();
    look_back(&mut session);
    session.update(ConsoleMessage::Press(PromptKey::AcceptSuggestion));
    let last = say(&mut session, "get score").0;
    assert_eq!(last, "Redirected to 7001, which refused the connection.");
}

#[test]
fn runs_in_which_the_same_was_typed_are_told_apart_by_the_moment() {
    let mut session = after_a_takeover();
    say(&mut session, "get score");
    let at = look_back(&mut session);
    say(&mut session, "get score");
    let at = seconds(session.run.as_ref().expect("it runs").zero(), at);
    let names = run_names(&session);
    assert_eq!(names[1], format!("Run 2 ({at} s): You typed get score"));
    assert!(names[0].starts_with("Run 1 (") && !names[0].contains(&at), "{names:?}");
}

#[test]
fn no_key_is_said_to_type_a_suggestion_that_is_not_shown() {
    let mut session = visit();
    say(&mut session, "set score 42");
    pass(&mut session, 30);
    assert_eq!(view::of(&session).console.prompt.focused_hints[0].0, "→");
    session.update(PlaybackMessage::SeekBy(-5_000_000));
    let entry = view::of(&session).console.prompt;
    assert_eq!(
        (entry.placeholder.as_str(), entry.focused_hints[0].0),
        ("New run from this moment", "Esc")
    );
}

#[test]
fn a_pasted_cluster_with_holes_is_checked_and_repaired() {
    let mut session = visit();
    session.update(ProjectMessage::PasteDialog(PasteMessage::Text(PRODUCTION.into())));
    let description = view::of(&session).pasted.expect("it is open").summary;
    assert_eq!(
        description,
        "CLUSTER NODES: 5 nodes, 3 masters. Failed: 10.12.4.23. \
         5461 slots are unavailable because their master failed. 1 slot has no master."
    );
    session.update(ProjectMessage::PasteDialog(PasteMessage::Open));
    assert_eq!(
        diagnostics(&session),
        Vec::<String>::new(),
        "who knows the others needs nobody to join them"
    );
    pass(&mut session, 3);
    let ghost = |session: &Session| view::of(session).console.prompt.suggested_command;
    assert_eq!(ghost(&session), "redis-cli --cluster check 10.12.4.21:6379");
    let check = ghost(&session);
    say(&mut session, &check);
    // Wait until the attempt to connect to the dead server's machine times out.
    pass(&mut session, 5);
    assert_eq!(ghost(&session), "redis-cli --cluster fix 10.12.4.21:6379");
    let line = ghost(&session) + " --cluster-fix-with-unreachable-masters";
    say(&mut session, &line);
    pass(&mut session, 10);
    assert_eq!(ghost(&session), "yes");
    say(&mut session, "yes");
    pass(&mut session, 60);
    let served = session.run.as_ref().expect("it runs").world().availability().served();
    assert_eq!(served, 16384);
}

#[test]
fn a_project_whose_cluster_never_forms_has_had_no_failure() {
    let servers: String = (1..=3)
        .map(|n| {
            format!(
                "  cache-{n}:\n    image: redis:7.0.15\n    ports: [\"{}:6379\"]\n    \
                 command: redis-server --cluster-enabled yes --cluster-announce-ip 127.0.0.1\n",
                7000 + n
            )
        })
        .collect();
    let create = "  init:\n    image: redis:7.0.15\n    depends_on: [cache-1, cache-2, cache-3]\n    \
        command: sh -c \"sleep 1; redis-cli --cluster create cache-1:6379 cache-2:6379 \
        cache-3:6379 --cluster-yes\"\n";
    let files = Files::new().with("docker-compose.yml", format!("services:\n{servers}{create}"));
    let mut session = Session::new(Editor::new(files), Page::default());
    session.playback.playing = true;
    pass(&mut session, 20);
    let view = view::of(&session);
    assert_eq!(view::summary(&session), None);
    assert!(format!("{:?}", view.top_bar).contains("Creating the cluster"), "{:?}", view.top_bar);
    let description = diagnostics(&session);
    let about_it =
        description.iter().filter(|description| description.contains("127.0.0.1")).count();
    assert_eq!(about_it, 1, "one cause, one remark: {description:#?}");
}

#[test]
fn a_projects_folder_gives_the_lab_its_name_and_a_newer_file_takes_the_place_of_the_old_one() {
    let compose = "services:\n  one:\n    image: redis:7.0.15\n    \
        command: redis-server /etc/redis.conf\n    volumes: [./config/redis.conf:/etc/redis.conf]\n";
    let files = Files::new()
        .with("work/shop/docker-compose.yml", compose)
        .with("work/shop/config/redis.conf", "port 1\n");
    let mut session = visit();
    session.update(ProjectMessage::Files(FileChange::Import(files)));
    assert_eq!(view::of(&session).labs.name, "shop");
    let newer = Files::new().with("redis.conf", "port 2\n");
    session.update(ProjectMessage::Files(FileChange::Import(newer)));
    let files: Vec<(&str, &str)> = session.editor.files().iter().collect();
    assert_eq!(files[..2], [("config/redis.conf", "port 2\n"), ("docker-compose.yml", compose)]);
    assert_eq!(session.editor.parsed().lab.project, "shop");
}
