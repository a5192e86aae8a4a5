//! Installs what the other commands need and an ordinary user can install: the wasm target, npm, Python and conda packages.
//!
//! Nothing is installed for all users. A test that lacks a browser or the system's redis-server is skipped.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

use anyhow::{Context, Result, bail};

use crate::{progress, project, run};

const WASM: &str = "wasm32-unknown-unknown";

/// The releases that tests/live/snippets runs: library, npm package (none for Python), version.
const CLIENT_LIBRARIES: [(&str, Option<&str>, &str); 7] = [
    ("redis-py", None, "5.2.1"),
    ("redis-py", None, "8.2.1"),
    ("ioredis", Some("ioredis"), "5.11.1"),
    ("ioredis", Some("ioredis"), "6.2.0"),
    ("node-redis", Some("redis"), "4.7.1"),
    ("node-redis", Some("redis"), "5.12.5"),
    ("node-redis", Some("redis"), "6.4.0"),
];

/// Serialises installations, because parts of a test run request the same packages concurrently.
static INSTALLING: Mutex<()> = Mutex::new(());

/// Installs Rust's wasm target if it is missing.
pub(crate) fn wasm_target() -> Result<()> {
    let _lock = INSTALLING.lock();
    if have_wasm_target() {
        return Ok(());
    }
    if run::which("rustup").is_none() {
        bail!(
            "the Rust target {WASM} is missing, and so is rustup, which installs it.\n\
             Get rustup from https://rustup.rs, or install the target as your Rust was installed \
             (Debian: apt install libstd-rust-dev-wasm32)."
        );
    }
    progress::step(format_args!("Adding the Rust target {WASM}"), || {
        run::check(run::command("rustup", &["target", "add", WASM]))
    })
}

fn have_wasm_target() -> bool {
    run::try_output("rustc", &["--print", "target-libdir", "--target", WASM])
        .is_some_and(|folder| fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some()))
}

/// Whether Node and npm are there.
pub(crate) fn have_node() -> bool {
    run::which("node").is_some() && run::which("npm").is_some()
}

/// Requires npm and a recent enough Node. The error explains how to get them.
pub(crate) fn node() -> Result<()> {
    check_node(run::try_output("node", &["--version"]).filter(|_| have_node()).as_deref())
}

/// The check for commands that work without Node: only a Node that is too old is an error.
pub(crate) fn optional_node() -> Result<()> {
    if have_node() { node() } else { Ok(()) }
}

/// Compares the output of `node --version` with `engines` in package.json.
fn check_node(found: Option<&str>) -> Result<()> {
    let package: serde_json::Value = serde_json::from_str(include_str!("../../package.json"))?;
    let minimum = package["engines"]["node"].as_str().and_then(|it| it.strip_prefix(">="));
    let minimum = minimum.context("package.json names no minimum version of Node")?;
    let numbers = |version: &str| -> Vec<u32> {
        version.trim_start_matches('v').split('.').map_while(|it| it.parse().ok()).collect()
    };
    let problem = match found {
        None => "Node or npm is missing".to_owned(),
        Some(found) if numbers(found) < numbers(minimum) => format!("Node {found} is too old"),
        Some(_) => return Ok(()),
    };
    bail!("{problem}. Get Node {minimum} or newer, with npm, from https://nodejs.org.")
}

/// Installs the npm packages of package-lock.json into node_modules/.
pub(crate) fn npm_packages() -> Result<()> {
    node()?;
    let _lock = INSTALLING.lock();
    let wanted = fs::read(project::root().join("package-lock.json"))?;
    let stamp = project::root().join("node_modules/.slotlab-lock");
    if fs::read(&stamp).is_ok_and(|installed| installed == wanted) {
        return Ok(());
    }
    progress::step("Installing the npm packages of package-lock.json", || {
        run::check(run::command("npm", &["ci", "--ignore-scripts", "--no-audit", "--no-fund"]))?;
        Ok(fs::write(&stamp, &wanted)?)
    })
}

