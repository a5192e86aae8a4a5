//! A progress bar on standard error, if that is a terminal.

use std::io::{IsTerminal, stderr};

const WIDTH: usize = 30;

/// Shows how many of how many are done; None removes the bar.
pub(crate) fn show(progress: Option<(usize, usize)>) {
    let bar = |(done, of): (usize, usize)| {
        format!("[{:WIDTH$}] {done}/{of}", "#".repeat(done * WIDTH / of.max(1)))
    };
    if stderr().is_terminal() {
        eprint!("\r\x1b[K{}", progress.map(bar).unwrap_or_default());
    }
}
