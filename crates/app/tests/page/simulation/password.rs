//! Tests the console with a production-like project, which has a password and servers that announce hostnames.

use crate::simulation::shell::{at_30_s, pass, say, shown};
use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_client_tools::compose::Files;
use slotlab_ui_protocol::messages::{ConsoleMessage, PageMessage};

const FILE: &str =
    include_str!("../../../../../tests/testdata/compose/inner-names/docker-compose.yml");

fn project(file: &str) -> Session {
    at_30_s(Editor::new(Files::new().with("docker-compose.yml", file)))
}

/// Types a line and returns the last line of its output.
fn ask(session: &mut Session, line: &str) -> String {
    say(session, line);
    pass(session, 500);
    shown(session).pop().unwrap_or_default()
}

#[test]
fn the_prompt_stays_in_its_container_when_it_changes_its_node() {
    let mut session = project(FILE);
    ask(&mut session, "docker compose exec node-1 redis-cli -c");
    session
        .update(ConsoleMessage::OpenTerminal(session.run.as_ref().expect("it runs").servers()[1]));
    assert_eq!(ask(&mut session, "set foo 1"), "OK");
}

#[test]
fn suggested_commands_work_from_the_host() {
    for (words, hindrance) in [("", "NOAUTH"), ("-a 's3cret!'", "Name or service not known")] {
        let mut session = project(FILE);
        ask(&mut session, &format!("redis-cli -c -p 7001 {words}"));
        let answer = ask(&mut session, "set foo 1");
        assert!(answer.contains(hindrance), "{answer}");
        let suggested = view::of(&session).console.prompt.suggested_command;
        ask(&mut session, &suggested);
        assert_eq!(ask(&mut session, "set foo 1"), "OK", "after {suggested}");
    }
}

#[test]
fn docker_exec_has_the_variables_of_its_container() {
    let mut session = project(FILE);
    assert_eq!(ask(&mut session, "docker compose exec node-1 redis-cli ping"), "PONG");
    assert_eq!(
        ask(&mut session, "docker compose exec node-1 sh -c 'echo $REDISCLI_AUTH'"),
        "s3cret!"
    );
}

#[test]
fn the_login_is_kept_when_the_prompt_changes_its_node() {
    let mut session = project(&FILE.replacen("REDISCLI_AUTH", "UNUSED", 3));
    assert_eq!(ask(&mut session, "auth s3cret!"), "OK");
    let other = session.run.as_ref().expect("it runs").servers()[2];
    session.update(ConsoleMessage::OpenTerminal(other));
    assert_eq!(ask(&mut session, "set foo 1"), "OK");
}

#[test]
fn the_first_step_leads_past_a_password() {
    let mut session = at_30_s(Editor::tutorial());
    ask(&mut session, "redis-cli --cluster call 127.0.0.1:7001 config set requirepass s3cret");
    ask(&mut session, "redis-cli -c -p 7001");
    session.update(PageMessage::Steps(true));
    let button = view::tour(&session).expect("the tour offers keys").actions.remove(0).button;
    session.update(button.message.expect("it is enabled"));
    pass(&mut session, 3000);
    assert_eq!(view::of(&session).data.totals.served, 300);
}
