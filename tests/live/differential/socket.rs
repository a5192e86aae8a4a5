//! A connection to a real server that sends commands and reads values, including pushed ones.

use super::value::{Value, read};
use crate::dial;
use slotlab_common::primitives::Argv;
use std::io::{ErrorKind, Read, Write};
use std::net::TcpStream;
use std::time::{Duration, Instant};

/// How often a read checks whether it has timed out.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// A connection.
pub(crate) struct Socket {
    stream: TcpStream,
    unread: Vec<u8>,
    gone: bool,
    /// The bytes sent and received so far.
    pub(crate) traffic: Traffic,
}

/// Bytes to a server and from it.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct Traffic {
    /// The bytes sent to the server.
    pub(crate) sent: u64,
    /// The bytes read from the server so far.
    pub(crate) received: u64,
}

impl std::ops::AddAssign for Traffic {
    fn add_assign(&mut self, other: Traffic) {
        self.sent += other.sent;
        self.received += other.received;
    }
}

impl Socket {
    /// Connects to a loopback port, retrying until the server listens.
    pub(crate) fn open(port: u16) -> Socket {
        Socket {
            stream: dial::connect(port, POLL_INTERVAL),
            unread: Vec::new(),
            gone: false,
            traffic: Traffic::default(),
        }
    }
    /// Sends a command.
    pub(crate) fn send(&mut self, argv: &Argv) {
        let bytes = dial::request(argv);
        self.traffic.sent += bytes.len() as u64;
        // If the server closed the connection, reading will tell.
        _ = self.stream.write_all(&bytes);
    }
    /// The next value, if one arrives in time. A closed connection is reported once.
    pub(crate) fn next(&mut self, timeout: Duration) -> Option<Value> {
        let began = Instant::now();
        loop {
            if let Some(value) = self.whole() {
                return Some(value);
            }
            if self.gone || timeout < began.elapsed() {
                return None;
            }
            if self.fill() {
                return Some(Value::Closed);
            }
        }
    }
    /// A value that has already arrived, without waiting.
    pub(crate) fn early(&mut self) -> Option<Value> {
        if let Some(value) = self.whole() {
            return Some(value);
        }
        self.stream.set_nonblocking(true).expect("a TCP option");
        let closed = !self.gone && self.fill();
        self.stream.set_nonblocking(false).expect("a TCP option");
        if closed { Some(Value::Closed) } else { self.whole() }
    }

    fn whole(&mut self) -> Option<Value> {
        let (value, len) = read(&self.unread)?;
        self.unread.drain(..len);
        self.traffic.received += len as u64;
        Some(value)
    }
    /// Reads the available bytes, and returns whether the connection has ended.
    fn fill(&mut self) -> bool {
        let mut piece = [0; 16_384];
        match self.stream.read(&mut piece) {
            Ok(len @ 1..) => self.unread.extend_from_slice(&piece[..len]),
            Err(error) if [ErrorKind::WouldBlock, ErrorKind::TimedOut].contains(&error.kind()) => {}
            Ok(0) | Err(_) => self.gone = true,
        }
        self.gone
    }
}
