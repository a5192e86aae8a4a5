//! Whether the recordings of real servers are present. The site's source archive omits them: see THIRD-PARTY.md.

use std::path::PathBuf;

use super::harness;

/// The folder `tests/oracle`.
pub(crate) fn path() -> PathBuf {
    harness::root().join("tests/oracle")
}

/// Whether this copy of the source has no recordings. If only some are missing, their tests fail.
fn are_omitted() -> bool {
    ["keyslots", "create", "commands"].iter().all(|family| !path().join(family).is_dir())
}

/// Reports the current test as skipped if the recordings are omitted.
#[must_use]
pub(crate) fn skipped() -> bool {
    const REASON: &str =
        "the source archive omits the recordings of real servers; use a clone of the repository";
    let is_skipped = are_omitted();
    if is_skipped {
        harness::print_status("SKIPPED", REASON);
    }
    is_skipped
}
