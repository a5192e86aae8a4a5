//! The first screens as HTML, and a picture of each ready lab for articles.
//!
//! Same seed, same bytes: what the programs draw now is what they will draw for a reader. They do so in a browser and
//! not on a server, because the ring is laid out for the room that the style sheets leave it. Absent: who is shown
//! it (`www/first.js`).

use std::fs;
use std::path::Path;

use anyhow::Result;

use super::{hash_widget, visit};
use crate::{progress, project};

/// Writes them into the page in `folder`. `built` is where cargo left the programs.
pub(super) fn draw(folder: &Path, built: &Path) -> Result<()> {
    let drawn = progress::step("Drawing the first screens", || {
        visit::run_script("first/draw.mjs", folder)
    })?;
    let Some(screens) = drawn else { return Ok(()) };
    let end = screens + &key_preview(folder, built)? + "</body>";
    let index = folder.join("index.html");
    Ok(fs::write(&index, fs::read_to_string(&index)?.replace("</body>", &end))?)
}

/// Writes the program of `www/key-preview.js`, and returns its messages as HTML.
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
