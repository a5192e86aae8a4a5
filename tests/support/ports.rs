//! Ports for servers of a test's own.
//!
//! Below those that Linux gives to outgoing connections (32768 and up): a server that was to listen at one of
//! them found it taken now and then, by some client's connection. No port is given out twice in a process, for
//! a server that was started a moment ago does not listen yet.

use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicU16, Ordering};

/// A node listens at its port and, for the bus, at that plus this.
const BUS: u16 = 10_000;
/// `live` and `serve` may run at the same time, so each has half of the ports below the first port of a bus.
const FIRST: u16 =
    if matches!(env!("CARGO_CRATE_NAME").as_bytes(), b"serve") { 15_000 } else { 10_000 };
const PORTS: u16 = BUS / 2;

/// How many were given out.
static GIVEN: AtomicU16 = AtomicU16::new(0);

/// The first of so many ports in a row that are free on the host, with those of their buses.
///
/// # Panics
/// If there is no such row.
pub(crate) fn free(host: &str, count: u16) -> u16 {
    // A process that another thread is spawning keeps the probe's listener open until it calls exec. A test would
    // connect to that instead of its server, and be reset.
    let is_inherited = |port: u16| cfg!(unix) && TcpStream::connect((host, port)).is_ok();
    let can_bind = |port: u16| TcpListener::bind((host, port)).is_ok();
    let free = |port: u16| can_bind(port) && !is_inherited(port);
    // Programs that run beside this one begin elsewhere.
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
