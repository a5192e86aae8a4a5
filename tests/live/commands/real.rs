//! A real redis-server on loopback that owns all slots, and a connection to it.

use super::connection::Connection;
use crate::support::ports;
use slotlab_common::primitives::Argv;
use std::path::PathBuf;
use std::process::{Child, Stdio};
use std::thread::sleep;
use std::time::Duration;

/// The server, which is killed when this is dropped.
pub(crate) struct Real {
    server: Child,
    folder: PathBuf,
    port: u16,
    connection: Connection,
}

impl Real {
    /// Starts it and waits until it serves.
    pub(crate) fn start() -> Real {
        let port = ports::free("127.0.0.1", 1);
        let folder = std::env::temp_dir().join(format!("slotlab-{}-{port}", std::process::id()));
        std::fs::create_dir_all(&folder).expect("a folder for the server");
        let flags = ["--bind", "127.0.0.1", "--cluster-enabled", "yes", "--save", ""];
        let server = crate::support::programs::server()
            .args(flags)
            .args(["--port", &port.to_string()])
            .current_dir(&folder)
            .stdout(Stdio::null())
            .spawn()
            .expect("redis-server starts");
        let mut real = Real { server, folder, port, connection: Connection::open(port) };
        real.ask(&Argv::from("CLUSTER ADDSLOTSRANGE 0 16383"));
        while real.ask(&Argv::from("GET x")) != b"$-1\r\n" {
            sleep(Duration::from_millis(100));
        }
        real
    }
    /// Sends a command and reads the answer.
    pub(crate) fn ask(&mut self, argv: &Argv) -> Vec<u8> {
        self.connection.ask(argv)
    }
    /// Another connection.
    pub(crate) fn another(&self) -> Connection {
        Connection::open(self.port)
    }
}

impl Drop for Real {
    fn drop(&mut self) {
        // It may be gone already; nothing more can be done then.
        _ = self.server.kill();
        _ = self.server.wait();
        _ = std::fs::remove_dir_all(&self.folder);
    }
}
