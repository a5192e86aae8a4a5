//! A smaller page, where Node is at hand: wasm-opt from the npm package `binaryen`, and esbuild.

use std::fs;
use std::path::{Path, PathBuf};
use std::thread;

use anyhow::Result;

use super::files;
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

/// Takes comments and blanks out of the page's own scripts and styles. Names stay: they are in the report of a panic.
pub(super) fn texts(page: &Path) -> Result<()> {
    if !setup::have_node() {
        return Ok(());
    }
    setup::npm_packages()?;
    let mut esbuild =
        run::command("npx", &["--no", "--", "esbuild", "--minify-whitespace", "--charset=utf8"]);
    esbuild.args(["--allow-overwrite", "--log-level=warning"]);
    esbuild.args(["outbase", "outdir"].map(|option| format!("--{option}={}", page.display())));
    // What lies at the top is for articles, whose authors may want to read it.
    let is_own = |path: &PathBuf| {
        1 < path.iter().count() && path.extension().is_some_and(|it| it == "js" || it == "css")
    };
    esbuild.args(files::under(page)?.into_iter().filter(is_own).map(|path| page.join(path)));
    run::check(esbuild)
}
