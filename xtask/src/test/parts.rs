//! The parts of the test run, and their order.

use std::fs;
use std::process::Command;

use anyhow::Result;

use super::tally::Tally;
use crate::run::{self, Stream};
use crate::{build, project, say, serve, setup};

/// One part, as `--only` names it.
pub(super) struct Part {
    pub(super) name: &'static str,
    pub(super) says: &'static str,
    /// It starts when these parts have ended, if they run at all.
    after: &'static [&'static str],
    /// The part that is added to the run when this one is chosen.
    pub(super) needs: Option<&'static str>,
    pub(super) run: fn() -> Result<Tally>,
}

impl Part {
    /// Whether it waits for that part, directly or through another.
    pub(super) fn comes_after(&self, name: &str) -> bool {
        let mut earlier = PARTS.iter().filter(|part| self.after.contains(&part.name));
        earlier.any(|part| part.name == name || part.comes_after(name))
    }
}

const fn part(
    name: &'static str,
    says: &'static str,
    after: &'static [&'static str],
    run: fn() -> Result<Tally>,
) -> Part {
    Part { name, says, after, needs: None, run }
}

/// Browser tests measure animations, so they run last and alone.
const BROWSER_PART: Part = Part {
    needs: Some("page"),
    ..part("browser", "the published page in real browsers", &["tsc", "oracle", LIVE, CLI], browser)
};

/// All parts. The page and the native code build side by side, in different folders. Tests with real servers mostly
/// wait, so they run beside those that compute.
pub(super) const PARTS: &[Part] = &[
    part("fmt", "formatting", &[], fmt),
    part("clippy", "Rust lints", &["fmt"], clippy),
    part("doc", "rustdoc, without warnings", &["clippy"], doc),
    part("compile", "building the native tests", &["doc"], compile),
    part("native", "tests that need no other program", &["compile"], native),
    part(ORACLE, "recordings of real servers", &["native"], oracle),
    part(LIVE, "comparisons with a running server and with Compose", &["compile"], live),
    part(SERVE, "redis-cli and client libraries on real sockets", &["compile"], serve_part),
    part(CLI, "check, grade, test and the other commands on files", &[SERVE], cli),
    part("page", "building the published page", &[], page),
    part("wasm", "the transcripts in wasm, in Node", &["page"], wasm),
    part("eslint", "JavaScript lints", &["wasm"], eslint),
    part("tsc", "JavaScript types", &["eslint"], tsc),
    BROWSER_PART,
];

// Test targets that are parts of their own.
const ORACLE: &str = "oracle";
const LIVE: &str = "live";
const SERVE: &str = "serve";
const IN_WASM: &str = "everywhere";

const CLI: &str = "cli";
/// The modules of the target `serve` that need no socket and no other program, and so run on every system.
const CLI_MODULES: &str = "articles:: diagnosis:: encodings:: gaps:: grade:: pasted_settings:: picture:: \
    rehearsal:: released:: report:: usage:: verdicts:: what_if:: what_if_clients::";

/// For tests that mostly wait for real clocks.
const WAITING_THREADS: &str = "--test-threads=6";

fn fmt() -> Result<Tally> {
    check(&["fmt", "--all", "--check"])
}

fn clippy() -> Result<Tally> {
    check(&["clippy", "--quiet", "--workspace", "--all-targets", "--", "-D", "warnings"])
}

fn doc() -> Result<Tally> {
    // With the packages that Clippy had, the dependencies are checked already.
    let mut cargo = run::cargo(&["doc", "--quiet", "--workspace", "--lib", "--no-deps"]);
    Ok(Tally::of_check(cargo.env("RUSTDOCFLAGS", "-D warnings").status()?.success()))
}

fn eslint() -> Result<Tally> {
    setup::npm_packages()?;
    let mut eslint =
        run::command("node", &["node_modules/eslint/bin/eslint.js", "--max-warnings=0"]);
    Ok(Tally::of_check(eslint.status()?.success()))
}

fn tsc() -> Result<Tally> {
    setup::npm_packages()?;
    let mut tsc = run::command("node", &["xtask/src/test/typecheck.mjs"]);
    Ok(Tally::of_check(tsc.status()?.success()))
}

/// Cargo builds a dependency anew for each set of features, and the sets follow from the packages that are asked
/// for. All parts ask for the same ones, or the engine would be compiled three times.
const ALL: [&str; 2] = ["--workspace", "--exclude=xtask"];

