//! The tests of the engine against `tests/testdata/` and `tests/oracle/`.
//!
//! They are a package of their own so that an edit of the engine is tested without compiling the application.

/// Makes the repository's root the working directory, so that the tests read and print paths relative to it.
pub fn enter_repository_root() {
    std::env::set_current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
        .expect("the package is in the repository");
}

/// The arguments that select cases by name. Options for Rust's own test harness are ignored.
pub fn filters() -> Vec<String> {
    std::env::args().skip(1).filter(|argument| !argument.starts_with('-')).collect()
}
