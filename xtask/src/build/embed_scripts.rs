//! Writes the scripts that articles load to embed Slotlab. They are beside index.html, and their names never change.
//!
//! Each script is concatenated with its parts, because another site can load a classic script without CORS headers, but
//! not a module. The npm package imports the same parts (`embed/index.mjs`, `embed/blocks.mjs`).

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::project;

/// Each file, and the files of `embed/parts/` that precede it.
const FILES: [(&str, &[&str]); 4] = [
    ("embed.js", &["site-theme.js", "source-files.js", "hash-element.js", "figure-element.js"]),
    (
        "blocks.js",
        &[
            "block-grammar.js",
            "block-markup.js",
            "block-edits.js",
            "block-panel.js",
            "block-clusters.js",
        ],
    ),
    ("embed.mjs", &[]),
    ("embed.d.ts", &[]),
];

pub(super) fn write(page: &Path) -> Result<()> {
    let read = |name: &str| {
        fs::read_to_string(project::root().join("embed").join(name))
            .with_context(|| format!("cannot read embed/{name}"))
    };
    for (name, parts) in FILES {
        let mut joined = String::new();
        for part in parts {
            joined += &read(&format!("parts/{part}"))?;
        }
        fs::write(page.join(name), joined + &read(name)?)?;
    }
    Ok(())
}
