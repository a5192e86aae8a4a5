//! Shared test helpers that run `slotlab serve` and real servers as child processes, and talk to their ports.

#[path = "../../../../tests/support/harness.rs"]
pub(crate) mod harness;
#[path = "../../../../tests/support/needs.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
pub(crate) mod needs;
#[path = "../../../../tests/support/parallel.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
pub(crate) mod parallel;
#[path = "../../../../tests/support/ports.rs"]
pub(crate) mod ports;
#[path = "../../../../tests/support/programs.rs"]
pub(crate) mod programs;

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, ChildStderr, ChildStdout, Command, Output, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

/// How long a server may take to listen, or to reply on a connection.
pub(crate) const WAIT_TIMEOUT: Duration = Duration::from_secs(20);

/// The ports that are reserved after a served cluster's, because `SLOTLAB ADD` opens the next one.
const SPARE_PORTS: u16 = 2;

/// Prints a line to standard error, bypassing the test harness's output capture.
pub(crate) fn say(line: &str) {
    // A failed write does not matter.
    _ = writeln!(io::stderr(), "{line}");
}

/// A running `slotlab serve`, which is killed on drop.
pub(crate) struct Served {
    process: Child,
    stderr: BufReader<ChildStderr>,
    /// The first node's port.
    pub(crate) port: u16,
}

impl Served {
    /// Serves `nodes` nodes with the additional arguments `more`, and waits until all their ports are open.
    pub(crate) fn start(nodes: u16, more: &[&str]) -> Served {
        Served::spawn(nodes, more, Stdio::inherit())
    }
    /// Like `start`, but also returns the process's standard output.
    pub(crate) fn printing(nodes: u16, more: &[&str]) -> (Served, ChildStdout) {
        let mut served = Served::spawn(nodes, more, Stdio::piped());
        let stdout = served.process.stdout.take().expect("it is piped");
        (served, stdout)
    }
    /// Serves the project that these arguments name, and waits for the serving line.
    pub(crate) fn project(port: u16, words: &[&str]) -> Served {
        let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
        command.args(["serve", "--quiet"]).args(words).stderr(Stdio::piped());
        let mut process = command.spawn().expect("slotlab starts");
        let stderr = BufReader::new(process.stderr.take().expect("it is piped"));
        let (mut served, mut printed) = (Served { process, stderr, port }, String::new());
        while !printed.contains("slotlab: serving") {
            assert!(0 < served.stderr.read_line(&mut printed).expect("it is text"), "{printed}");
        }
        served
    }
    fn spawn(nodes: u16, more: &[&str], stdout: Stdio) -> Served {
        let port = ports::free("127.0.0.1", nodes + SPARE_PORTS);
        let mut process = Command::new(env!("CARGO_BIN_EXE_slotlab"))
            .args(["serve", "--quiet", "--nodes", &nodes.to_string(), "--port", &port.to_string()])
            .args(["--server", programs::profile().name()])
            .args(more)
            .stdout(stdout)
            .stderr(Stdio::piped())
            .spawn()
            .expect("slotlab starts");
        let stderr = BufReader::new(process.stderr.take().expect("it is piped"));
        let served = Served { process, stderr, port };
        (port..port + nodes).for_each(|port| drop(connect(port)));
        served
    }
    /// Sends Ctrl-C, and returns what the process printed on standard error. Needs `Need::Shell`.
    pub(crate) fn end(self) -> String {
        self.end_with("INT")
    }
    /// Like `end`, with this signal.
    pub(crate) fn end_with(mut self, signal: &str) -> String {
        let kill = format!("kill -{signal} {}", self.process.id());
        let sent = Command::new("sh").args(["-c", &kill]).status();
        assert!(sent.is_ok_and(|status| status.success()), "it can be interrupted");
        let mut said = String::new();
        for line in self.stderr.by_ref().lines() {
            said += &(line.expect("it is text") + "\n");
        }
        let status = self.process.wait().expect("it ends");
        assert!(status.success(), "{status}: {said}");
        said
    }
    /// What `SLOTLAB <words>` answers on the connection of the node at `port`, as redis-cli shows it.
    pub(crate) fn order(&self, port: u16, words: &[&str]) -> String {
        let port = port.to_string();
        let all = [&["-p", port.as_str(), "SLOTLAB"], words].concat();
        text(&redis_cli(&all).stdout)
    }
}

impl Drop for Served {
    fn drop(&mut self) {
        // These fail only if the process is already gone.
        _ = self.process.kill();
        _ = self.process.wait();
    }
}

