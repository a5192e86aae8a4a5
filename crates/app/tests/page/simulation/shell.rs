//! Tests the console by typing lines and checking what it shows.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_client_tools::compose::Files;
use slotlab_engine::sim::{Action, PlaceSet};
use slotlab_ui_protocol::messages::console::PromptKey;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PlaybackMessage, ShareMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, Page};

/// The tutorial's cluster some time after its creation, paused.
fn tutorial() -> Session {
    at_30_s(Editor::tutorial())
}

pub(crate) fn at_30_s(editor: Editor) -> Session {
    let mut session = Session::new(editor, Page::default());
    let start = session.run.as_ref().expect("it runs").start();
    session.playback.playing = false;
    session.update(PlaybackMessage::Seek(start.plus_micros(30_000_000)));
    session.update(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    session
}

/// Three servers on their own network that have not been joined into a cluster.
fn three_alone() -> Session {
    let servers: String = (1..=3)
        .map(|n| {
            format!("  node-{n}: {{image: redis, command: redis-server --cluster-enabled yes}}\n")
        })
        .collect();
    let files = Files::new().with("docker-compose.yml", format!("services:\n{servers}"));
    at_30_s(Editor::new(files))
}

pub(crate) fn shown(session: &Session) -> Vec<String> {
    let lines = view::of(session).console.lines;
    let printed = lines.iter().filter(|it| it.class != slotlab_ui_protocol::view::tip::TIP_CLASS);
    printed.map(|line| format!("{}{}", line.prompt, line.text())).collect()
}

/// Types a line and returns the new console lines.
pub(crate) fn say(session: &mut Session, line: &str) -> Vec<String> {
    let before = shown(session).len();
    session.update(ConsoleMessage::Input(line.to_owned()));
    session.update(ConsoleMessage::Submit);
    let after = shown(session);
    after[before.min(after.len())..].to_vec()
}

fn prompt(session: &Session) -> String {
    view::of(session).console.prompt.prompt
}

pub(crate) fn pass(session: &mut Session, ms: i64) {
    session.update(PlaybackMessage::SeekBy(ms * 1000));
}

#[test]
fn a_button_runs_a_command_and_its_reply_is_shown_above_the_prompt() {
    let mut session = tutorial();
    assert_eq!(view::of(&session).console.prompt.suggested_command, "set score 42");
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    let entry = view::of(&session).console.prompt;
    let answer: Vec<String> =
        entry.last_output.iter().map(|line| format!("{}{}", line.prompt, line.text())).collect();
    assert_eq!(answer, ["127.0.0.1:7001> set score 42", "OK"]);
    assert_eq!((entry.suggested_command.as_str(), entry.line.as_str()), ("get score", ""));
    session.update(ConsoleMessage::Press(PromptKey::Older));
    assert_eq!(view::of(&session).console.prompt.line, "set score 42", "it is in the history");
}

#[test]
fn enter_does_not_run_a_suggestion() {
    let mut session = tutorial();
    let entry = view::of(&session).console.prompt;
    assert_eq!((entry.suggested_command.as_str(), entry.focused_hints[0].0), ("set score 42", "→"));
    for suggest in [
        Message::Console(ConsoleMessage::Submit),
        Message::Console(ConsoleMessage::Press(PromptKey::Complete)),
    ] {
        session.update(ConsoleMessage::Input("  ".into()));
        session.update(ConsoleMessage::Input(String::new()));
        session.update(suggest);
        assert_eq!(view::of(&session).console.prompt.line, "set score 42", "it is typed, not run");
        assert_eq!(shown(&session), Vec::<String>::new());
    }
    session.update(ConsoleMessage::Submit);
    assert_eq!(shown(&session), ["127.0.0.1:7001> set score 42", "OK"]);
}

#[test]
fn enter_says_yes_to_no_question() {
    let mut session = three_alone();
    let create = view::of(&session).console.prompt.suggested_command;
    say(&mut session, &create);
    pass(&mut session, 2000);
    let entry = view::of(&session).console.prompt;
    assert!(entry.prompt.contains("(type 'yes' to accept)"), "{entry:?}");
    assert_eq!(entry.suggested_command, "yes");
    session.update(ConsoleMessage::Submit);
    assert_eq!(view::of(&session).console.prompt.line, "");
}

#[test]
fn a_shell_command_runs_at_any_prompt() {
    let mut session = tutorial();
    say(&mut session, "set score 42");
    let first = session.run.as_ref().expect("it runs").servers()[0];
    session.update(Message::Act(Action::KillProcess(first)));
    assert_eq!(say(&mut session, "redis-cli -p 7002 ping"), ["$ redis-cli -p 7002 ping", "PONG"]);
    assert_eq!(prompt(&session), "127.0.0.1:7001> ", "who was there has the keyboard again");
}

#[test]
fn a_node_that_is_down_is_followed_by_a_way_on() {
    let mut session = tutorial();
    say(&mut session, "set score 42");
    let first = session.run.as_ref().expect("it runs").servers()[0];
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 20_000);
    let said = say(&mut session, "get score");
    assert_eq!(said[1..], ["Error: Server closed the connection"], "{said:?}");
    let said = say(&mut session, "get score");
    assert_eq!(said[1..], ["Could not connect to Redis at 127.0.0.1:7001: Connection refused"]);
    let choice = view::of(&session).console.prompt.suggestion.expect("others answer");
    assert!(choice.reason.starts_with("7001 has been down since "), "{}", choice.reason);
    assert_eq!(choice.label, "Connect to 7004", "it has the key now");
    let before = shown(&session);
    session.update(ConsoleMessage::Press(PromptKey::AcceptSuggestion));
    assert_eq!(shown(&session), before, "nothing is asked again by itself");
    let entry = view::of(&session).console.prompt;
    assert_eq!((entry.prompt.as_str(), entry.line.as_str()), ("127.0.0.1:7004> ", "get score"));
    session.update(ConsoleMessage::Submit);
    let lines = shown(&session);
    assert_eq!(lines[before.len()], "127.0.0.1:7004> get score");
    assert_eq!(lines.last().map(String::as_str), Some("\"42\""));
}

