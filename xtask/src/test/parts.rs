//! The parts of the test run, about in the order in which they say no soonest.

use std::fs;

use anyhow::Result;

use super::tally::Tally;
use crate::build::For;
use crate::run::{self, Stream};
use crate::setup::{self, Package};
use crate::{build, project, serve};

/// One part, as `--only` names it.
pub(super) struct Part {
    pub(super) name: &'static str,
    pub(super) says: &'static str,
    pub(super) when: When,
    /// The part that has to run before this one.
    pub(super) needs: Option<&'static str>,
    pub(super) run: fn() -> Result<Tally>,
}

/// What a part may run beside.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum When {
    /// One after the other, before those that need the machine for themselves.
    First,
    /// Beside those that come first.
    Beside,
    /// Alone: real servers, clients and browsers have real clocks.
    Alone,
}

const fn part(
    name: &'static str,
    says: &'static str,
    when: When,
    run: fn() -> Result<Tally>,
) -> Part {
    Part { name, says, when, needs: None, run }
}

/// All parts.
pub(super) const PARTS: &[Part] = &[
    part("fmt", "is everything formatted?", When::First, fmt),
    part("clippy", "has clippy something to say?", When::First, clippy),
    part("compile", "do the tests compile?", When::First, compile),
    part("wasm", "the same transcripts in wasm, in Node", When::First, wasm),
    part("page", "the page, for the browser, and whether it has grown", When::Beside, page),
    part("native", "all tests on this machine", When::Alone, native),
    part("oracle", "recordings of the real Redis, and the real one live", When::Alone, oracle),
    part("serve", "redis-cli and other people's clients on real sockets", When::Alone, serve_part),
    // Alone, because they may install the npm packages that the page's build uses.
    part("eslint", "has ESLint something to say?", When::Alone, eslint),
    part("tsc", "does new JavaScript source pass the type check?", When::Alone, tsc),
    Part {
        needs: Some("page"),
        ..part("browser", "a real browser drives the page", When::Alone, || browser(For::Tests))
    },
];

/// With `--published`, these replace the parts of the same names: the browser drives what readers get, which takes
/// the compiler longer than all tests together.
pub(super) const PUBLISHED: &[Part] = &[
    part("page", "the page as it is published, and its size", When::Beside, published),
    Part {
        needs: Some("page"),
        ..part("browser", "a real browser drives the published page", When::Alone, || {
            browser(For::Readers)
        })
    },
];

/// The test that reads recordings; a part of its own.
const ORACLE: &str = "oracle";
/// The test of the command line; a part of its own.
const SERVE: &str = "serve";
/// The test that is compiled to wasm.
const IN_WASM: &str = "everywhere";

fn fmt() -> Result<Tally> {
    check(&["fmt", "--all", "--check"])
}

fn clippy() -> Result<Tally> {
    check(&["clippy", "--quiet", "--workspace", "--all-targets", "--", "-D", "warnings"])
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

/// Apart from running them, which needs the machine: the page's last steps leave a core idle.
fn compile() -> Result<Tally> {
    check(&["test", "--no-run", ALL[0], ALL[1], "--tests"])
}

fn native() -> Result<Tally> {
    // The live tests among them start servers of their own.
    setup::debian(&[Package::Redis])?;
    let mut names = test_targets("tests")?;
    names.extend(test_targets("crates/ui/tests")?);
    names.retain(|name| name != ORACLE && name != IN_WASM);
    Ok([
        tests(&["--lib", "--bins"], &names, &[])?,
        tests(&["--doc"], &[], &[])?,
        count(&["test", "--package", "xtask"])?,
    ]
    .into_iter()
    .sum())
}

fn oracle() -> Result<Tally> {
    setup::debian(&[Package::Redis])?;
    tests(&[], &[ORACLE.to_owned()], &["--nocapture"])
}

/// Clients that other people wrote, against simulated nodes.
fn serve_part() -> Result<Tally> {
    setup::debian(&[Package::Redis, Package::KoreanFont])?;
    setup::npm_packages()?;
    setup::python_packages()?;
    tests(&[], &[SERVE.to_owned()], &["--test-threads=3"])
}

/// Runs the test targets with these names, whosever they are.
fn tests(which: &[&str], names: &[String], arguments: &[&str]) -> Result<Tally> {
    let mut line = vec!["test", "--no-fail-fast"];
    line.extend(ALL.iter().chain(which));
    line.extend(names.iter().flat_map(|name| ["--test", name.as_str()]));
    line.push("--");
    line.extend(arguments);
    count(&line)
}

fn wasm() -> Result<Tally> {
    setup::wasm_target()?;
    setup::node()?;
    let target = "--target=wasm32-unknown-unknown";
    // With the other packages beside it, `serve` would add features, and the page's engine be of no use here.
    let line = ["test", target, "--profile", build::TRIED, "--package=slotlab", "--test", IN_WASM];
    let for_size = build::engine_for_size();
    count(&[&line[..], &for_size.each_ref().map(String::as_str)].concat())
}

fn page() -> Result<Tally> {
    setup::debian(&[Package::Chromium, Package::KoreanFont])?;
    build::dist(For::Tests, None)?;
    Ok(Tally::of_check(true))
}

fn published() -> Result<Tally> {
    setup::debian(&[Package::Chromium, Package::KoreanFont])?;
    build::dist(For::Readers, None)?;
    Ok(Tally::of_check(true))
}

fn browser(build: For) -> Result<Tally> {
    setup::debian(&[Package::Chromium, Package::KoreanFont, Package::Redis])?;
    setup::npm_packages()?;
    // What the command line records opens in the page. It comes with its test; alone it has other features.
    if !run::cargo(&["test", "--no-run", ALL[0], ALL[1], "--test", SERVE]).status()?.success() {
        return Ok(Tally::of_check(false));
    }
    let mut node = run::command("node", &["node_modules/@playwright/test/cli.js", "test"]);
    node.env("SLOTLAB_URL", serve::folder(project::dist())?);
    if build == For::Readers {
        // Tests of the published build then fail instead of skipping themselves if it lacks something.
        node.env("SLOTLAB_PUBLISHED", "1");
    }
    let (succeeded, output) = run::listen(node, Stream::Stdout)?;
    Ok(Tally::of_program(succeeded, &output))
}

fn check(arguments: &[&str]) -> Result<Tally> {
    Ok(Tally::of_check(run::cargo(arguments).status()?.success()))
}

fn count(arguments: &[&str]) -> Result<Tally> {
    let (succeeded, output) = run::listen(run::cargo(arguments), Stream::Stdout)?;
    Ok(Tally::of_program(succeeded, &output))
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
