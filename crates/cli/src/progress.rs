//! A progress bar on standard error, if that is a terminal.

use std::io::{IsTerminal, stderr};

const WIDTH: usize = 30;

/// Shows how many of how many are done; None removes the bar.
pub(crate) fn show(progress: Option<(usize, usize)>) {
    let bar = |(done, of): (usize, usize)| {
        // A bar that wraps cannot be redrawn.
        let width = WIDTH.min(crate::terminal::columns() / 3);
        format!("[{:width$}] {done}/{of}", "#".repeat(done * width / of.max(1)))
    };
    if stderr().is_terminal() {
        eprint!("\r\x1b[K{}", progress.map(bar).unwrap_or_default());
    }
}
