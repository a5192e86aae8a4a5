//! The parts of the test run, and their order.

use std::process::Command;

use anyhow::Result;

use super::programs::{self, Program, VERIFY};
use super::slow;
use super::tally::Tally;
use super::tier::Tier;
use crate::run::{self, Stream};
use crate::{build, progress, project, serve, setup};

/// One part, as `--only` names it.
pub(super) struct Part {
    pub(super) name: &'static str,
    pub(super) description: &'static str,
    /// The first tier that runs it.
    pub(super) tier: Tier,
    /// It starts when these parts have ended, if they run at all.
    after: &'static [&'static str],
    /// The part that is added to the run when `--only` names this one.
    pub(super) adds: Option<&'static str>,
    pub(super) uses_node: bool,
    pub(super) run: fn(Tier) -> Result<Tally>,
}

impl Part {
    /// Whether it waits for that part, directly or through another.
    pub(super) fn comes_after(&self, name: &str) -> bool {
        let mut earlier = PARTS.iter().filter(|part| self.after.contains(&part.name));
        earlier.any(|part| part.name == name || part.comes_after(name))
    }
    const fn tier(self, tier: Tier) -> Part {
        Part { tier, ..self }
    }
    const fn adds(self, name: &'static str) -> Part {
        Part { adds: Some(name), ..self }
    }
    const fn with_node(self) -> Part {
        Part { uses_node: true, ..self }
    }
}

const fn part(
    name: &'static str,
    description: &'static str,
    after: &'static [&'static str],
    run: fn(Tier) -> Result<Tally>,
) -> Part {
    Part { name, description, tier: Tier::All, after, adds: None, uses_node: false, run }
}

/// All parts. The page and the native code build side by side, in different folders. Tests with real servers mostly
/// wait, so they run beside those that compute. Browser tests measure animations, so they run last and alone.
pub(super) const PARTS: &[Part] = &[
    part("fmt", "formatting", &[], fmt),
    part("clippy", "Rust lints", &["fmt"], clippy),
    part("doc", "rustdoc, without warnings", &["clippy"], doc),
    part("engine", "building the engine", &["doc"], engine).tier(Tier::Quick),
    part(TRANSCRIPTS, "the engine's transcripts", &["engine"], transcripts).tier(Tier::Quick),
    part(ORACLE, "recordings of real servers", &[TRANSCRIPTS], oracle).tier(Tier::Quick),
    part("compile", "building the native tests", &["engine"], compile).tier(Tier::Quick),
    part("native", "tests that need no other program", &["compile", ORACLE], native)
        .tier(Tier::Quick)
        .adds(TRANSCRIPTS),
    part(LIVE, "comparisons with a running server and with Compose", &["compile"], live),
    part(SERVE, "redis-cli and client libraries on real sockets", &["compile"], serve_part)
        .with_node(),
    part("cli", "check, grade, test and the other commands on files", &[SERVE], cli),
    part("versions", "live and serve with the newer servers", &[LIVE, "cli"], versions)
        .tier(Tier::Exhaustive)
        .with_node(),
    part("page", "building the published page", &[], page).with_node(),
    part("wasm", "the transcripts in the published engine, in Node", &["page"], wasm)
        .adds("page")
        .with_node(),
    part("eslint", "JavaScript lints", &["wasm"], eslint).with_node(),
    part("tsc", "JavaScript types", &["eslint"], tsc).with_node(),
    part("browser", "the published page in real browsers", &["tsc", "native", "versions"], browser)
        .adds("page")
        .with_node(),
];

// Test targets that are parts of their own.
const TRANSCRIPTS: &str = "transcripts";
const ORACLE: &str = "oracle";
const LIVE: &str = "live";
const SERVE: &str = "serve";

