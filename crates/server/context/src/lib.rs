//! The context of a node: what all its subsystems share, and all that they can touch beside themselves.
//!
//! Each subsystem is a package that knows this one and no other subsystem. So the compiler holds the walls between them, and
//! after a change in one it leaves the others alone. Absent: the node, which gives each subsystem its [`step`] and carries
//! what one leaves to the next (`crates/engine/src/node/between/`).

pub mod conn_table;
pub mod dataset;
#[doc(hidden)]
mod events;
pub mod io;
pub mod log;
pub mod replica_links;
pub mod scratch;
pub mod step;

use slotlab_common::{shapes, words};
use slotlab_data as data;

/// The version of Redis that is simulated unless a configuration has another profile.
pub const VERSION: &str = "7.0.15";

#[doc(hidden)]
pub use self::step as turn;

/// Not part of the public API.
#[doc(hidden)]
pub mod internal {
    pub use crate::events::*;
}