#[test]
fn the_way_on_leads_to_the_same_node_for_as_long_as_that_one_answers() {
    let mut session = tutorial();
    let servers = session.run.as_ref().expect("it runs").servers().to_vec();
    let offered = |session: &Session| {
        view::of(session).console.prompt.suggestion.map(|choice| choice.label).unwrap_or_default()
    };
    // Its replica is the master now, and 7001 is down.
    session.update(Message::Act(Action::KillProcess(servers[0])));
    pass(&mut session, 20_000);
    say(&mut session, "redis-cli -c -p 7002");
    session.update(Message::Act(Action::KillProcess(servers[1])));
    let first = offered(&session);
    assert_eq!(first, "Connect to 7003");
    session.update(Message::Act(Action::Start(servers[0])));
    for _ in 0..40 {
        pass(&mut session, 500);
        assert_eq!(offered(&session), first);
    }
    session.update(Message::Act(Action::KillProcess(servers[2])));
    assert_ne!(offered(&session), first);
}

#[test]
fn into_a_node_that_is_cut_off_leads_docker_exec() {
    let mut session = tutorial();
    let first = session.run.as_ref().expect("it runs").servers()[0];
    assert_eq!(view::of(&session).console.access_commands, Vec::<String>::new());
    session.update(OperationMessage::Isolate(first));
    let inside = "docker exec -it redis-master-1 redis-cli -c -p 7001";
    assert_eq!(view::of(&session).console.access_commands, [inside]);
    session.update(ConsoleMessage::OpenTerminal(first));
    let choice = view::of(&session).console.prompt.suggestion.expect("7002 answers");
    assert_eq!(
        choice.container_access,
        Some(("Connect from its side".to_owned(), inside.to_owned()))
    );
    session.update(ConsoleMessage::RunLine(inside.into()));
    assert_eq!(say(&mut session, "ping").last().map(String::as_str), Some("PONG"));
    assert_eq!(view::of(&session).console.prompt.suggestion, None, "from there it answers");
}

