//! Runs build scripts that open the page in a browser, for prerendering and for tracing the engine.

use std::path::Path;
use std::process::Stdio;

use anyhow::{Result, ensure};

use crate::{project, run, serve, setup};

/// The exit code of `visit.mjs` on a machine without Chromium.
const NO_BROWSER: i32 = 3;

/// The warning printed at the start and the end of a build without a browser.
pub(super) const WITHOUT_BROWSER: &str = "WARNING: Node with Chrome, Chromium or Edge was not found. Without them the site \
    has no prerendered first screen, so a first visit shows a logo until the simulator has loaded. \
    Install them and build again, or name the browser in SLOTLAB_CHROMIUM.";

/// Whether the scripts that visit the page will find a browser.
pub(super) fn has_browser() -> Result<bool> {
    const SCRIPT: &str = "import { findBrowser } from './tests/browser/programs.mjs'; \
        console.log(findBrowser() ?? '');";
    if !setup::have_node() {
        return Ok(false);
    }
    setup::npm_packages()?;
    let mut node = run::command("node", &["--input-type=module", "--eval", SCRIPT]);
    let output = node.current_dir(project::root()).stderr(Stdio::inherit()).output()?;
    ensure!(output.status.success(), "the search for a browser failed; see the error above");
    Ok(!output.stdout.trim_ascii().is_empty())
}

/// Serves the page in `folder`, runs a script of this directory against it, and returns the script's output. `None`
/// without Node or Chromium.
pub(super) fn run_script(script: &str, folder: &Path) -> Result<Option<String>> {
    if !setup::have_node() {
        return Ok(None);
    }
    setup::npm_packages()?;
    let mut node = run::command("node", &[]);
    node.arg(project::root().join("xtask/src/build").join(script)).arg(folder);
    node.env("SLOTLAB_URL", serve::folder(folder.to_owned())?);
    // The browser's processes count towards the CPU time of the build.
    let output = run::counting_orphans(|| Ok(node.stderr(Stdio::inherit()).output()?))?;
    if output.status.code() == Some(NO_BROWSER) {
        return Ok(None);
    }
    ensure!(output.status.success(), "{script} could not play the page; see the error above");
    Ok(Some(String::from_utf8(output.stdout)?))
}