fn compile() -> Result<Tally> {
    check(&["test", "--no-run", ALL[0], ALL[1], "--tests"])
}

fn native() -> Result<Tally> {
    let mut names = test_targets("tests")?;
    names.extend(test_targets("crates/ui/tests")?);
    names.retain(|name| ![ORACLE, LIVE, SERVE, IN_WASM].contains(&name.as_str()));
    Ok([
        tests(&["--lib", "--bins"], &names, &[])?,
        tests(&["--doc"], &[], &[])?,
        count(run::cargo(&["test", "--package", "xtask", "--profile", build::QUICK]))?,
    ]
    .into_iter()
    .sum())
}

fn oracle() -> Result<Tally> {
    tests(&[], &[ORACLE.to_owned()], &["--nocapture"])
}

fn live() -> Result<Tally> {
    if let Err(error) = setup::client_libraries() {
        say::note(format_args!("the test of the client snippets will be skipped: {error:#}"));
    }
    tests(&[], &[LIVE.to_owned()], &[WAITING_THREADS])
}

/// Clients that other people wrote, against simulated nodes.
fn serve_part() -> Result<Tally> {
    setup::npm_packages()?;
    if let Err(error) = setup::python_packages() {
        say::note(format_args!("the tests with redis-py will be skipped: {error:#}"));
    }
    let skipped = CLI_MODULES.split(' ').flat_map(|module| ["--skip", module]);
    tests(&[], &[SERVE.to_owned()], &skipped.chain([WAITING_THREADS]).collect::<Vec<_>>())
}

fn cli() -> Result<Tally> {
    tests(&[], &[SERVE.to_owned()], &CLI_MODULES.split(' ').collect::<Vec<_>>())
}

/// Runs the test targets with these names, whosever they are.
fn tests(which: &[&str], names: &[String], arguments: &[&str]) -> Result<Tally> {
    let mut line = vec!["test", "--no-fail-fast"];
    line.extend(ALL.iter().chain(which));
    line.extend(names.iter().flat_map(|name| ["--test", name.as_str()]));
    line.push("--");
    line.extend(arguments);
    count(run::cargo(&line))
}

fn wasm() -> Result<Tally> {
    setup::wasm_target()?;
    setup::node()?;
    let mut cargo = build::compile::release("test");
    // With the other packages beside it, `serve` would add features, and the page's engine be of no use here.
    cargo.args(["--package=slotlab", "--test", IN_WASM]);
    count(cargo)
}

fn page() -> Result<Tally> {
    build::dist(None)?;
    Ok(Tally::of_check(true))
}

fn browser() -> Result<Tally> {
    setup::npm_packages()?;
    // What the command line records opens in the page. It comes with its test; alone it has other features.
    if !run::cargo(&["test", "--no-run", ALL[0], ALL[1], "--test", SERVE]).status()?.success() {
        return Ok(Tally::of_check(false));
    }
    let mut node = run::command("node", &["node_modules/@playwright/test/cli.js", "test"]);
    node.env("SLOTLAB_URL", serve::folder(project::dist())?);
    node.env("CARGO_TARGET_DIR", project::target());
    // Adds the tests that are tagged `@published`.
    node.env("SLOTLAB_PUBLISHED", "1");
    let (succeeded, output) = run::listen(node, Stream::Stdout)?;
    Ok(Tally::of_program(succeeded, &output))
}

fn check(arguments: &[&str]) -> Result<Tally> {
    Ok(Tally::of_check(run::cargo(arguments).status()?.success()))
}

fn count(cargo: Command) -> Result<Tally> {
    let (succeeded, output) = run::listen(cargo, Stream::Stdout)?;
    Ok(Tally::of_cargo(succeeded, &output))
}

/// The names of *.rs and */main.rs in a folder of tests, as cargo finds them.
fn test_targets(folder: &str) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(project::root().join(folder))? {
        let path = entry?.path();
        let is_target = path.extension().is_some_and(|extension| extension == "rs")
            || path.join("main.rs").is_file();
        if let (true, Some(name)) = (is_target, path.file_stem()) {
            names.push(name.to_string_lossy().into_owned());
        }
    }
    names.sort();
    Ok(names)
}

#[cfg(test)]
mod tests {
    use super::{BROWSER_PART, PARTS};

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
        for part in PARTS.iter().filter(|part| part.name != BROWSER_PART.name) {
            assert!(BROWSER_PART.comes_after(part.name), "{}", part.name);
        }
    }
}
