//! wasm-opt, from the npm package `binaryen`: smaller and faster wasm, where Node is at hand.

use std::fs;
use std::path::{Path, PathBuf};
use std::thread;

use anyhow::Result;

use crate::{project, run, say, setup};

const WASM_OPT: &str = "node_modules/binaryen/bin/wasm-opt";

/// What every browser of the last years knows and rustc's output may use. `--all-features` would write
/// encodings (compact imports) that today's browsers refuse.
const FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
];

/// A function that is called once stays one of its own: it may belong into the part that comes later.
const APART: &str = "--one-caller-inline-max-function-size=20";

/// Shrinks wasm files in place, side by side. Without Node they stay as they are, and the page is only larger.
pub(super) fn all(files: &[PathBuf]) -> Result<()> {
    if !setup::have_node() {
        say::note("wasm-opt skipped: it needs Node (https://nodejs.org); the page is only larger.");
        return Ok(());
    }
    setup::npm_packages()?;
    thread::scope(|scope| {
        let running: Vec<_> = files.iter().map(|file| scope.spawn(|| wasm(file))).collect();
        running.into_iter().try_for_each(|one| one.join().expect("it returns its errors"))
    })
}

fn wasm(file: &Path) -> Result<()> {
    let before = fs::metadata(file)?.len();
    say::step("Shrinking the wasm with wasm-opt", || {
        let path = file.to_string_lossy();
        let tool = project::root().join(WASM_OPT);
        run::check(run::command(
            "node",
            &[&[&*tool.to_string_lossy(), "-O2", APART], &FEATURES[..], &[&path, "-o", &path]]
                .concat(),
        ))
    })?;
    say::note(format_args!("wasm-opt: {before} bytes before, {} after", fs::metadata(file)?.len()));
    Ok(())
}
