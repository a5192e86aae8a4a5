//! `cargo xtask measure`: measures the page's load times and runtime cost in a browser, with `measure.mjs`.

use std::ffi::OsString;

use anyhow::Result;

use crate::{project, run, setup};

/// Prints a table with a column for each folder.
pub(crate) fn run(arguments: Vec<OsString>) -> Result<()> {
    setup::npm_packages()?;
    let mut node = run::command("node", &[]);
    node.arg(project::root().join("xtask/src/measure/measure.mjs")).args(arguments);
    run::check(node)
}
