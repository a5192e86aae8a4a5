//! Builds and starts the native test programs.
//!
//! They are started directly, because `cargo test` would wait for the lock that another part's build holds.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::run;

/// A selection of test programs, which is built once.
pub(super) struct Build {
    packages: &'static [&'static str],
    targets: &'static str,
    programs: OnceLock<Result<Vec<Program>>>,
}

/// The library's one feature, which the lints and tests include.
pub(super) const VERIFY: &str = "--features=slotlab/verify";
pub(super) const WORKSPACE_PACKAGES: &[&str] = &["--workspace", "--exclude=xtask", VERIFY];

pub(super) static CONFORMANCE: Build = Build::new(&["--package=slotlab-conformance"], "--tests");
pub(super) static SESSION: Build =
    Build::new(&["--package=slotlab-conformance", "--package=slotlab-app"], "--test=page");
pub(super) static COMMAND_LINE: Build = Build::new(WORKSPACE_PACKAGES, "--test=serve");
pub(super) static LIVE: Build = Build::new(WORKSPACE_PACKAGES, "--test=live");
pub(super) static WORKSPACE: Build = Build::new(WORKSPACE_PACKAGES, "--tests");

impl Build {
    const fn new(packages: &'static [&'static str], targets: &'static str) -> Build {
        Build { packages, targets, programs: OnceLock::new() }
    }

    pub(super) fn programs(&self) -> Result<&[Program]> {
        let programs = self.programs.get_or_init(|| self.compile());
        programs.as_deref().map_err(|error| anyhow::anyhow!("{error:#}"))
    }

    pub(super) fn program(&self, name: &str) -> Result<&Program> {
        let found = self.programs()?.iter().find(|program| program.name == name);
        found.with_context(|| format!("Cargo built no test program {name:?}"))
    }

    fn compile(&self) -> Result<Vec<Program>> {
        let mut cargo = run::cargo(&["test", "--no-run", self.targets]);
        cargo.args(self.packages).arg("--message-format=json-render-diagnostics");
        let mut programs = Vec::from_iter(run::output(cargo)?.lines().filter_map(Program::parse));
        ensure!(!programs.is_empty(), "Cargo built no test program");
        programs.sort_by(|a, b| a.executable.cmp(&b.executable));
        Ok(programs)
    }
}

/// A compiled test target.
pub(super) struct Program {
    pub(super) name: String,
    executable: PathBuf,
    package_folder: PathBuf,
}

impl Program {
    /// Reads one of Cargo's JSON messages.
    fn parse(line: &str) -> Option<Program> {
        let message: Value = serde_json::from_str(line).ok()?;
        (message["profile"]["test"] == true).then_some(Program {
            name: message["target"]["name"].as_str()?.into(),
            executable: message["executable"].as_str()?.into(),
            package_folder: Path::new(message["manifest_path"].as_str()?).parent()?.into(),
        })
    }

    /// The command that runs it in its package's folder, as Cargo does.
    pub(super) fn command(&self) -> Command {
        let mut command = Command::new(&self.executable);
        command.current_dir(&self.package_folder).env("CARGO_MANIFEST_DIR", &self.package_folder);
        command
    }

    /// Like `command`, but makes Rust's test harness print each test's duration. That option is unstable, so it is left
    /// out if this Rust version rejects it.
    pub(super) fn timed_command(&self) -> Command {
        let timed = || {
            let mut command = self.command();
            command.env("RUSTC_BOOTSTRAP", "1").args(["-Zunstable-options", "--report-time"]);
            command
        };
        let is_accepted = timed().arg("--list").output().is_ok_and(|it| it.status.success());
        if is_accepted { timed() } else { self.command() }
    }

    /// The names of its tests.
    pub(super) fn tests(&self) -> Result<Vec<String>> {
        let mut command = self.command();
        command.arg("--list");
        let list = run::output(command)?;
        Ok(list.lines().filter_map(|line| line.strip_suffix(": test")).map(Into::into).collect())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::{Build, CONFORMANCE, SESSION, WORKSPACE};
    use crate::run;

    /// Each package that the build compiles, with its features.
    fn packages(build: &Build) -> BTreeSet<String> {
        let mut cargo = run::cargo(&["tree", "--prefix=none", "--color=never", "--format={p} {f}"]);
        cargo.args(build.packages).arg("--target=x86_64-unknown-linux-gnu");
        let tree = run::output(cargo).expect("Cargo runs");
        tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
    }

    #[test]
    fn the_conformance_tests_do_not_compile_the_application() {
        let packages = packages(&CONFORMANCE);
        let has = |name| packages.iter().any(|line| line.split(' ').next() == Some(name));
        assert!(
            has("slotlab-engine") && !has("slotlab-app") && !has("slotlab-ui-protocol"),
            "{packages:#?}"
        );
    }

    #[test]
    fn the_library_and_the_engine_tests_do_not_compile_the_application() {
        let packages = packages(&Build::new(
            &["--package=slotlab", "--package=slotlab-engine", "--package=slotlab-what-if"],
            "",
        ));
        let has = |name| packages.iter().any(|line| line.split(' ').next() == Some(name));
        let unwanted = ["slotlab-app", "slotlab-ui-protocol", "csv", "qrcodegen", "roxmltree"];
        assert!(has("slotlab-what-if") && !unwanted.into_iter().any(has), "{packages:#?}");
    }

    #[test]
    fn the_library_and_the_page_s_main_programs_have_no_reader_of_uploads() {
        let readers =
            ["slotlab-upload-reader", "chardetng", "encoding_rs", "mail-parser", "ssfmt", "zip"];
        let found = |packages: &'static [&'static str], unwanted: &[&str]| {
            let mut found = self::packages(&Build::new(packages, ""));
            found.retain(|line| unwanted.iter().any(|name| line.split(' ').next() == Some(name)));
            Vec::from_iter(found)
        };
        let tables = [&readers[..], &["csv", "roxmltree"]].concat();
        assert_eq!(found(&["--package=slotlab", "--edges=normal"], &tables), [""; 0]);
        let programs = &["--package=slotlab-ui", "--package=slotlab-worker", "--edges=normal"];
        assert_eq!(found(programs, &readers), [""; 0]);
    }

    /// Cargo compiles a package again, with all its dependents, for each set of features.
    #[test]
    fn all_tiers_share_their_compiled_libraries() {
        let workspace = packages(&WORKSPACE);
        for build in [&CONFORMANCE, &SESSION] {
            let different = &packages(build) - &workspace;
            assert!(
                different.is_empty(),
                "enable the workspace's features of these in crates/conformance: {different:#?}"
            );
        }
    }
}