#[test]
fn a_blocked_client_names_its_node_and_can_switch_to_another() {
    let mut session = tutorial();
    say(&mut session, "set score 42");
    let first = session.run.as_ref().expect("it runs").servers()[0];
    let cut = Action::partition(PlaceSet::of([first]), PlaceSet::all_but([first]), true);
    session.update(Message::Act(cut));
    say(&mut session, "get score");
    let entry = view::of(&session).console.prompt;
    assert_eq!(
        (entry.busy, entry.placeholder.as_str()),
        (true, "Waiting for 7001. Ctrl-C cancels.")
    );
    let choice = entry.suggestion.expect("7002 answers");
    assert!(choice.reason.starts_with("7001 has been unreachable since "), "{}", choice.reason);
    assert_eq!(choice.label, "Connect to 7002");
    // Until a replica takes over, the same command would only be redirected to 7001 again.
    session.update(ConsoleMessage::Press(PromptKey::AcceptSuggestion));
    assert_eq!(prompt(&session), "127.0.0.1:7002> ");
    session.update(UndoMessage::Undo);
    let said = say(&mut session, "get score");
    assert_eq!(said.last().map(String::as_str), Some("\"42\""), "without the cut it answers");
}

#[test]
fn a_waiting_command_is_sent_again_after_the_failover() {
    let mut session = tutorial();
    say(&mut session, "set score 42");
    let first = session.run.as_ref().expect("it runs").servers()[0];
    session.update(Message::Act(Action::Pause(first)));
    say(&mut session, "get score");
    let choice = view::of(&session).console.prompt.suggestion.expect("7002 answers");
    assert!(choice.reason.starts_with("7001 has been frozen since "), "{}", choice.reason);
    pass(&mut session, 20_000);
    session.update(ConsoleMessage::Press(PromptKey::AcceptSuggestion));
    session.update(ConsoleMessage::Submit);
    let lines = shown(&session);
    assert_eq!(lines.last().map(String::as_str), Some("\"42\""), "{lines:?}");
    assert!(!view::of(&session).console.prompt.busy);
}

#[test]
fn exit_leads_to_a_shell_and_redis_cli_back() {
    let mut session = tutorial();
    say(&mut session, "ping");
    say(&mut session, "exit");
    assert_eq!(prompt(&session), "$ ");
    assert_eq!(
        say(&mut session, "get score"),
        [
            "$ get score",
            "get: command not found",
            "That is a Redis command. Try: redis-cli -c -p 7001 get score"
        ]
    );
    assert_eq!(view::of(&session).console.prompt.suggested_command, "redis-cli -c -p 7001");
    say(&mut session, "redis-cli -c -p 7003");
    assert_eq!(prompt(&session), "127.0.0.1:7003> ");
    session.update(ConsoleMessage::Press(PromptKey::EndOfInput));
    assert_eq!(prompt(&session), "$ ");
}

#[test]
fn an_unknown_command_lists_the_available_ones() {
    let mut session = tutorial();
    session.update(ConsoleMessage::Press(PromptKey::EndOfInput));
    let said = say(&mut session, "kubectl get pods");
    assert_eq!(said[1], "kubectl: not simulated. Type docker help to see what you can run.");
    let help = say(&mut session, "help");
    assert!(help.iter().any(|line| line.starts_with("docker compose ps [-a] ")), "{help:?}");
}

