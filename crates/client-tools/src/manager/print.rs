//! Prints the coloured log lines of `redis-cli --cluster`.
//!
//! Colours depend only on TERM, not on whether the output is a terminal. The newline is inside the coloured text, so
//! the reset comes at the start of the next line. In Redis: `clusterManagerLog`.

use crate::cli::replay_log::ReplayLog;

/// The level of a log line, which determines its colour.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PrintLevel {
    /// Progress: bold.
    Info,
    /// A warning: yellow.
    Warn,
    /// A failure: red.
    Error,
    /// A success: green.
    Success,
}

impl PrintLevel {
    const fn colour(self) -> &'static str {
        match self {
            PrintLevel::Info => "29;1m",
            PrintLevel::Warn => "33;1m",
            PrintLevel::Error => "31;1m",
            PrintLevel::Success => "32;1m",
        }
    }
}

/// Prints `text` to standard output, coloured if `colour`.
pub fn log(replay_log: &mut ReplayLog, colour: bool, level: PrintLevel, text: impl AsRef<str>) {
    let text = replay_log.reword(text.as_ref());
    if colour {
        replay_log.print_stdout(format!("\x1b[{}{text}\x1b[0m", level.colour()))
    } else {
        replay_log.print_stdout(text)
    }
}