/// The modules of the `serve` test target that need no socket and no other program, and so run on every system.
const CLI_MODULES: &str = "articles:: diagnosis:: encodings:: findings:: gaps:: grade:: inputs:: pasted_settings:: \
    picture:: rehearsal:: stored:: report:: usage:: verdicts:: what_if:: what_if_clients::";

/// The thread count for tests that mostly wait for real clocks.
const WAITING_THREADS: &str = "--test-threads=6";

/// The simulated versions after Redis 7.0, as conda-forge names them.
const NEWER_SERVERS: [(&str, &str); 3] =
    [("redis-server", "7.4.7"), ("redis-server", "8.8.0"), ("valkey-server", "9.1.0")];

/// The names of all parts.
pub(crate) fn names() -> Vec<&'static str> {
    PARTS.iter().map(|part| part.name).collect()
}

fn fmt(_: Tier) -> Result<Tally> {
    check(run::cargo(&["fmt", "--all", "--check"]))
}

fn clippy(_: Tier) -> Result<Tally> {
    check(run::cargo(&[
        "clippy",
        "--quiet",
        "--workspace",
        "--all-targets",
        VERIFY,
        "--",
        "-Dwarnings",
    ]))
}

fn doc(_: Tier) -> Result<Tally> {
    // Selecting the same packages as Clippy reuses its checked dependencies.
    let mut cargo = run::cargo(&["doc", "--quiet", "--workspace", "--lib", "--no-deps", VERIFY]);
    cargo.env("RUSTDOCFLAGS", "-D warnings");
    check(cargo)
}

fn eslint(_: Tier) -> Result<Tally> {
    setup::npm_packages()?;
    check(run::command("node", &["node_modules/eslint/bin/eslint.js", "--max-warnings=0"]))
}

fn tsc(_: Tier) -> Result<Tally> {
    setup::npm_packages()?;
    check(run::command("node", &["xtask/src/test/typecheck.mjs"]))
}

fn engine(_: Tier) -> Result<Tally> {
    programs::CONFORMANCE.programs().map(|_| Tally::default())
}

fn transcripts(_: Tier) -> Result<Tally> {
    count(programs::CONFORMANCE.program(TRANSCRIPTS)?.command())
}

fn oracle(_: Tier) -> Result<Tally> {
    count(programs::CONFORMANCE.program(ORACLE)?.command())
}

fn compile(tier: Tier) -> Result<Tally> {
    let build = if tier == Tier::Quick { &programs::SESSION } else { &programs::WORKSPACE };
    build.programs().map(|_| Tally::default())
}

fn native(tier: Tier) -> Result<Tally> {
    let session = programs::SESSION.program("page")?;
    // Every tier reads the list, so that CI notices an outdated line.
    let slow = slow::read(&session.tests()?)?;
    if tier == Tier::Quick {
        let mut command = session.timed_command();
        command.arg("--exact").args(slow.iter().flat_map(|name| ["--skip", name]));
        return Ok(Tally { slow: slow.len(), ..count(command)? });
    }
    let is_native = |it: &&Program| ![TRANSCRIPTS, ORACLE, LIVE, SERVE].contains(&&*it.name);
    let programs = programs::WORKSPACE.programs()?.iter().filter(is_native);
    let mut doctests = run::cargo(&["test", "--no-fail-fast", "--doc"]);
    doctests.args(programs::WORKSPACE_PACKAGES);
    let own_tests = run::cargo(&["test", "--package", "xtask", "--profile", build::QUICK]);
    programs.map(|program| tests(program, tier)).chain([doctests, own_tests]).map(count).sum()
}

fn live(tier: Tier) -> Result<Tally> {
    count(live_tests(tier)?)
}

fn live_tests(tier: Tier) -> Result<Command> {
    if let Err(error) = setup::client_libraries(tier == Tier::Exhaustive) {
        progress::note(format_args!("the test of the client snippets will be skipped: {error:#}"));
    }
    let mut command = tests(programs::LIVE.program(LIVE)?, tier);
    command.arg(WAITING_THREADS);
    Ok(command)
}

