//! Checks that the public API of the last release is intact, by reading the sources with `syn`.
//!
//! `cargo test --package slotlab-api-check` compares the workspace with `released.txt`.
//! `api-check FOLDER` prints the listing of a checkout, and `api-check FOLDER LISTING` what that checkout breaks.
//!
//! A release passes this check before its listing replaces the previous one, so one listing covers the earlier
//! releases too. Paths through a module named `internal` are no part of the API.
//!
//! Absent: auto traits such as `Send`, most output of procedural macros, and the values of constants.

mod attributes;
mod declarations;
mod format;
mod listing;
mod macros;
mod modules;
mod sources;
#[cfg(test)]
mod tests;

use listing::Listing;
use std::path::Path;
use std::process::ExitCode;

fn main() -> Result<ExitCode, String> {
    let mut arguments = std::env::args().skip(1);
    let folder = arguments.next().unwrap_or_else(|| ".".into());
    let tree = sources::load(Path::new(&folder))
        .map_err(|error| format!("{folder} is no workspace: {error}"))?;
    let Some(file) = arguments.next() else {
        print!("{}", Listing::of(&tree));
        return Ok(ExitCode::SUCCESS);
    };
    let text = std::fs::read_to_string(&file).map_err(|error| format!("{file}: {error}"))?;
    let breaks = Listing::parse(&text).map_err(|error| format!("{file}: {error}"))?.breaks(&tree);
    breaks.iter().for_each(|line| println!("{line}"));
    Ok(ExitCode::from(u8::from(!breaks.is_empty())))
}
