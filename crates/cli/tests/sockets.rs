//! How a real socket ends under each fault: end of file, reset or refusal.

use crate::support::{Served, WAIT_TIMEOUT, connect, text};
use std::io::{ErrorKind, Read, Write};
use std::net::TcpStream;

/// Sends inline commands, and reads one short reply; empty at the end of the file.
fn ask(stream: &mut TcpStream, lines: &str) -> Result<String, ErrorKind> {
    stream.write_all(format!("{lines}\r\n").as_bytes()).map_err(|error| error.kind())?;
    read(stream)
}

fn read(stream: &mut TcpStream) -> Result<String, ErrorKind> {
    let mut reply = [0; 256];
    let len = stream.read(&mut reply).map_err(|error| error.kind())?;
    Ok(text(&reply[..len]))
}

fn open(port: u16) -> TcpStream {
    let mut stream = connect(port);
    stream.set_read_timeout(Some(WAIT_TIMEOUT)).expect("a timeout can be set");
    assert_eq!(ask(&mut stream, "PING").as_deref(), Ok("+PONG\r\n"));
    stream
}

fn fault(control: &mut TcpStream, directive: &str) {
    assert_eq!(ask(control, &format!("SLOTLAB {directive}")).as_deref(), Ok("+OK\r\n"));
}

/// Sends a command to a paused node. The reply to the directive behind it shows that it has arrived.
fn send_unread(stream: &mut TcpStream, command: &str) {
    assert!(ask(stream, &format!("{command}\r\nSLOTLAB SPEED")).is_ok());
    assert!(ask(stream, "SLOTLAB SPEED").is_ok());
}

fn try_connect(port: u16) -> Result<(), ErrorKind> {
    TcpStream::connect(("127.0.0.1", port)).map(drop).map_err(|error| error.kind())
}

#[test]
fn a_killed_node_resets_only_the_connections_with_unread_input() {
    let served = Served::start(3, &["--replicas", "0"]);
    let port = served.port + 1;
    let (mut control, mut busy, mut idle) = (open(served.port), open(port), open(port));
    fault(&mut control, &format!("PAUSE {port}"));
    send_unread(&mut busy, "PING");
    fault(&mut control, &format!("KILL {port}"));
    assert_eq!(read(&mut busy), Err(ErrorKind::ConnectionReset));
    assert_eq!(read(&mut idle).as_deref(), Ok(""));
    assert_eq!(try_connect(port), Err(ErrorKind::ConnectionRefused));
}

#[test]
fn a_reset_rule_resets_an_open_connection() {
    let served = Served::start(3, &["--replicas", "0"]);
    let port = served.port + 1;
    let (mut control, mut client) = (open(served.port), open(port));
    fault(&mut control, &format!("RESET {port} | host"));
    assert_eq!(ask(&mut client, "PING"), Err(ErrorKind::ConnectionReset));
}

#[test]
fn a_port_refuses_from_the_reply_to_a_rule_until_the_reply_to_heal() {
    let served = Served::start(3, &["--replicas", "0"]);
    let (mut control, port) = (open(served.port), served.port + 1);
    let refused = Err(ErrorKind::ConnectionRefused);
    for (rule, sides, expected) in [
        ("REJECT", "host", refused),
        ("RESET", "host", refused),
        ("REJECT", "rest clients", refused),
        ("REJECT", "rest bus", Ok(())),
        ("PARTITION", "host", Ok(())),
    ] {
        fault(&mut control, &format!("{rule} {port} | {sides}"));
        assert_eq!(try_connect(port), expected, "{rule} {sides}");
        fault(&mut control, "HEAL");
        assert_eq!(try_connect(port), Ok(()), "healed after {rule} {sides}");
    }
}

#[test]
fn client_kill_discards_the_reply_to_a_write_that_was_applied() {
    let served = Served::start(3, &["--replicas", "0"]);
    let port = served.port + 1;
    let (mut control, mut victim, mut killer) = (open(served.port), open(port), open(port));
    fault(&mut control, &format!("PAUSE {port}"));
    send_unread(&mut victim, "INCR {c}n");
    send_unread(&mut killer, "CLIENT KILL TYPE normal");
    fault(&mut control, &format!("RESUME {port}"));
    assert_eq!(read(&mut victim).as_deref(), Ok(""));
    assert_eq!(ask(&mut open(port), "GET {c}n").as_deref(), Ok("$1\r\n1\r\n"));
}
