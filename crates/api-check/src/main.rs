//! Checks that the public API of the last release is intact, by reading the sources with `syn`.
//!
//! `cargo test --package slotlab-api-check` compares the workspace with `released.txt`.
//! `api-check FOLDER` prints the listing of a checkout, and `api-check FOLDER LISTING` what that checkout breaks.
//!
//! Absent: auto traits such as `Send`, the output of procedural macros, and the values of constants.

mod declarations;
mod listing;
mod macros;
mod modules;
mod sources;
#[cfg(test)]
mod tests;

use listing::Listing;
use std::path::Path;
use std::process::ExitCode;

/// The libraries that programs depend on. The others count as far as these expose them.
const LIBRARIES: [&str; 9] = [
    "slotlab",
    "slotlab_engine",
    "slotlab_seam",
    "slotlab_ui",
    "slotlab_ui_dialogs",
    "slotlab_ui_kit",
    "slotlab_ui_panels",
    "slotlab_ui_stage",
    "slotlab_ui_story",
];

fn main() -> std::io::Result<ExitCode> {
    let mut arguments = std::env::args().skip(1);
    let tree = sources::load(Path::new(&arguments.next().unwrap_or_else(|| ".".into())));
    let Some(released) = arguments.next() else {
        print!("{}", Listing::of(&tree, &LIBRARIES));
        return Ok(ExitCode::SUCCESS);
    };
    let breaks = Listing::parse(&std::fs::read_to_string(released)?).breaks(&tree, &LIBRARIES);
    breaks.iter().for_each(|line| println!("{line}"));
    Ok(ExitCode::from(u8::from(!breaks.is_empty())))
}
