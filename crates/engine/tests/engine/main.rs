//! The engine tests that a transcript cannot express. Run one module with `cargo test --test engine -- compose::`.

#[path = "../../../../tests/support/mod.rs"]
mod support;

mod atomic_migration;
mod cli;
mod clients;
mod compose;
mod compose_config;
mod compose_output;
mod diagnosis;
mod eviction;
mod export;
mod fingerprints;
mod history;
mod key_stats;
mod manager;
mod mixed_versions;
mod new_address;
mod not_simulated;
mod pasted;
mod pasted_forms;
mod properties;
mod random_input;
mod shell_text;
mod snippets;
mod stories;
