//! Real servers, started now on loopback, beside ours.
//!
//! One program, so that tests which mostly wait for real clocks do so side by side. `SLOTLAB_SEED=1` plays other
//! random runs. `support::programs` finds the server, and `support::needs` says when a test is skipped.

mod cluster;
mod commands;
mod create;
mod diagnosis;
mod dial;
mod differential;
mod env_vars;
mod export;
mod keyed_cluster;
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