#[test]
fn addresses_are_shown_before_there_is_a_cluster_and_it_can_be_made_with_one_key() {
    let mut session = three_alone();
    let entry = view::of(&session).console.prompt;
    let addresses = "172.18.0.2:6379 172.18.0.3:6379 172.18.0.4:6379";
    assert_eq!(entry.last_output[0].text(), format!("Servers: {}", addresses.replace(' ', "  ")));
    let create = format!("redis-cli --cluster create {addresses} --cluster-replicas 0");
    assert_eq!(entry.suggested_command, create);
    session.update(ConsoleMessage::RunLine(create));
    assert!(
        prompt(&session).starts_with("Can I set the above configuration?"),
        "{}",
        prompt(&session)
    );
    assert_eq!(view::of(&session).console.prompt.suggested_command, "yes");
    say(&mut session, "");
    assert!(prompt(&session).starts_with("Can I set"), "nobody has said anything");
    say(&mut session, "yes");
    pass(&mut session, 5000);
    assert_eq!(shown(&session).last().map(String::as_str), Some("[OK] All 16384 slots covered."));
}

#[test]
fn names_are_looked_up_in_the_network_from_which_they_are_called() {
    let mut session = three_alone();
    assert_eq!(
        say(&mut session, "docker exec slotlab-node-1-1 redis-cli -h node-2 ping"),
        ["$ docker exec slotlab-node-1-1 redis-cli -h node-2 ping", "PONG"]
    );
    assert_eq!(
        say(&mut session, "docker compose exec node-3 redis-cli -h node-1 echo hello")[1..],
        ["\"hello\""]
    );
    say(&mut session, "docker exec -it slotlab-node-2-1 bash");
    assert!(prompt(&session).ends_with(":/data# "), "{}", prompt(&session));
    assert_eq!(say(&mut session, "redis-cli -h node-3 ping")[1..], ["PONG"]);
    assert_eq!(say(&mut session, "hostname -i")[1..], ["172.18.0.3"]);
    say(&mut session, "exit");
    assert!(prompt(&session).ends_with("> "), "{}", prompt(&session));
}

#[test]
fn containers_are_listed_as_docker_lists_them() {
    let mut session = tutorial();
    assert_eq!(
        say(&mut session, "docker compose ps redis-master-1 redis-master-2"),
        [
            "$ docker compose ps redis-master-1 redis-master-2",
            "NAME             IMAGE          COMMAND                  SERVICE          CREATED          STATUS          PORTS",
            "redis-master-1   redis:7.0.15   \"docker-entrypoint.s…\"   redis-master-1   29 seconds ago   Up 29 seconds   6379/tcp, 0.0.0.0:7001-7006->7001-7006/tcp",
            "redis-master-2   redis:7.0.15   \"docker-entrypoint.s…\"   redis-master-2   29 seconds ago   Up 28 seconds   ",
        ]
    );
    assert_eq!(say(&mut session, "docker ps -a | grep cluster_entry | wc -l")[1..], ["1"]);
    let masters = "redis-cli -p 7001 cluster nodes | grep master | head -2 | wc -l";
    assert_eq!(say(&mut session, masters)[1..], ["2"]);
}

#[test]
fn a_list_of_containers_has_the_form_that_was_asked_for() {
    let mut session = tutorial();
    let said = say(&mut session, "docker ps --format '{{.Names}}: {{.Ports}}'");
    assert_eq!(said[1..3], ["redis-replica-3: ", "redis-replica-2: "]);
    let said = say(&mut session, "docker compose ps --format 'table {{.Service}}\\t{{ .Status }}'");
    assert_eq!(said[1], "SERVICE           STATUS");
    assert!(said[2].starts_with("redis-master-1    Up "), "{said:?}");
    let said = say(&mut session, "docker ps --format json");
    assert!(said[1].starts_with("docker ps --format json: not simulated."), "{said:?}");
}

