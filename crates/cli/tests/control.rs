//! The control port of `slotlab serve`.

use crate::support::needs::{Need, skipped};
use crate::support::{Real, Served, ask, ports, slotlab, talk, text};

#[test]
fn the_control_port_answers_while_no_server_runs() {
    let control = ports::free("127.0.0.1", 1);
    let served =
        Served::start(1, &["--empty", "--speed", "20", "--control-port", &control.to_string()]);
    let port = served.port;
    let stop = format!("SLOTLAB sh 'redis-cli -p {port} shutdown nosave; sleep 3; echo stopped'");
    assert!(ask(port, &stop).ends_with("stopped"));
    assert!(ask(control, "GET a").contains("only SLOTLAB commands"));
    assert_eq!(ask(control, "CLUSTER INFO"), "");
    assert_eq!(ask(control, "*x"), "-ERR Protocol error");
    assert_eq!(ask(control, &format!("SLOTLAB START {port}")), "+OK");
    assert_eq!(ask(port, "PING"), "+PONG");
}

#[test]
fn the_control_port_cannot_be_that_of_a_server() {
    let port = ports::free("127.0.0.1", 1).to_string();
    let (code, _, err) =
        slotlab(&["serve", "--nodes", "1", "--empty", "--port", &port, "--control-port", &port]);
    assert!(code == 1 && err.contains("is the port of a server"), "{err}");
}

#[test]
fn a_node_at_a_new_address_keeps_its_real_port() {
    let served = Served::start(3, &["--speed", "20"]);
    let (first, last) = (served.port, served.port + 2);
    assert_eq!(ask(first, &format!("SLOTLAB NEW-ADDRESS {last}")), "+OK");
    let inside = ask(first, &format!("SLOTLAB sh 'sleep 10; redis-cli -p {first} get a'"));
    assert!(inside.contains("MOVED 15495") && !inside.contains("127.0.0.1:"), "{inside}");
    assert_eq!(ask(first, "GET a"), format!("-MOVED 15495 127.0.0.1:{last}"));
    assert_eq!(ask(last, "SET a 1"), "+OK");
}

#[test]
fn a_connection_that_speaks_http_is_closed_as_in_redis() {
    if skipped(&[Need::Server]) {
        return;
    }
    let (real, control) = (Real::start(1, false), ports::free("127.0.0.1", 1));
    let served = Served::start(1, &["--empty", "--control-port", &control.to_string()]);
    for head in [
        "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain\r\n\r\n",
        "PUT / HTTP/1.1\r\nhost: localhost\r\n\r\n",
        "PING\r\n*1\r\n$4\r\npost\r\n",
    ] {
        let request = format!("{head}SLOTLAB KILL {}\r\nQUIT\r\n", served.port);
        let expected = text(&talk(real.port, request.as_bytes()));
        for port in [served.port, control] {
            assert_eq!(text(&talk(port, request.as_bytes())), expected, "{head}");
            assert_eq!(ask(served.port, "PING"), "+PONG", "{head}");
        }
    }
}