fn serve_part(tier: Tier) -> Result<Tally> {
    count(serve_tests(tier)?)
}

/// The tests that run third-party clients against simulated nodes.
fn serve_tests(tier: Tier) -> Result<Command> {
    setup::npm_packages()?;
    if let Err(error) = setup::python_packages() {
        progress::note(format_args!("the tests with redis-py will be skipped: {error:#}"));
    }
    let mut command = tests(programs::COMMAND_LINE.program(SERVE)?, tier);
    command.args(CLI_MODULES.split(' ').flat_map(|module| ["--skip", module])).arg(WAITING_THREADS);
    Ok(command)
}

fn cli(tier: Tier) -> Result<Tally> {
    let mut command = tests(programs::COMMAND_LINE.program(SERVE)?, tier);
    command.args(CLI_MODULES.split(' '));
    count(command)
}

/// Each newer server gets the cases that CI runs with Redis 7.0.
fn versions(_: Tier) -> Result<Tally> {
    let mut tallies = Vec::new();
    for (package, version) in NEWER_SERVERS {
        progress::ready(format_args!("versions: {package} {version}"));
        let server = setup::conda_program(package, version)?;
        for tests in [live_tests, serve_tests] {
            let mut command = tests(Tier::All)?;
            command.env("SLOTLAB_SERVER", &server);
            tallies.push(count(command)?);
        }
    }
    Ok(tallies.into_iter().sum())
}

fn wasm(_: Tier) -> Result<Tally> {
    count(run::command("node", &["tests/wasm/transcripts.mjs"]))
}

/// The build runs in a process of its own, whose CPU time can be told apart from the other parts'.
fn page(_: Tier) -> Result<Tally> {
    // Install first, because the lock around installations does not cover that process.
    setup::npm_packages()?;
    let mut xtask = Command::new(std::env::current_exe()?);
    xtask.arg("build");
    check(xtask)
}

fn browser(tier: Tier) -> Result<Tally> {
    setup::npm_packages()?;
    // Some tests open the command line's recordings in the page. Build it with its tests, because on its own it gets
    // other features.
    programs::COMMAND_LINE.programs()?;
    let mut node = run::command("node", &["node_modules/@playwright/test/cli.js", "test"]);
    node.env("SLOTLAB_URL", serve::folder(project::dist())?);
    node.env("CARGO_TARGET_DIR", project::target());
    // Adds the tests that are tagged `@published`.
    node.env("SLOTLAB_PUBLISHED", "1").envs(tier.variables());
    let (succeeded, output) = run::counting_orphans(|| run::run_and_capture(node, Stream::Stdout))?;
    Ok(Tally::of_program(succeeded, &output))
}

fn tests(program: &Program, tier: Tier) -> Command {
    progress::note(format_args!("Running the tests of {}", program.name));
    let mut command = program.timed_command();
    command.envs(tier.variables());
    command
}

fn check(command: Command) -> Result<Tally> {
    Ok(Tally::of_check(run::run_and_capture(command, Stream::Stdout)?.0))
}

fn count(command: Command) -> Result<Tally> {
    let (succeeded, output) = run::run_and_capture(command, Stream::Stdout)?;
    Ok(Tally::of_cargo(succeeded, &output))
}

#[cfg(test)]
mod tests {
    use super::PARTS;

    #[test]
    fn a_part_waits_only_for_parts_that_are_listed_before_it() {
        for (index, part) in PARTS.iter().enumerate() {
            for name in part.after {
                assert!(PARTS[..index].iter().any(|it| it.name == *name), "{}: {name}", part.name);
            }
        }
    }

    #[test]
    fn the_browser_runs_alone() {
        let (browser, others) = PARTS.split_last().expect("there are parts");
        assert_eq!(browser.name, "browser");
        for part in others {
            assert!(browser.comes_after(part.name), "{}", part.name);
        }
    }
}