#[test]
fn a_nodes_label_as_a_container_name_gets_the_real_name() {
    let mut session = tutorial();
    let said = say(&mut session, "docker kill 7001 7005 nobody");
    let names = "Docker names: 7001 → redis-master-1, 7005 → redis-replica-2";
    assert_eq!(said[4], names);
    let said = say(&mut session, "docker compose stop 7002");
    let name = "Docker name: 7002 → redis-master-2";
    assert_eq!(said[1..], ["no such service: 7002", name]);
}

#[test]
fn a_service_is_stopped_and_started_as_in_a_terminal() {
    let mut session = tutorial();
    let said = say(&mut session, "docker compose stop redis-replica-1");
    assert_eq!(said[1], "[+] Stopping 0/1");
    pass(&mut session, 500);
    let lines = shown(&session);
    assert!(lines[lines.len() - 2] == "[+] Stopping 1/1", "{lines:?}");
    assert!(lines[lines.len() - 1].starts_with(" ✔ Container redis-replica-1  Stopped "));
    let said = say(&mut session, "docker kill redis-replica-1 nobody");
    let refused = "Error response from daemon: Cannot kill container: ";
    assert_eq!(said[1], format!("{refused}nobody: No such container: nobody"));
    assert!(said[2].starts_with(&format!("{refused}redis-replica-1: Container ")), "{said:?}");
    assert!(said[2].ends_with(" is not running"), "{said:?}");
    say(&mut session, "docker start redis-replica-1");
    pass(&mut session, 2000);
    assert_eq!(shown(&session).last().map(String::as_str), Some("redis-replica-1"));
    assert_eq!(say(&mut session, "docker compose stop nobody")[1..], ["no such service: nobody"]);
}

#[test]
fn down_removes_all_and_up_makes_it_anew() {
    let mut session = tutorial();
    say(&mut session, "set score 42");
    say(&mut session, "docker compose down");
    pass(&mut session, 3000);
    let lines = shown(&session);
    let row = |left: &str| lines.iter().any(|line| line.starts_with(left));
    assert!(row("[+] Running 8/8"), "{lines:?}");
    assert!(row(" ✔ Container redis-master-1       Removed "), "{lines:?}");
    assert!(lines.last().is_some_and(|line| line.starts_with(" ✔ Network config_default")));
    assert_eq!(say(&mut session, "docker ps -a | wc -l")[1..], ["1"], "the head of the table");
    assert_eq!(
        say(&mut session, "docker compose down")[1..],
        ["Warning: No resource found to remove for project \"config\"."]
    );
    assert_eq!(
        say(&mut session, "docker start redis-master-1")[1..],
        ["Error response from daemon: No such container: redis-master-1"]
    );
    assert_eq!(view::of(&session).top_bar.state, "No cluster yet");
    say(&mut session, "docker compose up -d");
    pass(&mut session, 30_000);
    assert_eq!(view::of(&session).top_bar.state, "Cluster ok", "its entry made a new cluster");
    assert_eq!(say(&mut session, "redis-cli -c -p 7001 dbsize")[1..], ["(integer) 0"]);
    session.update(UndoMessage::Undo);
    session.update(UndoMessage::Undo);
    assert_eq!(say(&mut session, "redis-cli -c -p 7001 get score")[1..], ["\"42\""]);
}

#[test]
fn a_named_volume_outlives_down_unless_it_is_told_otherwise() {
    let service = "{image: redis, volumes: [data:/data]}";
    let text = format!("services:\n  one: {service}\nvolumes:\n  data:\n");
    let mut session = at_30_s(Editor::new(Files::new().with("docker-compose.yml", text)));
    session.update(ConsoleMessage::Press(PromptKey::EndOfInput));
    let mut run = |line: &str| {
        let said = say(&mut session, line);
        pass(&mut session, 3000);
        (said[1..].to_vec(), shown(&session))
    };
    run("docker compose exec one redis-cli set a 1");
    let (_, lines) = run("docker compose down");
    assert!(!lines.iter().any(|line| line.contains("Volume")), "{lines:?}");
    run("docker compose up -d");
    assert_eq!(run("docker compose exec one redis-cli get a").0, ["\"1\""]);
    let (_, lines) = run("docker compose down -v");
    assert!(lines.iter().any(|line| line.starts_with(" ✔ Volume slotlab_data")), "{lines:?}");
    run("docker compose up -d");
    assert_eq!(run("docker compose exec one redis-cli get a").0, ["(nil)"]);
}

