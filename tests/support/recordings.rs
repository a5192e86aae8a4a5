//! Whether the recordings of real servers are present. The site's source archive omits them: see THIRD-PARTY.md.

use std::io::{Write, stdout};
use std::path::{Path, PathBuf};

/// The folder `tests/oracle`.
pub(crate) fn path() -> PathBuf {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    let root = folders.find(|folder| folder.join("Cargo.lock").is_file());
    root.expect("a workspace").join("tests/oracle")
}

/// Whether this copy of the source has no recordings. If only some are missing, their tests fail.
fn are_omitted() -> bool {
    ["keyslots", "create", "commands"].iter().all(|family| !path().join(family).is_dir())
}

/// Reports the current test as skipped if the recordings are omitted, in the line that `needs.rs` describes.
#[must_use]
pub(crate) fn skipped() -> bool {
    const REASON: &str =
        "the source archive omits the recordings of real servers; use a clone of the repository";
    let is_skipped = are_omitted();
    if is_skipped {
        let thread = std::thread::current();
        let line = format!("\nSKIPPED {}: {REASON}\n", thread.name().unwrap_or_default());
        stdout().write_all(line.as_bytes()).expect("standard output is open");
    }
    is_skipped
}
