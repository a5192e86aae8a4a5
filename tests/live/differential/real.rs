//! The real side of the differential test: four redis-servers on loopback, with the IDs and `nodes.conf` of the
//! simulated nodes.

use super::clients::ClientIdentity;
use super::grammar::{CONNECTIONS, NODES};
use super::socket::{Socket, Traffic};
use super::value::Value;
use slotlab_common::primitives::Argv;
use std::path::PathBuf;
use std::process::{Child, Stdio};
use std::thread::sleep;
use std::time::Duration;

/// How many times a condition is polled, 100 ms apart.
const MAX_POLLS: usize = 200;
/// How long to wait for a real reply that the simulated server has already sent.
const REPLY_TIMEOUT: Duration = Duration::from_secs(3);

/// The servers, which are killed when this is dropped.
pub(crate) struct Real {
    servers: Vec<Child>,
    folder: PathBuf,
    first_port: u16,
    lines: Vec<Socket>,
    control: Vec<Socket>,
    /// The traffic of closed connections, by node.
    past: [Traffic; NODES],
}

impl Real {
    /// Starts them. `confs` are their nodes.conf.
    pub(crate) fn start(first_port: u16, confs: &[String]) -> Real {
        let folder = std::env::temp_dir().join(format!("slotlab-{}-nodes", std::process::id()));
        let mut servers = Vec::new();
        for (port, conf) in (first_port..).zip(confs) {
            let folder = folder.join(port.to_string());
            std::fs::create_dir_all(&folder).expect("a folder for the server");
            std::fs::write(folder.join("nodes.conf"), conf).expect("its nodes.conf");
            let started = crate::support::programs::server()
                .args(["--bind", "127.0.0.1", "--cluster-enabled", "yes", "--save", ""])
                .args(["--port", &port.to_string(), "--repl-diskless-sync-delay", "0"])
                .args(["--enable-debug-command", "yes"])
                .current_dir(&folder)
                .stdout(Stdio::null())
                .spawn();
            servers.push(started.expect("redis-server starts"));
        }
        let (control, past) = (open(first_port, 1), Default::default());
        let mut real = Real { servers, folder, first_port, lines: Vec::new(), control, past };
        real.wait_until_whole();
        real
    }
    /// Sends on a connection of the test.
    pub(crate) fn send(&mut self, line: usize, argv: &Argv) {
        self.lines[line].send(argv);
    }
    /// The next value on a connection of the test.
    pub(crate) fn next(&mut self, line: usize) -> Option<Value> {
        self.lines[line].next(REPLY_TIMEOUT)
    }
    /// A value that has already arrived, without waiting.
    pub(crate) fn early(&mut self, line: usize) -> Option<Value> {
        self.lines[line].early()
    }
    /// Sends a command on a control connection, separate from the test connections, and returns the reply.
    pub(crate) fn control(&mut self, node: usize, argv: &Argv) -> Value {
        self.control[node].send(argv);
        self.control[node].next(REPLY_TIMEOUT).unwrap_or(Value::Closed)
    }
    /// Replaces all connections with new ones, and closes those that `MIGRATE` left open.
    pub(crate) fn reconnect(&mut self) {
        self.lines.clear();
        self.past = Default::default();
        self.control = open(self.first_port, 1);
        for node in 0..NODES {
            for kind in ["normal", "pubsub"] {
                _ = self.control(node, &Argv::from(format!("CLIENT KILL TYPE {kind}").as_str()));
            }
        }
        self.lines = open(self.first_port, CONNECTIONS);
    }
    /// Replaces one connection with a new one.
    pub(crate) fn reopen(&mut self, line: usize) {
        self.past[line / CONNECTIONS] += self.lines[line].traffic;
        self.lines[line] = Socket::open(self.first_port + (line / CONNECTIONS) as u16);
    }
    /// The bytes that the test has sent to a node and received from it since [`Real::reconnect`].
    pub(crate) fn traffic(&self, node: usize) -> Traffic {
        let mut all = self.past[node];
        let lines = &self.lines[node * CONNECTIONS..(node + 1) * CONNECTIONS];
        lines.iter().chain([&self.control[node]]).for_each(|socket| all += socket.traffic);
        all
    }
    /// A connection's ID and address as the server sees them.
    pub(crate) fn handle(&mut self, line: usize) -> ClientIdentity {
        self.send(line, &Argv::from("CLIENT INFO"));
        ClientIdentity::of(&self.next(line).unwrap_or(Value::Closed))
    }

    fn wait_until_whole(&mut self) {
        let agreed = |real: &mut Real, node: usize| {
            let mut said = |line: &str| real.control(node, &Argv::from(line)).lines().join("\n");
            // Other nodes show a replica as online once they know its offset.
            let (info, shards) = (said("CLUSTER INFO"), said("CLUSTER SHARDS"));
            info.contains("cluster_state:ok") && !shards.contains("loading")
        };
        for _ in 0..MAX_POLLS {
            if (0..NODES).all(|node| agreed(self, node)) {
                return;
            }
            sleep(Duration::from_millis(100));
        }
        panic!("the real cluster does not come up");
    }
}

impl Drop for Real {
    fn drop(&mut self) {
        for server in &mut self.servers {
            // It may be gone already; nothing more can be done then.
            _ = server.kill();
            _ = server.wait();
        }
        _ = std::fs::remove_dir_all(&self.folder);
    }
}

fn open(first_port: u16, each: usize) -> Vec<Socket> {
    let ports = (first_port..).take(NODES);
    ports.flat_map(|port| (0..each).map(move |_| Socket::open(port))).collect()
}
