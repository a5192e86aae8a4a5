//! Splits the engine's wasm into three files that load on demand: one for the tour, the three tabs and embeds, one for
//! the start of the course, and one for the rest.
//!
//! `late-functions.txt` lists the functions that may arrive after the first part. `plan` assigns every function to a part
//! from that list and the call graph, and `cut` writes the parts, so the same program always gives the same parts. A
//! wrong line only costs time: the engine waits for the part that it lacks. `trace` writes the list anew.
//!
//! An unlisted function, such as a library's, goes with its earliest caller. `trace` replays
//! visits with several timings, because which functions run depends on when a press lands. It lists no `clone`, because
//! a checkpoint clones whatever exists at its moment. `#[inline(never)]` keeps a rarely used function out of the first
//! part.
//!
//! Remedy trials start without a user's request, so they wait until every part has arrived (`Backend::set_partial`).
//! The page's own program is not split, because a call that has changed the DOM cannot be repeated.

mod cut;
mod list;
mod names;
mod plan;
pub(super) mod trace;

use std::fs;
use std::path::Path;

use anyhow::Result;

use super::bind::{ENGINE, WASM};
use crate::progress;
use list::LateFunctions;
use plan::CallGraph;

/// The parts in load order. Each needs those before it.
const PARTS: [&str; 3] = ["first", "course", "rest"];

/// Replaces the engine of the page in `folder` with its parts. `built` is Cargo's output directory, whose engine still
/// has its function names.
pub(super) fn engine(folder: &Path, built: &Path) -> Result<()> {
    let whole = fs::read(ENGINE.linked(built))?;
    let (graph, list) = (CallGraph::of(&cut::parse(&whole)?), LateFunctions::read()?);
    let outdated = list.count_missing(graph.names());
    if 0 < outdated {
        progress::note(format_args!(
            "{outdated} names in {} are not in the engine. `cargo xtask trace` refreshes the list.",
            list::FILE
        ));
    }
    let parts =
        progress::step("Splitting the engine", || cut::split_parts(&whole, &graph.plan(&list)))?;
    fs::write(ENGINE.file(folder, WASM), &parts[0])?;
    for (name, part) in PARTS.iter().zip(parts).skip(1) {
        fs::write(ENGINE.file(folder, &format!("_{name}.wasm")), part)?;
    }
    Ok(())
}
