//! Declares what a test requires of the machine, and skips the test if that is missing.
//!
//! A test begins with `if skipped(&[Need::Cli]) { return; }`. libtest counts it as passed, so it prints
//! `SKIPPED <test>: <what is missing>; <command that enables it>` for `cargo xtask test` to count. With `CI=true`
//! it fails instead. Only the test targets `live` and `serve` have needs.

use super::harness::{self, print_status};
use super::programs::{self, BENCHMARK, CLI, Program, SERVER, output};
use slotlab_client_tools::client::Preset;
use slotlab_common::model::Profile;
use std::env::{self, consts::OS};
use std::net::TcpListener;
use std::process::Command;

/// A requirement that a machine may not meet.
#[derive(Clone, Copy)]
pub(crate) enum Need {
    /// `redis-cli` or `valkey-cli`, 7.0 or later.
    Cli,
    /// `redis-benchmark` or `valkey-benchmark`.
    Benchmark,
    /// A server and its command-line tool, in any patch release of a simulated version.
    Server,
    /// A server exactly as it is simulated: that patch release, on Linux, with jemalloc. Replies show all three.
    ExactServer,
    /// Like `ExactServer`, but Redis only: for behaviour that Valkey has changed and its simulated profile has not.
    ExactRedis,
    /// Like `ExactServer`, but Redis 7.0 only: for behaviour that is simulated as in 7.0 in every profile.
    Redis70,
    /// 127.0.0.2 to 127.0.0.254, which macOS does not configure.
    LoopbackAddresses,
    /// A POSIX shell and signals.
    Shell,
    /// Docker Compose; its daemon is not used.
    Compose,
    /// Python with redis-py.
    RedisPy,
    /// Node with this package.
    NodePackage(&'static str),
    /// The measured release of a client library.
    Library(&'static Preset),
}

/// A need that is not met.
#[derive(Debug)]
pub(crate) struct Missing {
    pub(crate) what: String,
    pub(crate) command: String,
}

/// Whether the current test cannot run. Call it once, on the test's own thread.
#[must_use]
pub(crate) fn skipped(needs: &[Need]) -> bool {
    if needs.iter().any(|need| need.excludes_chosen_server()) {
        print_status("INAPPLICABLE", "it is for another version than SLOTLAB_SERVER");
        return true;
    }
    needs.iter().try_for_each(|need| need.check()).inspect_err(Missing::report).is_err()
}

impl Missing {
    pub(crate) fn new(what: &str, command: &str) -> Missing {
        Missing { what: what.into(), command: command.into() }
    }

    /// Reports the current test as skipped, or fails it in CI.
    pub(crate) fn report(&self) {
        let Missing { what, command } = self;
        assert!(env::var("CI").as_deref() != Ok("true"), "CI skips no test: {what}; {command}");
        print_status("SKIPPED", &format!("{what}; {command}"));
    }
}

impl Need {
    /// Whether `SLOTLAB_SERVER` selects a version to which the test does not apply. Nothing is missing then.
    fn excludes_chosen_server(self) -> bool {
        env::var_os("SLOTLAB_SERVER").is_some()
            && match self {
                Need::Redis70 => programs::profile() != Profile::Redis70,
                Need::ExactRedis => programs::profile() == Profile::Valkey91,
                _ => false,
            }
    }

    fn check(self) -> Result<(), Missing> {
        let redis = &install_server(OS, Profile::Redis88);
        let runs = |program, words: &[&str]| output(Command::new(program).args(words)).is_some();
        match self {
            Need::Cli => {
                let major = CLI.as_ref().and_then(Program::major);
                require(Some(7) <= major, "no redis-cli 7.0 or later", redis)
            }
            Need::Benchmark => require(BENCHMARK.is_some(), "no redis-benchmark", redis),
            Need::Server | Need::ExactServer | Need::ExactRedis | Need::Redis70 => {
                self.check_server(SERVER.as_ref(), OS)?;
                let fits = CLI.as_ref().and_then(Program::profile) == Some(programs::profile());
                require(fits, "no redis-cli of the server's version", redis)
            }
            Need::LoopbackAddresses => require(
                (2..255).all(|host| TcpListener::bind(format!("127.0.0.{host}:0")).is_ok()),
                "127.0.0.2 to 127.0.0.254 cannot be bound",
                for_os(OS, ["sudo ip address add 127.0.0.1/8 dev lo", LOOPBACK_ALIASES, WSL]),
            ),
            Need::Shell => require(
                cfg!(unix) && runs("sh", &["-c", ":"]),
                "no POSIX shell",
                if cfg!(unix) { "export PATH=\"$PATH:/bin\"" } else { WSL },
            ),
            Need::Compose => require(
                programs::compose().is_some(),
                "no Docker Compose",
                &install(["docker-compose", "docker-compose", "Docker.DockerCompose"]),
            ),
            Need::RedisPy => check_redis_py(),
            Need::Library(preset) => require(
                programs::library_folder(preset).join(".slotlab-lock").is_file(),
                &format!("no {}", preset.title()),
                "cargo xtask test --only live",
            ),
            Need::NodePackage(name) => {
                let node = install(["nodejs npm", "node", "OpenJS.NodeJS.LTS"]);
                require(runs("node", &["--version"]), "no Node", &node)?;
                let folder = harness::root().join("node_modules").join(name);
                require(folder.is_dir(), &format!("no npm package {name}"), "npm ci")
            }
        }
    }

    /// Whether this server, on this operating system, meets a need for a server.
    pub(crate) fn check_server(self, server: Option<&Program>, os: &str) -> Result<(), Missing> {
        let (is_exact, is_70) = (!matches!(self, Need::Server), matches!(self, Need::Redis70));
        let linux = if os == "windows" { WSL } else { DEBIAN_12 };
        require(!is_exact || os == "linux", "no Linux build of redis-server", linux)?;
        let command = &install_server(os, if is_70 { Profile::Redis70 } else { Profile::Redis88 });
        let server = server.ok_or_else(|| Missing::new("no redis-server", command))?;
        let found = &server.release;
        let unknown = || Missing::new(&format!("Slotlab does not simulate {found}"), command);
        let profile = server.profile().ok_or_else(unknown)?;
        if !is_exact {
            return Ok(());
        }
        let wanted = match (self, profile) {
            (Need::Redis70, _) => Profile::Redis70,
            (Need::ExactRedis, Profile::Valkey91) => Profile::Redis88,
            _ => profile,
        };
        let command = &install_server(os, wanted);
        require(found.parse() == Ok(wanted), &format!("needs {wanted}, found {found}"), command)?;
        require(server.has_jemalloc, &format!("{found} is built without jemalloc"), command)
    }
}

const WSL: &str = "wsl cargo xtask test --all";
const LOOPBACK_ALIASES: &str = "seq 2 254 | xargs -I% sudo ifconfig lo0 alias 127.0.0.% up";
/// Debian 12 packages Redis 7.0.15.
const DEBIAN_12: &str = "docker run --rm -v \"$PWD:/src\" -w /src -e CARGO_TARGET_DIR=/target \
    rust:bookworm sh -c 'apt-get update && apt-get install -y redis-server && \
    cargo test --test live --test serve'";

fn require(is_met: bool, what: &str, command: &str) -> Result<(), Missing> {
    if is_met { Ok(()) } else { Err(Missing::new(what, command)) }
}

fn for_os<T>(os: &str, [linux, macos, windows]: [T; 3]) -> T {
    match os {
        "macos" => macos,
        "windows" => windows,
        _ => linux,
    }
}

/// The command that installs a package, given its names in apt, Homebrew and winget.
fn install(names: [&str; 3]) -> String {
    format!("{} install {}", for_os(OS, ["sudo apt-get", "brew", "winget"]), for_os(OS, names))
}

/// The command that installs a server. A system's own packages offer no choice of release.
fn install_server(os: &str, profile: Profile) -> String {
    match (os, profile) {
        ("windows", _) => WSL.into(),
        (_, Profile::Redis70) => DEBIAN_12.into(),
        _ => {
            let (name, version) = (profile.product().to_lowercase(), profile.version());
            format!(
                "micromamba create -p ~/{name}-{version} -c conda-forge {name}-server={version} && \
                 export SLOTLAB_SERVER=~/{name}-{version}/bin/{name}-server"
            )
        }
    }
}

fn check_redis_py() -> Result<(), Missing> {
    let command = install(["python3-pip", "python", "Python.Python.3.13"]);
    let mut python = programs::python().ok_or_else(|| Missing::new("no Python", &command))?;
    let folder = programs::python_packages();
    let pip = format!(
        "{} -m pip install --upgrade --target \"{}\" -r crates/cli/tests/clients/requirements.txt",
        python.get_program().display(),
        folder.display()
    );
    // Its dependencies vary with the version of Python.
    let imports = output(python.args(["-c", "import redis"])).is_some();
    require(folder.is_dir() && imports, "no redis-py", &pip)
}
