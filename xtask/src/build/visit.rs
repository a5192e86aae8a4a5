//! A browser visits the page while it is built, for what only a browser knows.

use std::path::Path;
use std::process::Stdio;

use anyhow::{Result, ensure};

use crate::{project, run, serve, setup};

/// How `visit.mjs` ends on a machine without Chromium.
const NO_BROWSER: i32 = 3;

/// What a script beside this file prints about the page in `folder`; None without Node or Chromium.
pub(super) fn play(script: &str, folder: &Path) -> Result<Option<String>> {
    if !setup::have_node() {
        return Ok(None);
    }
    setup::npm_packages()?;
    let mut node = run::command("node", &[]);
    node.arg(project::root().join("xtask/src/build").join(script)).arg(folder);
    node.env("SLOTLAB_URL", serve::folder(folder.to_owned())?);
    let output = node.stderr(Stdio::inherit()).output()?;
    if output.status.code() == Some(NO_BROWSER) {
        return Ok(None);
    }
    ensure!(output.status.success(), "{script} could not play the page; why stands above");
    Ok(Some(String::from_utf8(output.stdout)?))
}
