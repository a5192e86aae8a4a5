//! Real servers, started now on loopback, beside ours.
//!
//! One program, so that tests which mostly wait for real clocks do so side by side. `SLOTLAB_SEED=1` plays other
//! random runs. Skipped with a line on standard error where redis-server or redis-cli is missing, except in CI.

mod asked;
mod commands;
mod create;
mod dial;
mod differential;
mod manager;
mod pair;
mod server;
#[path = "../support/mod.rs"]
mod support;
mod talk;
mod what_if;
