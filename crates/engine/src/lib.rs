//! The simulation engine of Slotlab: a deterministic model of Redis Cluster.
//!
//! It simulates Redis 7.0.15, 7.4.7 and 8.8.0, and Valkey 9.1.0. It reads no clock and does no I/O,
//! and all randomness comes from a seed. Start with [`sim::World`].
//!
//! Most programs should depend on the `slotlab` crate, which has the documented part of this one, failure analysis and
//! introductory examples.

// The modules are in layers, lowest first. Each uses only earlier ones, which `tests/tidy.rs` checks.

pub mod node;

pub mod sim;

pub mod diagnosis;

pub mod timeline;

pub mod story;

pub mod script;

pub mod export;