/// Installs the Python packages of the client tests into target/python.
pub(crate) fn python_packages() -> Result<()> {
    let wanted = project::root().join("crates/cli/tests/clients/requirements.txt");
    pip_install(&project::target().join("python"), &fs::read_to_string(wanted)?)
}

/// Installs client libraries, each into its own folder of target/clients: only the first, or all with `wants_all` or
/// `SLOTLAB_ALL=1`.
pub(crate) fn client_libraries(wants_all: bool) -> Result<()> {
    let is_all = wants_all || std::env::var("SLOTLAB_ALL").is_ok_and(|value| value != "0");
    let count = if is_all { CLIENT_LIBRARIES.len() } else { 1 };
    CLIENT_LIBRARIES[..count].iter().try_for_each(|(library, npm_package, version)| {
        let folder = project::target().join(format!("clients/{library}-{version}"));
        match npm_package {
            Some(package) => npm_install(&folder, &format!("{package}@{version}")),
            None => pip_install(&folder, &format!("redis=={version}")),
        }
    })
}

/// Installs a package of conda-forge into target/servers, and returns its program of the same name.
pub(crate) fn conda_program(package: &str, version: &str) -> Result<PathBuf> {
    let folder = project::target().join(format!("servers/{package}-{version}"));
    let (prefix, release) = (folder.join("env"), format!("{package}={version}"));
    let mut micromamba = run::command("micromamba", &["create", "--yes", "--quiet", &release]);
    micromamba.args(["--override-channels", "--channel=conda-forge", "--prefix"]).arg(&prefix);
    install_once(&folder, &release, micromamba)
        .context("the newer servers are installed with micromamba: https://mamba.readthedocs.io")?;
    Ok(prefix.join("bin").join(package))
}

fn npm_install(folder: &Path, package: &str) -> Result<()> {
    node()?;
    let mut npm = run::command("npm", &["install", "--ignore-scripts", "--no-audit", "--no-fund"]);
    npm.arg("--prefix").arg(folder).arg(package);
    install_once(folder, package, npm)
}

/// Without pip it does nothing, and the tests that need the packages skip.
fn pip_install(folder: &Path, requirements: &str) -> Result<()> {
    let has_pip = |python: &&str| run::try_output(python, &["-m", "pip", "--version"]).is_some();
    let Some(python) = ["python3", "python"].into_iter().find(has_pip) else { return Ok(()) };
    let mut pip = run::command(python, &["-m", "pip", "install", "--quiet", "--upgrade"]);
    // An environment variable, because an older pip rejects the equivalent option.
    pip.env("PIP_ROOT_USER_ACTION", "ignore").args(["--disable-pip-version-check", "--target"]);
    pip.arg(folder).args(requirements.lines());
    // The dependencies of redis-py vary with the version of Python.
    let version = run::try_output(python, &["-V"]).unwrap_or_default();
    install_once(folder, &format!("{} for {version}", requirements.trim()), pip)
}

/// Runs the installer unless the folder already has these packages.
fn install_once(folder: &Path, packages: &str, installer: Command) -> Result<()> {
    let stamp = folder.join(".slotlab-lock");
    if fs::read_to_string(&stamp).is_ok_and(|installed| installed == packages) {
        return Ok(());
    }
    progress::step(format_args!("Installing {packages}"), || {
        fs::create_dir_all(folder)?;
        run::check(installer)?;
        Ok(fs::write(&stamp, packages)?)
    })
}

#[cfg(test)]
mod tests {
    use super::check_node;

    #[test]
    fn a_node_that_is_too_old_is_named() {
        for old in ["v8.17.0", "v20.19.0", "v25.9.0"] {
            let error = check_node(Some(old)).expect_err(old).to_string();
            assert!(error.starts_with(&format!("Node {old} is too old. Get Node 26")), "{error}");
        }
        for new in ["v26.0.0", "v26.15.1", "v100.0.0-nightly2026"] {
            check_node(Some(new)).expect(new);
        }
        assert!(check_node(None).is_err());
    }
}
