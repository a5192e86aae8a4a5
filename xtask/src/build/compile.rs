//! The compiler's settings for the published wasm programs. Native builds use `profile.release` as it is.

use std::process::Command;

use crate::run;

/// The simulation packages, which `profile.release` builds for speed. In wasm they get opt-level `s`: `z` saves under
/// 3% of the size and takes 10 to 18% more time.
const SIMULATING: &str = "common cluster engine clients data hall migrate persistence replication";

/// LLVM inlines a function with one caller up to 3,000 instructions, which would pull rarely used code into the engine's
/// first part. That limit has no option, so the costs that are compared with it are multiplied by twenty.
const RUSTFLAGS: [&str; 3] = [
    "-Cllvm-args=-inline-instr-cost=100",
    "-Cllvm-args=-inline-call-penalty=500",
    "-Cllvm-args=-inlinehint-threshold=3000",
];

/// `cargo build` or `cargo test` for wasm as it is published. The caller adds the packages.
pub(crate) fn release(subcommand: &str) -> Command {
    let mut cargo = run::cargo(&[subcommand, "--target", "wasm32-unknown-unknown", "--release"]);
    cargo.arg("--config=profile.release.opt-level='z'");
    for name in SIMULATING.split(' ') {
        cargo.arg(format!("--config=profile.release.package.slotlab-{name}.opt-level='s'"));
    }
    // The target aborts anyway. `cargo test` ignores "abort", and would compile every library again.
    cargo.arg("--config=profile.release.panic='unwind'");
    cargo.arg(format!("--config=target.wasm32-unknown-unknown.rustflags={RUSTFLAGS:?}"));
    cargo
}
