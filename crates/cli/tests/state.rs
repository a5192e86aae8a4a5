//! Tests that `--state` serves the cluster that a listing such as `CLUSTER NODES` describes.

use crate::support::needs::{Need, skipped};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

/// An address that no other test listens on.
const HERE: &str = "127.0.0.91";

struct KillOnDrop(Child);

impl Drop for KillOnDrop {
    fn drop(&mut self) {
        // These fail only if the process is already gone.
        _ = self.0.kill();
        _ = self.0.wait();
    }
}

#[test]
fn a_pipe_from_cluster_nodes_becomes_servers_that_know_what_was_printed() {
    if skipped(&[Need::LoopbackAddresses]) {
        return;
    }
    // In UTF-16, as PowerShell's `>` saves it.
    let printed = format!("\u{feff}{}", include_str!("../../../tests/pasted/nodes.txt"));
    let printed: &Vec<u8> = &printed.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let mut process = Command::new(env!("CARGO_BIN_EXE_slotlab"))
        .args(["serve", "--quiet", "--speed", "20", "--bind", HERE, "--state", "-"])
        .stdin(Stdio::piped())
        .stderr(Stdio::piped())
        .env("LANG", "C")
        .spawn()
        .expect("slotlab starts");
    process.stdin.take().expect("a pipe").write_all(printed).expect("it reads");
    let mut lines = BufReader::new(process.stderr.take().expect("a pipe")).lines();
    let _ended = KillOnDrop(process);
    let first = lines.next().expect("it says something").expect("a text");
    assert_eq!(first, "slotlab: CLUSTER NODES: 6 nodes, 3 masters. Slot 5460 is being migrated.");
    // Keep the pipe open, since the server still prints to it.
    let mut rest = lines.by_ref().map(|line| line.expect("a text"));
    let serving = rest.find(|line| line.contains("serving"));
    assert!(serving.expect("it serves").contains("127.0.0.91:7111 127.0.0.91:7112"));

    // It must accept connections as soon as it prints the serving line.
    let mut stream = TcpStream::connect((HERE, 7111)).expect("the port is open");
    stream.write_all(b"CLUSTER INFO\r\nCLUSTER NODES\r\nQUIT\r\n").expect("it reads");
    let mut said = String::new();
    stream.read_to_string(&mut said).expect("it answers");
    assert!(said.contains("cluster_state:ok"), "{said}");
    assert_eq!(said.matches(" connected").count(), 6, "{said}");
    assert!(said.contains("0-5460 [5460->-3f44cda4b30dea932c0d6e2b94e4e8b7c38141aa]"), "{said}");
}

#[test]
fn servers_with_one_port_on_several_loopback_addresses_each_get_a_port() {
    const BIND: &str = "127.0.0.92";
    if skipped(&[Need::LoopbackAddresses]) {
        return;
    }
    let state = "../../tests/cases/pasted/loopback-addresses/state.txt";
    let mut process = Command::new(env!("CARGO_BIN_EXE_slotlab"))
        .args(["serve", "--quiet", "--bind", BIND, "--state", state])
        .stderr(Stdio::piped())
        .spawn()
        .expect("slotlab starts");
    let mut lines = BufReader::new(process.stderr.take().expect("a pipe")).lines();
    let _ended = KillOnDrop(process);
    assert!(lines.any(|line| line.expect("a text").contains("serving")));
    let get = |port: u16| {
        let mut stream = TcpStream::connect((BIND, port)).expect("the port is open");
        stream.write_all(b"GET foo\r\n").expect("it reads");
        BufReader::new(stream).lines().next().expect("a reply").expect("a text")
    };
    let moved = "-MOVED 12182 127.0.0.92:7803";
    assert_eq!([7801, 7802, 7803].map(get), [moved, moved, "$-1"]);
}
