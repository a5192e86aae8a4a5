//! Splits the engine's wasm into three files that load on demand: one for the tour, the three tabs and embeds, one for
//! the start of the course, and one for the rest.
//!
//! A first visit calls about a third of the engine's functions. `trace.mjs` finds out which, `plan` assigns each
//! function to a part, and `cut` writes the parts. A wrong assignment only costs time: the engine waits for the part
//! that it lacks.

mod cut;
mod plan;

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::{files, visit};
use crate::{progress, project};
use plan::CallGraph;

/// The parts in load order. Each needs those before it.
const PARTS: [&str; 3] = ["first", "course", "rest"];

/// The file that holds the whole engine before the split, and its first part afterwards.
const ENGINE: &str = "pkg/engine_bg.wasm";

/// Splits the engine of the page in `folder`. Without Node or a browser it stays whole, and the page only loads more
/// slowly.
pub(super) fn engine(folder: &Path) -> Result<()> {
    let whole = fs::read(folder.join(ENGINE))?;
    let module = cut::parse(&whole)?;
    let graph = CallGraph::of(&module);
    let traces = progress::step("Tracing what first visits need of the engine", || {
        trace(folder, &cut::traced(module))
    })?;
    let Some(traces) = traces else { return Ok(()) };
    let parts = progress::step("Cutting the engine", || cut::cut(&whole, &graph.plan(&traces)))?;
    fs::write(folder.join(ENGINE), &parts[0])?;
    for (name, part) in PARTS.iter().zip(parts).skip(1) {
        fs::write(folder.join(format!("pkg/engine_{name}.wasm")), part)?;
    }
    Ok(())
}

/// The functions that were called, for each part but the last. None without Node or Chromium.
fn trace(page: &Path, traced_engine: &[u8]) -> Result<Option<Vec<Vec<usize>>>> {
    let folder = project::target().join("page-traced");
    files::empty(&folder)?;
    files::copy(page, &folder)?;
    fs::write(folder.join("traced.wasm"), traced_engine)?;
    let Some(json) = visit::run_script("split/trace.mjs", &folder)? else { return Ok(None) };
    let traces: Vec<Vec<usize>> = serde_json::from_str(&json).context("trace.mjs prints JSON")?;
    ensure!(traces.len() + 1 == PARTS.len(), "visits.mjs does not match the parts {PARTS:?}");
    Ok(Some(traces))
}
