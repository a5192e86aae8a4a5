//! Finds out which functions first visits call, and writes the others into the list of late functions.
//!
//! Which functions run depends on when a press lands, so two traces can differ in a few lines.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::list::FILE;
use super::plan::CallGraph;
use super::{PARTS, cut};
use crate::build::bind::ENGINE;
use crate::build::visit;
use crate::{progress, project};

/// Traces visits to the page in `folder`. `built` is Cargo's output directory.
pub(in crate::build) fn write_list(folder: &Path, built: &Path) -> Result<()> {
    let module = cut::parse(&fs::read(ENGINE.linked(built))?)?;
    let graph = CallGraph::of(&module);
    fs::write(folder.join("traced.wasm"), cut::traced(module))?;
    let json = progress::step("Tracing what first visits need of the engine", || {
        visit::run_script("split/trace.mjs", folder)?.context("the browser was not found")
    })?;
    let traces: Vec<Vec<usize>> = serde_json::from_str(&json).context("trace.mjs prints JSON")?;
    ensure!(traces.len() + 1 == PARTS.len(), "visits.mjs does not match the parts {PARTS:?}");
    let list = graph.late_functions(&traces);
    fs::write(project::root().join(FILE), list.to_string())?;
    progress::ready(format_args!("{FILE} lists {} functions", list.0.len()));
    Ok(())
}
