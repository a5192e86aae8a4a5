//! Installs what the other commands need and an ordinary user can install: the wasm target, npm and Python packages.
//!
//! System programs, such as a browser or redis-server, are never installed. A test that lacks one is skipped.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::Mutex;

use anyhow::{Result, bail};

use crate::{project, run, say};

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

/// Parts of the test run ask for the same things at the same time.
static INSTALLING: Mutex<()> = Mutex::new(());

/// The standard library for wasm.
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
    say::step(format_args!("Adding the Rust target {WASM}"), || {
        run::check(run::command("rustup", &["target", "add", WASM]))
    })
}

fn have_wasm_target() -> bool {
    run::answer("rustc", &["--print", "target-libdir", "--target", WASM])
        .is_some_and(|folder| fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some()))
}

/// Whether Node and npm are there.
pub(crate) fn have_node() -> bool {
    run::which("node").is_some() && run::which("npm").is_some()
}

/// Node and npm, or how to get them.
pub(crate) fn node() -> Result<()> {
    if !have_node() {
        bail!(
            "Node (20 or newer) with npm is missing. Get it from https://nodejs.org, or on Debian: \
             apt install nodejs npm."
        );
    }
    Ok(())
}

/// The npm packages of package-lock.json, in node_modules/.
pub(crate) fn npm_packages() -> Result<()> {
    node()?;
    let _lock = INSTALLING.lock();
    let wanted = fs::read(project::root().join("package-lock.json"))?;
    let stamp = project::root().join("node_modules/.slotlab-lock");
    if fs::read(&stamp).is_ok_and(|installed| installed == wanted) {
        return Ok(());
    }
    say::step("Installing the npm packages of package-lock.json", || {
        run::check(run::command("npm", &["ci", "--ignore-scripts", "--no-audit", "--no-fund"]))?;
        Ok(fs::write(&stamp, &wanted)?)
    })
}

/// The Python packages of the client tests, in target/python.
pub(crate) fn python_packages() -> Result<()> {
    let wanted = project::root().join("crates/cli/tests/clients/requirements.txt");
    pip_install(&project::target().join("python"), &fs::read_to_string(wanted)?)
}

/// The first of the client libraries, or all with `SLOTLAB_ALL=1`, each in a folder of target/clients.
pub(crate) fn client_libraries() -> Result<()> {
    let is_all = std::env::var("SLOTLAB_ALL").is_ok_and(|value| value != "0");
    let count = if is_all { CLIENT_LIBRARIES.len() } else { 1 };
    CLIENT_LIBRARIES[..count].iter().try_for_each(|(library, npm_package, version)| {
        let folder = project::target().join(format!("clients/{library}-{version}"));
        match npm_package {
            Some(package) => npm_install(&folder, &format!("{package}@{version}")),
            None => pip_install(&folder, &format!("redis=={version}")),
        }
    })
}

fn npm_install(folder: &Path, package: &str) -> Result<()> {
    node()?;
    let mut npm = run::command("npm", &["install", "--ignore-scripts", "--no-audit", "--no-fund"]);
    npm.arg("--prefix").arg(folder).arg(package);
    install_once(folder, package, npm)
}

/// Without pip it does nothing, and the tests that need the packages skip.
fn pip_install(folder: &Path, requirements: &str) -> Result<()> {
    let has_pip = |python: &&str| run::answer(python, &["-m", "pip", "--version"]).is_some();
    let Some(python) = ["python3", "python"].into_iter().find(has_pip) else { return Ok(()) };
    let mut pip = run::command(python, &["-m", "pip", "install", "--quiet", "--upgrade"]);
    // As a variable, because an older pip rejects the option.
    pip.env("PIP_ROOT_USER_ACTION", "ignore").args(["--disable-pip-version-check", "--target"]);
    pip.arg(folder).args(requirements.lines());
    // The dependencies of redis-py vary with the version of Python.
    let version = run::answer(python, &["-V"]).unwrap_or_default();
    install_once(folder, &format!("{} for {version}", requirements.trim()), pip)
}

/// Runs the installer unless the folder already has these packages.
fn install_once(folder: &Path, packages: &str, installer: Command) -> Result<()> {
    let stamp = folder.join(".slotlab-lock");
    if fs::read_to_string(&stamp).is_ok_and(|installed| installed == packages) {
        return Ok(());
    }
    say::step(format_args!("Installing {packages}"), || {
        fs::create_dir_all(folder)?;
        run::check(installer)?;
        Ok(fs::write(&stamp, packages)?)
    })
}
