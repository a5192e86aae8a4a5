//! The compiler's settings for the published wasm programs. Native builds use `profile.release` as it is.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::Result;

use crate::{progress, project, run};

const TARGET: &str = "wasm32-unknown-unknown";

/// The simulation packages, which `profile.release` builds for speed. In wasm they get opt-level `s`: `z` saves under
/// 3% of the size and takes 10 to 18% more time.
const SIMULATION_PACKAGES: &str =
    "common cluster engine clients keyspace context migrate persistence replication";

/// LLVM inlines a function with one caller up to 3,000 instructions, which would pull rarely used code into the engine's
/// first part. That limit has no option, so the costs that are compared with it are multiplied by twenty. These options
/// are internal to LLVM, and any release of Rust may drop one.
const LLVM_OPTIONS: [&str; 3] = [
    "-Cllvm-args=-inline-instr-cost=100",
    "-Cllvm-args=-inline-call-penalty=500",
    "-Cllvm-args=-inlinehint-threshold=3000",
];

/// The list of late functions holds demangled names, so their form must not depend on the compiler's default.
const MANGLING: &str = "-Csymbol-mangling-version=v0";

/// `cargo build` for wasm as it is published. The caller adds the packages.
pub(super) fn release() -> Result<Command> {
    let mut cargo = run::cargo(&["build", "--target", TARGET, "--release"]);
    cargo.arg("--config=profile.release.opt-level='z'");
    for name in SIMULATION_PACKAGES.split(' ') {
        cargo.arg(format!("--config=profile.release.package.slotlab-{name}.opt-level='s'"));
    }
    let mut flags = vec![MANGLING.to_owned()];
    flags.extend(accepted_options(&LLVM_OPTIONS)?.into_iter().map(str::to_owned));
    flags.extend(machine_independent_paths());
    // JSON's strings are valid in TOML.
    cargo.arg(format!("--config=target.{TARGET}.rustflags={}", serde_json::to_string(&flags)?));
    Ok(cargo)
}

/// The options that the compiler accepts. Each of the others gets a warning.
fn accepted_options<'a>(options: &[&'a str]) -> Result<Vec<&'a str>> {
    let folder = project::target().join("compiler-probe");
    fs::create_dir_all(&folder)?;
    let (accepted, refused): (Vec<&str>, _) =
        options.iter().partition(|option| compiles_with(option, &folder));
    for option in refused {
        progress::note(format_args!(
            "WARNING: this compiler refuses {option}. The build continues without it, \
             so the engine's first part may be larger."
        ));
    }
    Ok(accepted)
}

/// Compiles an empty library with this option into `folder`.
fn compiles_with(option: &str, folder: &Path) -> bool {
    let mut rustc = run::command(&rustc(), &["-", "--crate-type=lib", "--emit=obj", option]);
    rustc.arg("--out-dir").arg(folder).stdin(Stdio::null());
    rustc.output().is_ok_and(|output| output.status.success())
}

/// The compiler that Cargo runs.
fn rustc() -> String {
    std::env::var("RUSTC").unwrap_or_else(|_| "rustc".to_owned())
}

/// A panic message names its source file. These flags remove the machine's own folders from those names: Cargo's
/// downloads, and the standard library's source, if that is installed. Paths in the workspace are relative already.
fn machine_independent_paths() -> Vec<String> {
    let remap = |from: &Path, to: &str| format!("--remap-path-prefix={}={to}", from.display());
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(std::env::home_dir()?.join(".cargo")));
    let registries = home.and_then(|home| fs::read_dir(home.join("registry").join("src")).ok());
    let registries = registries.into_iter().flatten().flatten();
    let mut flags = Vec::from_iter(registries.map(|it| remap(&it.path(), "/registry")));
    flags.sort();
    flags.extend(standard_library_source().map(|(from, to)| remap(&from, &to)));
    flags
}

/// Where rustup installs the standard library's source, and the path that the compiler uses without it.
fn standard_library_source() -> Option<(PathBuf, String)> {
    let sysroot = PathBuf::from(run::try_output(&rustc(), &["--print", "sysroot"])?);
    let version = run::try_output(&rustc(), &["--version", "--verbose"])?;
    let commit = version.lines().find_map(|line| line.strip_prefix("commit-hash: "))?;
    Some((sysroot.join("lib/rustlib/src/rust"), format!("/rustc/{commit}")))
}

#[cfg(test)]
mod tests {
    use super::accepted_options;

    #[test]
    fn an_option_that_the_compiler_refuses_is_left_out() {
        let options = ["-Cllvm-args=-removed-from-llvm=1", "-Copt-level=1"];
        assert_eq!(accepted_options(&options).unwrap(), ["-Copt-level=1"]);
    }
}
