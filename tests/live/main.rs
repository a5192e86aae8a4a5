//! The tests that compare the simulator with real servers started on loopback.
//!
//! They are one test binary, so that tests that mostly wait for real time run in parallel. `SLOTLAB_SEED=1` selects
//! other random runs. `support::programs` finds the server, and `support::needs` decides when a test is skipped.

mod cluster;
mod commands;
mod create;
mod diagnosis;
mod dial;
mod differential;
mod env_vars;
mod export;
mod keyed_cluster;
#[path = "../support/layout.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod layout;
mod manager;
mod pair;
mod random_commands;
mod server;
mod skipping;
mod snippets;
#[path = "../support/mod.rs"]
mod support;
mod what_if;
mod what_if_fix;