/// Real servers on consecutive ports, which are killed on drop.
pub(crate) struct Real {
    processes: Vec<Child>,
    folder: PathBuf,
    /// The first server's port.
    pub(crate) port: u16,
}

impl Real {
    /// Starts `count` servers, with cluster mode on or off, and waits until they answer.
    pub(crate) fn start(count: u16, cluster: bool) -> Real {
        let port = ports::free("127.0.0.1", count);
        let name = format!("slotlab-serve-{}-{port}", std::process::id());
        let folder = std::env::temp_dir().join(name);
        let cluster = if cluster { "yes" } else { "no" };
        let mut processes = Vec::new();
        for port in port..port + count {
            let place = folder.join(port.to_string());
            std::fs::create_dir_all(&place).expect("a temporary folder");
            let server = programs::server()
                .args(["--port", &port.to_string(), "--bind", "127.0.0.1", "--save", ""])
                .args(["--cluster-enabled", cluster, "--dir"])
                .arg(&place)
                .stdout(Stdio::null())
                .spawn();
            processes.push(server.expect("redis-server starts"));
        }
        (port..port + count).for_each(|port| drop(connect(port)));
        Real { processes, folder, port }
    }
}

impl Drop for Real {
    fn drop(&mut self) {
        for process in &mut self.processes {
            // These fail only if the process is already gone.
            _ = process.kill();
            _ = process.wait();
        }
        _ = std::fs::remove_dir_all(&self.folder);
    }
}

/// The environment for English output whose sentences are not wrapped.
pub(crate) const UNWRAPPED: [(&str, &str); 2] = [("LANG", "C"), ("COLUMNS", "10000")];

/// Runs `slotlab` to its end: the exit code, stdout and stderr.
pub(crate) fn slotlab(words: &[&str]) -> (i32, String, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_slotlab")).args(words).envs(UNWRAPPED).output();
    let output = output.expect("it runs");
    (output.status.code().expect("an exit code"), text(&output.stdout), text(&output.stderr))
}

/// Writes a file into the tests' temporary folder, and returns its path.
pub(crate) fn temporary_file(name: &str, contents: impl AsRef<[u8]>) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::create_dir_all(path.parent().expect("a folder")).expect("it can be created");
    std::fs::write(&path, contents).expect("it can be written");
    path.to_string_lossy().into_owned()
}

/// Sends an inline command on a new connection, and returns a reply that is a line or a string.
pub(crate) fn ask(port: u16, command: &str) -> String {
    let mut stream = connect(port);
    stream.set_read_timeout(Some(WAIT_TIMEOUT)).expect("a timeout can be set");
    stream.write_all(format!("{command}\r\n").as_bytes()).expect("it is sent");
    let (mut reader, mut reply) = (BufReader::new(stream), String::new());
    reader.read_line(&mut reply).expect("a reply");
    if let Some(length) = reply.strip_prefix('$').and_then(|it| it.trim().parse().ok()) {
        reply.clear();
        reader.take(length).read_to_string(&mut reply).expect("a string");
    }
    reply.trim_end().into()
}

/// Runs the real redis-cli to its end.
pub(crate) fn redis_cli(words: &[&str]) -> Output {
    let run = programs::cli().args(words).env("TERM", "dumb").stdin(Stdio::null()).output();
    run.expect("redis-cli runs")
}

/// A program's output as text.
pub(crate) fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Connects to a port, retrying until a server listens there.
pub(crate) fn connect(port: u16) -> TcpStream {
    let began = Instant::now();
    loop {
        match TcpStream::connect(("127.0.0.1", port)) {
            Ok(stream) => return stream,
            Err(error) => assert!(began.elapsed() < WAIT_TIMEOUT, "port {port}: {error}"),
        }
        sleep(Duration::from_millis(20));
    }
}

/// Sends `bytes` to `port`, and reads until the server closes the connection.
pub(crate) fn talk(port: u16, bytes: &[u8]) -> Vec<u8> {
    let mut stream = connect(port);
    stream.set_read_timeout(Some(WAIT_TIMEOUT)).expect("a timeout can be set");
    let (mut write, bytes) = (stream.try_clone().expect("two halves"), bytes.to_vec());
    // The server may close the connection before it has read everything.
    let writer = std::thread::spawn(move || _ = write.write_all(&bytes));
    let mut heard = Vec::new();
    // A reset also ends the connection.
    _ = stream.read_to_end(&mut heard);
    writer.join().expect("it wrote what it could");
    heard
}
