//! Prerenders the first screens as HTML, and a picture of each preset lab for articles.
//!
//! The simulation is deterministic, so what the programs draw at build time is what they will draw for a reader. They
//! run in a browser and not on a server, because the ring's layout depends on the space that the CSS leaves it.
//! `www/first.js` decides which screen a visitor gets.

use std::fs;
use std::path::Path;

use anyhow::Result;

use super::{hash_widget, visit};
use crate::{progress, project};

/// Writes the prerendered screens into the page in `folder`. `built` is Cargo's output directory.
pub(super) fn write_screens(folder: &Path, built: &Path) -> Result<()> {
    let drawn = progress::step("Drawing the first screens", || {
        visit::run_script("prerender/draw.mjs", folder)
    })?;
    let Some(screens) = drawn else { return Ok(()) };
    let end = screens + &key_preview(folder, built)? + "</body>";
    let index = folder.join("index.html");
    Ok(fs::write(&index, fs::read_to_string(&index)?.replace("</body>", &end))?)
}

/// Writes the program of `www/key-preview.js` and `www/first-keys.js`, and returns their messages as HTML.
fn key_preview(folder: &Path, built: &Path) -> Result<String> {
    const PROGRAM: &str = "pkg/hash.wasm";
    let script = fs::read_to_string(folder.join("www/key-preview.js"))?;
    let both = fs::read_to_string(folder.join("www/first-keys.js"))? + &script;
    fs::write(folder.join(PROGRAM), hash_widget::program_for(&both, built)?)?;
    let mut html = String::new();
    for language in ["en", "ko"] {
        let locale = project::root().join("www/locales").join(language);
        let mut messages = String::new();
        for (file, prefix) in [("keys.ftl", "add-keys-"), ("data.ftl", "data-")] {
            let fluent = fs::read_to_string(locale.join(file))?;
            messages += &hash_widget::used_messages(&script, prefix, &fluent)?;
        }
        html += &format!(
            "<script type=\"text/plain\" id=\"key-preview-{language}\" \
             data-program=\"./{PROGRAM}\">{messages}</script>\n"
        );
    }
    Ok(html)
}
