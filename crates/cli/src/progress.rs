//! Progress on standard error: a bar in a terminal, or lines in a log.

use crate::terminal;
use std::io::{IsTerminal, stderr};

const WIDTH: usize = 30;
/// The minimum number of steps for logging progress. A shorter job ends before anyone would read its log.
const MIN_LOGGED_STEPS: usize = 100;

/// Shows a bar for `(done, total)`. `None` removes the bar.
pub(crate) fn show(progress: Option<(usize, usize)>) {
    let bar = |(done, total): (usize, usize)| {
        // A bar that wraps cannot be redrawn.
        let width = WIDTH.min(crate::terminal::columns() / 3);
        format!("[{:width$}] {done}/{total}", "#".repeat(done * width / total.max(1)))
    };
    if stderr().is_terminal() {
        terminal::log(format_args!("\r\x1b[K{}", progress.map(bar).unwrap_or_default()));
    }
}

/// Like [`show`], for a count that rises by one. Without a terminal, a long job gets a line for each tenth.
pub(crate) fn show_or_log(label: &str, progress: Option<(usize, usize)>) {
    show(progress);
    if let Some((done, total)) = progress.filter(|it| is_logged(*it) && !stderr().is_terminal()) {
        terminal::log_line(format_args!("{label} {done}/{total}"));
    }
}

fn is_logged((done, total): (usize, usize)) -> bool {
    MIN_LOGGED_STEPS <= total && done.is_multiple_of(total.div_ceil(10))
}

#[cfg(test)]
mod tests {
    use super::is_logged;

    #[test]
    fn a_log_gets_a_line_for_each_tenth_of_a_long_job() {
        let lines = |of| (1..of).filter(|done| is_logged((*done, of))).count();
        assert_eq!([18, 100, 901].map(lines), [0, 9, 9]);
    }
}
