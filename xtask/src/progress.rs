//! Prints progress to the terminal: steps with their durations, notes and errors.

use std::fmt::Display;
use std::time::{Duration, Instant};

use anstream::eprintln;

/// Prints the step's name, runs `work`, and prints the duration if it succeeded.
pub(crate) fn step<T>(
    what: impl Display,
    work: impl FnOnce() -> anyhow::Result<T>,
) -> anyhow::Result<T> {
    eprintln!("{} {what} ...", paint("1;36", "==>"));
    let started = Instant::now();
    let result = work()?;
    eprintln!("    {what}: done in {}", seconds(started.elapsed()));
    Ok(result)
}

/// Prints an indented note.
pub(crate) fn note(what: impl Display) {
    eprintln!("    {what}");
}

/// Prints the final success line.
pub(crate) fn ready(what: impl Display) {
    eprintln!("{} {what}", paint("1;32", "==>"));
}

/// Prints an error message.
pub(crate) fn failed(what: impl Display) {
    eprintln!("{} {what}", paint("1;31", "error:"));
}

fn seconds(time: Duration) -> String {
    format!("{:.1} s", time.as_secs_f64())
}

fn paint(code: &str, text: &str) -> String {
    format!("\x1b[{code}m{text}\x1b[0m")
}
