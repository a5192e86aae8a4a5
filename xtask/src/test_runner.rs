//! Cargo's runner for wasm: runs the `main` of a benchmark in Node (see `.cargo/config.toml`).
//!
//! wasm-bindgen's own runner is not used, because its web server and browser drivers take minutes to compile.

use std::ffi::OsString;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::run;

pub(crate) fn run(arguments: Vec<OsString>) -> Result<()> {
    let wasm = Path::new(arguments.first().context("cargo names a wasm file")?);
    let folder = wasm.with_extension("bound");
    Bindgen::new().nodejs(true)?.input_path(wasm).out_name("main").generate(&folder)?;
    // The `.cjs` extension makes it CommonJS, regardless of any package.json in a parent directory.
    let script = folder.join("main.cjs");
    fs::rename(folder.join("main.js"), &script)?;
    let mut node = run::command("node", &[&script.to_string_lossy()]);
    node.args(&arguments[1..]);
    run::check(node)
}
