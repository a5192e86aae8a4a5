//! The types that all subsystems of a simulated server share: inputs and effects, the server log, dataset snapshots,
//! and the context passed to each step.
//!
//! Each subsystem is a crate that depends on this one and on no other subsystem. The compiler thus enforces their
//! boundaries, and a change in one does not rebuild the others. The node that gives each subsystem its [`step`] and
//! passes results between them is in `crates/engine/src/node/wiring/`.

pub mod conn_table;
pub mod dataset;
pub mod io;
pub mod log;
pub mod replica_links;
pub mod scratch;
pub mod step;

/// The version of Redis that is simulated unless a configuration has another profile.
pub const VERSION: &str = "7.0.15";