#[test]
fn ctrl_c_ends_what_listens_and_the_node_answers_again() {
    let mut session = tutorial();
    say(&mut session, "monitor");
    assert!(view::of(&session).console.prompt.busy);
    session.update(ConsoleMessage::Press(PromptKey::Interrupt));
    pass(&mut session, 10);
    assert_eq!(say(&mut session, "ping")[1..], ["PONG"]);
}

#[test]
fn ctrl_c_is_seen_and_leaves_the_prompt_where_it_was() {
    let mut session = tutorial();
    // `name` is in a slot of 7002, which the prompt follows.
    say(&mut session, "set name Kim");
    assert_eq!(prompt(&session), "127.0.0.1:7002> ");
    let second = session.run.as_ref().expect("it runs").servers()[1];
    session.update(OperationMessage::Isolate(second));
    say(&mut session, "get name");
    assert_eq!(prompt(&session), "", "it waits");
    session.update(ConsoleMessage::Press(PromptKey::Interrupt));
    let lines = shown(&session);
    assert_eq!(lines[lines.len() - 2..], ["127.0.0.1:7002> get name", "^C"]);
    assert_eq!(prompt(&session), "127.0.0.1:7002> ");
}

#[test]
fn a_button_is_obeyed_while_something_else_has_the_keyboard() {
    let mut session = tutorial();
    say(&mut session, "monitor");
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    let lines = shown(&session);
    assert!(lines.iter().any(|line| line == "127.0.0.1:7001> set score 42"), "{lines:?}");
    assert!(lines.iter().any(|line| line == "OK"), "{lines:?}");
}

#[test]
fn undo_reverses_a_docker_command() {
    let mut session = tutorial();
    say(&mut session, "docker kill redis-master-3");
    session.update(UndoMessage::Undo);
    assert_eq!(shown(&session), Vec::<String>::new());
    assert_eq!(say(&mut session, "redis-cli -p 7003 ping")[1..], ["PONG"]);
}

#[test]
fn a_shared_moment_shows_what_the_shell_said_without_carrying_it() {
    let mut session = tutorial();
    say(&mut session, "docker compose ps");
    say(&mut session, "docker exec -it redis-master-2 sh");
    say(&mut session, "redis-cli -p 7003 dbsize");
    let (before, at) = (shown(&session), prompt(&session));
    let link = session.recording().expect("it runs").to_link();
    let mut other = Session::new(Editor::tutorial(), Page::default());
    other.update(ShareMessage::Open(link));
    while other.is_opening() {
        other.update(Message::Frame { elapsed: 0 });
    }
    other.update(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    assert_eq!(shown(&other), before);
    assert_eq!(prompt(&other), at);
}

#[test]
fn tab_knows_commands_options_and_the_names_of_this_lab() {
    let mut session = tutorial();
    let mut tab = |line: &str| {
        session.update(ConsoleMessage::Input(line.to_owned()));
        session.update(ConsoleMessage::Press(PromptKey::Complete));
        let line = session.console.line_editor.line.clone();
        session.update(ConsoleMessage::Input(String::new()));
        line
    };
    assert_eq!(tab("getr"), "getrange");
    assert_eq!(tab("docker comp"), "docker compose");
    assert_eq!(tab("docker compose stop redis-m"), "docker compose stop redis-master-1");
    assert_eq!(tab("docker kill 7001"), "docker kill redis-master-1", "as the ring calls it");
    assert_eq!(tab("redis-cli -p 700"), "redis-cli -p 7001");
    assert_eq!(tab("redis-cli --cluster ch"), "redis-cli --cluster check");
}
