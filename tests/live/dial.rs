//! Connects to a real server and encodes requests. The encoding is independent of the engine, which is under test.

use slotlab_common::primitives::Argv;
use std::net::TcpStream;
use std::thread::sleep;
use std::time::Duration;

/// How many times to try to connect, 100 ms apart.
const MAX_TRIES: usize = 200;

/// Connects to a loopback port, retrying until the server listens.
pub(crate) fn connect(port: u16, read_timeout: Duration) -> TcpStream {
    for _ in 0..MAX_TRIES {
        if let Ok(stream) = TcpStream::connect(("127.0.0.1", port)) {
            stream.set_nodelay(true).expect("a TCP option");
            stream.set_read_timeout(Some(read_timeout)).expect("a TCP option");
            return stream;
        }
        sleep(Duration::from_millis(100));
    }
    panic!("redis-server does not listen at {port}");
}

/// A command in RESP.
pub(crate) fn request(argv: &Argv) -> Vec<u8> {
    let mut bytes = format!("*{}\r\n", argv.len()).into_bytes();
    for word in argv.iter() {
        bytes.extend_from_slice(format!("${}\r\n", word.len()).as_bytes());
        bytes.extend_from_slice(word);
        bytes.extend_from_slice(b"\r\n");
    }
    bytes
}
