//! The real server and its tools: where they are, and which version.
//!
//! The server is `SLOTLAB_SERVER`, or else the first `redis-server` or `valkey-server` on the PATH. Its tools are
//! looked for beside it, then on the PATH.

use slotlab_client_tools::client::Preset;
use slotlab_common::model::Profile;
use std::env::{self, consts::EXE_SUFFIX};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::LazyLock;

pub(crate) static SERVER: LazyLock<Option<Program>> = LazyLock::new(|| {
    let Some(path) = env::var_os("SLOTLAB_SERVER") else { return find("server", None) };
    Some(Program::at(path.into()).expect("SLOTLAB_SERVER names a server that runs"))
});
pub(crate) static CLI: LazyLock<Option<Program>> = LazyLock::new(|| find("cli", SERVER.as_ref()));
pub(crate) static BENCHMARK: LazyLock<Option<Program>> =
    LazyLock::new(|| find("benchmark", SERVER.as_ref()));

/// An installed program of Redis or Valkey.
pub(crate) struct Program {
    path: PathBuf,
    /// Its product and version, written like an image: `redis:7.0.15`.
    pub(crate) release: String,
    pub(crate) has_jemalloc: bool,
}

impl Program {
    fn at(path: PathBuf) -> Option<Program> {
        // Servers are started in other folders. A bare name is left to the PATH.
        let path = if path.is_file() { std::path::absolute(path).ok()? } else { path };
        Program::parse(&path, &output(Command::new(&path).arg("--version"))?)
    }

    /// Reads `Redis server v=7.0.15 ...` or `valkey-cli 9.1.0`.
    pub(crate) fn parse(path: &Path, version: &str) -> Option<Program> {
        let product = version.split([' ', '-']).next()?.to_lowercase();
        let mut words = version.split_whitespace().map(|word| word.trim_start_matches("v="));
        let number = words.find(|word| word.starts_with(|first: char| first.is_ascii_digit()))?;
        let has_jemalloc = version.contains("malloc=jemalloc");
        Some(Program { path: path.into(), release: format!("{product}:{number}"), has_jemalloc })
    }

    /// The profile of its minor version, if that is simulated.
    pub(crate) fn profile(&self) -> Option<Profile> {
        Profile::of_image(&self.release).filter(|profile| profile.is_named_by(&self.release))
    }

    pub(crate) fn major(&self) -> Option<u32> {
        self.release.split([':', '.']).nth(1)?.parse().ok()
    }
}

pub(crate) fn server() -> Command {
    Command::new(&SERVER.as_ref().expect("the test declares Need::Server").path)
}

pub(crate) fn cli() -> Command {
    Command::new(&CLI.as_ref().expect("the test declares Need::Cli").path)
}

pub(crate) fn benchmark() -> Command {
    Command::new(&BENCHMARK.as_ref().expect("the test declares Need::Benchmark").path)
}

/// The profile that is nearest to the installed version.
pub(crate) fn profile() -> Profile {
    let installed = SERVER.as_ref().or(CLI.as_ref());
    installed.and_then(|program| Profile::of_image(&program.release)).unwrap_or_default()
}

/// Docker Compose, as a program of its own or as Docker's plugin.
pub(crate) fn compose() -> Option<Command> {
    static FOUND: LazyLock<Option<&str>> =
        LazyLock::new(|| first_that_runs(&["docker-compose", "docker compose"], "version"));
    FOUND.map(command)
}

/// Python, with the packages of `target/python`.
pub(crate) fn python() -> Option<Command> {
    let mut python = command(first_that_runs(&["python3", "python"], "--version")?);
    python.env("PYTHONPATH", python_packages());
    Some(python)
}

pub(crate) fn python_packages() -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("python")
}

/// Where `cargo xtask test` installs the measured release of a library: `target/clients/ioredis-6.2.0`.
pub(crate) fn library_folder(preset: &Preset) -> PathBuf {
    let (name, _) = preset.name().split_once(':').expect("a real library");
    let version = preset.measured_version.expect("a real library");
    python_packages().with_file_name("clients").join(format!("{name}-{version}"))
}

/// What a command prints, if it succeeds.
pub(crate) fn output(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

fn find(tool: &str, server: Option<&Program>) -> Option<Program> {
    let is_valkey = server.is_some_and(|server| server.release.starts_with("valkey"));
    let products = if is_valkey { ["valkey", "redis"] } else { ["redis", "valkey"] };
    let beside = server.and_then(|server| server.path.parent()).map(Path::to_owned);
    let path = env::var_os("PATH").unwrap_or_default();
    let folders = beside.into_iter().chain(env::split_paths(&path));
    folders
        .flat_map(|folder| products.map(|name| folder.join(format!("{name}-{tool}{EXE_SUFFIX}"))))
        .filter(|file| file.is_file())
        .find_map(Program::at)
}

fn first_that_runs(lines: &[&'static str], argument: &str) -> Option<&'static str> {
    lines.iter().copied().find(|line| output(command(line).arg(argument)).is_some())
}

fn command(line: &str) -> Command {
    let mut words = line.split(' ');
    let mut command = Command::new(words.next().expect("a program"));
    command.args(words);
    command
}
