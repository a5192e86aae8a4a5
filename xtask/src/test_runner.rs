//! Runs the `main` of a wasm test or benchmark in Node, for cargo (see `.cargo/config.toml`).
//!
//! Not wasm-bindgen's own runner: that brings a web server and drivers for browsers, which take minutes to compile.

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
    // CommonJS, whatever a package.json above it says.
    let script = folder.join("main.cjs");
    fs::rename(folder.join("main.js"), &script)?;
    let mut node = run::command("node", &[&script.to_string_lossy()]);
    node.args(&arguments[1..]);
    run::check(node)
}
