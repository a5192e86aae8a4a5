//! Prints text that is wrapped to the terminal.

use slotlab_what_if::analysis::output::wrap::wrap;
use std::fmt::Display;
use std::io::{Write, stdout};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicUsize, Ordering};

const DEFAULT_COLUMNS: usize = 80;
const MIN_COLUMNS: usize = 20;

static PRINTED_LINES: AtomicUsize = AtomicUsize::new(0);

/// The terminal's width or `COLUMNS`, whichever is less.
pub(crate) fn columns() -> usize {
    static COLUMNS: LazyLock<usize> = LazyLock::new(|| {
        let variable = std::env::var("COLUMNS").ok().and_then(|it| it.parse().ok());
        let width = terminal_size::terminal_size_of(stdout()).map(|(width, _)| width.0.into());
        let known = width.into_iter().chain(variable).filter(|it| 0 < *it);
        known.min().unwrap_or(DEFAULT_COLUMNS).max(MIN_COLUMNS)
    });
    *COLUMNS
}

pub(crate) fn wrapped(text: &str) -> String {
    wrap(text, columns())
}

/// Writes to standard output.
pub(crate) fn print(text: &str) {
    print_verbatim(&wrapped(text));
}

/// Writes to standard output without wrapping. Errors are ignored, since the reader may have closed the pipe.
pub(crate) fn print_verbatim(text: &str) {
    PRINTED_LINES.fetch_add(text.lines().count(), Ordering::Relaxed);
    _ = stdout().write_all(text.as_bytes());
}

/// Writes to standard error, after the program's name.
pub(crate) fn warn(text: &str) {
    print_to_stderr(&format!("slotlab: {text}"));
}

/// Writes to standard error.
pub(crate) fn print_to_stderr(text: &str) {
    let text = wrapped(text);
    PRINTED_LINES.fetch_add(text.lines().count(), Ordering::Relaxed);
    log(&text);
}

/// Writes to standard error in one piece, without wrapping. Errors are ignored, since the reader may have gone.
pub(crate) fn log(text: impl Display) {
    _ = std::io::stderr().write_all(text.to_string().as_bytes());
}

pub(crate) fn log_line(text: impl Display) {
    log(format_args!("{text}\n"));
}

/// How many lines of the screen these functions have used.
pub(crate) fn printed_lines() -> usize {
    PRINTED_LINES.load(Ordering::Relaxed)
}
