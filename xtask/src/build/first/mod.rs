//! The first screen as HTML, and a picture of each ready lab for articles.
//!
//! Same seed, same bytes: what the programs draw now is what they will draw for a reader. They do so in a browser and
//! not on a server, because the ring is laid out for the room that the style sheets leave it. Absent: who is shown
//! it (`www/first.js`).

use std::fs;
use std::path::Path;

use anyhow::Result;

use super::bind::{PROGRAMS, WASM};
use super::visit;
use crate::say;

/// Writes them into the page in `folder`.
pub(super) fn draw(folder: &Path) -> Result<()> {
    const SCRIPT: &str = "<script src=\"./www/first.js\">";
    let drawn = say::step("Drawing the first screen", || visit::play("first/draw.mjs", folder))?;
    if drawn.is_none() {
        say::note(
            "the first screen is not prerendered: that needs Node and Chrome, Chromium or Edge",
        );
    }
    rewrite(folder, SCRIPT, &(drawn.unwrap_or_default() + SCRIPT))
}

/// Tells its bar of progress how much there is to wait for.
pub(super) fn weigh(folder: &Path) -> Result<()> {
    let mut bytes = 0;
    for program in &PROGRAMS {
        bytes += program.file(folder, WASM).metadata()?.len();
    }
    let bar = |most: u64| format!("id=\"wait-progress\" max=\"{most}\"");
    rewrite(folder, &bar(1), &bar(bytes))
}

fn rewrite(folder: &Path, old: &str, new: &str) -> Result<()> {
    let index = folder.join("index.html");
    Ok(fs::write(&index, fs::read_to_string(&index)?.replace(old, new))?)
}
