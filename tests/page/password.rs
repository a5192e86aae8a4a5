//! A project as it is at work: a password, and servers that tell clients their names.

use crate::shell::{at_30_s, pass, say, shown};
use slotlab::compose::Files;
use slotlab::session::lab::Workbench;
use slotlab::session::{Msg, Session};
use slotlab::view;

fn project() -> Session {
    let file = include_str!("../testdata/compose/inner-names/docker-compose.yml");
    at_30_s(Workbench::new(Files::new().with("docker-compose.yml", file)))
}

/// The last line of the answer.
fn ask(session: &mut Session, line: &str) -> String {
    say(session, line);
    pass(session, 500);
    shown(session).pop().unwrap_or_default()
}

#[test]
fn whoever_takes_what_is_suggested_gets_a_key_written() {
    let mut session = project();
    for hindrance in ["NOAUTH", "Name or service not known"] {
        let answer = ask(&mut session, "set foo 1");
        assert!(answer.contains(hindrance), "{answer}");
        let suggested = view::of(&session).console.entry.ghost;
        assert!(suggested.ends_with("-a 's3cret!'"), "{suggested}");
        ask(&mut session, &suggested);
    }
    assert_eq!(ask(&mut session, "set foo 1"), "OK");
}

#[test]
fn docker_exec_has_the_variables_of_its_container() {
    let mut session = project();
    assert_eq!(ask(&mut session, "docker compose exec node-1 redis-cli ping"), "PONG");
    assert_eq!(
        ask(&mut session, "docker compose exec node-1 sh -c 'echo $REDISCLI_AUTH'"),
        "s3cret!"
    );
}

#[test]
fn whoever_has_logged_in_stays_so_at_another_node() {
    let mut session = project();
    assert_eq!(ask(&mut session, "auth s3cret!"), "OK");
    let other = session.run.as_ref().expect("it runs").servers()[2];
    session.update(Msg::OpenTerminal(other));
    assert_eq!(ask(&mut session, "set foo 1"), "OK");
}
