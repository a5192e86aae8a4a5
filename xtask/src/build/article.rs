//! The example article, which is also the authors' template: its files keep their names and are not minified.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use super::files;
use crate::project;

/// The article's Markdown renderer, which only `npm ci` installs.
const MARKED: &str = "node_modules/marked";

/// Whether the renderer is installed. A dev build works without Node, and then has no article.
pub(super) fn can_write() -> bool {
    project::root().join(MARKED).is_dir()
}

pub(super) fn write(page: &Path) -> Result<()> {
    let folder = page.join("article");
    files::copy(&project::root().join("examples/article"), &folder)?;
    let read = |name: &str| {
        fs::read_to_string(project::root().join(MARKED).join(name))
            .with_context(|| format!("cannot read {MARKED}/{name}"))
    };
    let script = read("lib/marked.esm.js")?;
    let without_map = script.split("//# sourceMappingURL=").next().unwrap_or_default();
    fs::write(folder.join("marked.js"), without_map)?;
    Ok(fs::write(folder.join("marked.LICENSE.txt"), read("LICENSE")?)?)
}
