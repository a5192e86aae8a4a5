//! The cluster and everything that needs no learner: text to spec to world to history to story.
//!
//! A deterministic library: no clock, no randomness of its own, no I/O, no browser. Layers from the bottom;
//! a module uses its own layer and lower ones only (`tests/tidy.rs` holds the list). What a page, a command
//! line or a test wants to do with a cluster, it does through these modules; how it shows that is not known
//! here. `examples/failover.rs` is the shortest way in.

// What all agree on.
pub use slotlab_common::{say, shapes, words};

// The programs that talk to a server, and the way from text to a spec.
mod compat;
pub use compat::{cli, compose, manager};
use slotlab_tools::recording;
pub use slotlab_tools::{paste, shell};

// What a server stores.
pub use slotlab_data as data;

// One server.
pub mod node;

// The world, and its history.
pub mod sim;
pub mod timeline;

// What is made of a history.
pub mod export;
pub mod script;
pub mod story;
