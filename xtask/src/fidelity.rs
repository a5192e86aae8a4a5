//! `cargo xtask fidelity`: compares the simulator's timelines and packets with those of a real cluster.

use std::ffi::OsString;

use anyhow::Result;

use crate::{progress, run};

/// Runs `crates/fidelity/` with the given arguments, in a profile that is optimised but quick to build.
pub(crate) fn run(arguments: Vec<OsString>) -> Result<()> {
    progress::note("The fidelity report simulates hundreds of runs; it takes minutes.");
    let cargo = ["run", "--profile", "fast", "--bin", "fidelity", "--"];
    let mut command = run::cargo(&cargo);
    command.args(arguments);
    run::check(command)
}
