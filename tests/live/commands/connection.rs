//! A connection to a real server that sends a command and returns the raw bytes of one reply.

use crate::dial;
use slotlab_common::primitives::Argv;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::time::Duration;

/// A connection.
pub(crate) struct Connection(BufReader<TcpStream>);

impl Connection {
    /// Connects to a loopback port, retrying until the server listens.
    pub(crate) fn open(port: u16) -> Connection {
        // PFSELFTEST computes for long on a busy machine.
        Connection(BufReader::new(dial::connect(port, Duration::from_secs(120))))
    }
    /// Sends a command and reads the answer.
    pub(crate) fn ask(&mut self, argv: &Argv) -> Vec<u8> {
        let bytes = dial::request(argv);
        self.0.get_mut().write_all(&bytes).expect("the server is up");
        self.next()
    }
    /// Reads the next reply or pushed message.
    pub(crate) fn next(&mut self) -> Vec<u8> {
        let mut reply = Vec::new();
        self.read_value(&mut reply);
        reply
    }
    fn read_value(&mut self, reply: &mut Vec<u8>) {
        let mut line = Vec::new();
        self.0.read_until(b'\n', &mut line).expect("the server answers");
        assert!(!line.is_empty(), "the server closed the connection");
        let text = String::from_utf8_lossy(&line[1..]).trim_end().to_owned();
        let number: i64 = text.parse().unwrap_or(-1);
        reply.extend_from_slice(&line);
        match (line[0], number) {
            (b'$' | b'=', 0..) => {
                let mut body = vec![0; number as usize + 2];
                self.0.read_exact(&mut body).expect("the server answers");
                reply.extend_from_slice(&body);
            }
            (b'*' | b'~' | b'>', 0..) => (0..number).for_each(|_| self.read_value(reply)),
            (b'%', 0..) => (0..2 * number).for_each(|_| self.read_value(reply)),
            _ => {}
        }
    }
}
