//! Starts a real redis-server on loopback, and runs the real redis-cli.

use crate::support::drive::{Cluster, Transcript, drive_until};
use crate::support::engine::{ServerSpec, recorded_config};
use crate::support::ports;
use slotlab_client_tools::cli::CliEnv;
use slotlab_common::primitives::NodeId;
use std::io::{self, Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, Command, Output, Stdio};
use std::thread::sleep;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// How long a server may take to answer.
const WAIT_TIMEOUT: Duration = Duration::from_secs(30);

/// Prints a line to stderr, bypassing the test harness's output capture.
pub(crate) fn say(line: &str) {
    // A failed write does not matter.
    _ = writeln!(io::stderr(), "{line}");
}

/// Runs the real redis-cli to completion, without input.
pub(crate) fn redis_cli(argv: &[String], term: &str) -> io::Result<Output> {
    crate::support::programs::cli().args(argv).env("TERM", term).stdin(Stdio::null()).output()
}

/// The reply as RESP. Polling with redis-cli would take the CPU that the servers need to keep their timeouts.
pub(crate) fn ask(server: &Server, command: &str) -> String {
    let mut stream = TcpStream::connect(server.address()).expect("it listens");
    stream.write_all(format!("{command}\r\nQUIT\r\n").as_bytes()).expect("it reads");
    let mut reply = String::new();
    // A server closes its connections when it changes its role.
    _ = stream.read_to_string(&mut reply);
    reply.strip_suffix("+OK\r\n").unwrap_or(&reply).to_owned()
}

/// The current Unix time in seconds.
pub(crate) fn unix_second() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).expect("it is after 1970").as_secs()
}

/// A running redis-server, which is killed when this is dropped.
pub(crate) struct Server {
    host: String,
    port: u16,
    folder: PathBuf,
    process: Child,
}

impl Server {
    /// Starts it on 127.0.0.x.
    pub(crate) fn start(host: u8) -> Server {
        let host = format!("127.0.0.{host}");
        let port = ports::free(&host, 1);
        let name = format!("slotlab-live-{}-{port}", std::process::id());
        let folder = std::env::temp_dir().join(name);
        std::fs::create_dir_all(&folder).expect("a temporary folder");
        let process = crate::support::programs::server()
            .args(["--port", &port.to_string(), "--bind", &host, "--bind-source-addr", &host])
            .args(["--cluster-enabled", "yes", "--cluster-node-timeout", "2000"])
            .args(["--repl-diskless-sync-delay", "0", "--save", "", "--appendonly", "no", "--dir"])
            .arg(&folder)
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("redis-server starts");
        Server { host, port, folder, process }
    }
    /// The server's address, such as `127.0.0.1:40123`.
    pub(crate) fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }
    /// Sends it a signal, such as `STOP`.
    pub(crate) fn signal(&self, name: &str) {
        let line = format!("kill -s {name} {}", self.process.id());
        assert!(Command::new("sh").args(["-c", &line]).status().expect("a shell").success());
    }
    /// The description of an equivalent server for the engine.
    pub(crate) fn planned(&self) -> Result<ServerSpec, String> {
        Ok(ServerSpec {
            address: self.address(),
            id: self.id()?,
            config: recorded_config().with_profile(crate::support::programs::profile()),
        })
    }
    /// Its id, as soon as it answers.
    pub(crate) fn id(&self) -> Result<NodeId, String> {
        let deadline = SystemTime::now() + WAIT_TIMEOUT;
        while SystemTime::now() < deadline {
            if TcpStream::connect(self.address()).is_ok()
                && let Some(line) = ask(self, "CLUSTER MYID").lines().nth(1)
                && let Some(id) = NodeId::from_hex(line.as_bytes())
            {
                return Ok(id);
            }
            sleep(Duration::from_millis(20));
        }
        Err(format!("{} does not answer", self.address()))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // An error here only means that the process or folder is already gone.
        _ = self.process.kill();
        _ = self.process.wait();
        _ = std::fs::remove_dir_all(&self.folder);
    }
}

/// Runs the simulated redis-cli of the installed server's version, without input.
pub(crate) fn simulated_cli(argv: &[String], cluster: &mut impl Cluster) -> Transcript {
    drive_until(crate::support::programs::profile(), argv, CliEnv::default(), cluster, &[], None)
}
