//! Finds free ports for the servers that tests start.
//!
//! The ports are below Linux's range for outgoing connections (32768 and up), where a client's connection could take
//! one first. No port is returned twice in a process, because a server that has just been started does not listen yet.

use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicU16, Ordering};

/// The offset of a node's bus port from its client port.
const BUS: u16 = 10_000;
/// `live` and `serve` may run at the same time, so each uses its own half of the ports below the first bus port.
const FIRST: u16 =
    if matches!(env!("CARGO_CRATE_NAME").as_bytes(), b"serve") { 15_000 } else { 10_000 };
const PORTS: u16 = BUS / 2;

/// The number of ports handed out so far.
static GIVEN: AtomicU16 = AtomicU16::new(0);

/// The first of `count` consecutive ports that are free on `host`, along with their bus ports.
///
/// # Panics
/// If there is no such range.
pub(crate) fn free(host: &str, count: u16) -> u16 {
    // A process that another thread is spawning keeps the probe's listener open until it calls exec. A test would
    // connect to that instead of its server, and be reset.
    let is_inherited = |port: u16| cfg!(unix) && TcpStream::connect((host, port)).is_ok();
    let can_bind = |port: u16| TcpListener::bind((host, port)).is_ok();
    let free = |port: u16| can_bind(port) && !is_inherited(port);
    // Concurrent processes start at different ports.
    let begin = (std::process::id() % 97 * 51) as u16;
    for _ in 0..PORTS / count {
        let first = (begin + GIVEN.fetch_add(count, Ordering::Relaxed) % PORTS) % PORTS;
        if first + count <= PORTS {
            let mut row = FIRST + first..FIRST + first + count;
            if row.all(|port| free(port) && free(port + BUS)) {
                return FIRST + first;
            }
        }
    }
    panic!("no {count} free ports in a row on {host}")
}
