//! The manual, which VitePress builds from `docs/`, and the source archive that it links to.

use std::path::Path;

use anyhow::Result;

use crate::{progress, project, run, setup};

/// The manual's folder beside index.html.
pub(crate) const FOLDER: &str = "manual";

/// The name of the source archive beside index.html.
pub(crate) const SOURCE: &str = "slotlab-source.tar.gz";

/// The files of `tests/oracle/` that hold output of real servers.
const RECORDINGS: [&str; 4] = ["*.gz", "*.json", "*.csv", "failover/logs.txt"];

pub(crate) fn write(site: &Path) -> Result<()> {
    setup::npm_packages()?;
    let mut node = run::command("node", &["docs/.vitepress/build.js"]);
    node.arg(site.join(FOLDER));
    progress::step("Building the manual", || run::check(node))?;
    write_source(site)
}

/// Packs the last commit, without the recorded output of Redis: see THIRD-PARTY.md.
fn write_source(site: &Path) -> Result<()> {
    if !project::root().join(".git").exists() || run::which("git").is_none() {
        progress::note(format_args!("Without a Git checkout, the site has no {SOURCE}"));
        return Ok(());
    }
    let mut git = run::command("git", &["archive", "--prefix=slotlab/", "--output"]);
    git.arg(site.join(SOURCE)).args(["HEAD", "."]);
    git.args(RECORDINGS.map(|pattern| format!(":!tests/oracle/{pattern}")));
    run::check(git)
}
