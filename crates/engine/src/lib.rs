//! The simulation engine of Slotlab: a deterministic model of Redis Cluster.
//!
//! It simulates Redis 7.0.15, 7.4.7 and 8.8.0, and Valkey 9.1.0. It reads no clock and does no I/O,
//! and all randomness comes from a seed. Start with [`sim::World`].
//!
//! Most programs should depend on the `slotlab` crate, which re-exports the modules below under the
//! same names, adds failure analysis, and has introductory examples. Modules that serve only
//! Slotlab's web page and command line are public but hidden from this documentation.

// The modules are in layers, lowest first. Each uses only its own layer and lower ones, which
// `tests/tidy.rs` checks.

// Shared types and messages.
pub use slotlab_common::i18n;
pub use slotlab_common::{model, primitives};

// Client programs, and the readers that turn text into a spec.
pub mod diagnosis;
pub use slotlab_client_tools::client;
pub use slotlab_client_tools::compose;
use slotlab_client_tools::recording;
pub use slotlab_client_tools::{cli, manager};
pub use slotlab_client_tools::{key_set, paste, pins, shell, workload};

// The data that a server stores.
pub use slotlab_keyspace as data;

// One server.
pub mod node;

// The world, and its history.
pub mod sim;
pub mod timeline;

// Features built on a run's history.
pub mod export;
pub mod script;
pub mod story;
