//! Helpers for the tests of every crate: the repository's root, and status lines for `cargo xtask test`.

use std::io::{Write, stdout};
use std::path::Path;

/// The root of the repository.
pub(crate) fn root() -> &'static Path {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    folders.find(|folder| folder.join("Cargo.lock").is_file()).expect("a workspace")
}

/// Says why the current test does not run. libtest counts it as passed, and `cargo xtask test` corrects that.
pub(crate) fn print_status(status: &str, reason: &str) {
    let thread = std::thread::current();
    let test = thread.name().expect("libtest names the thread after its test");
    // libtest captures `println!`, and may have left a line unfinished.
    let line = format!("\n{status} {test}: {reason}\n");
    stdout().write_all(line.as_bytes()).expect("standard output is open");
}
