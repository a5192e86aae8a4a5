//! What stands around a server and needs none: redis-cli, the shell of a container, Docker Compose, and the reader of
//! what a cluster says of itself.
//!
//! The engine passes all of it on. It is a package of its own so that none of it can look into a node, and so that a
//! change in a node does not have it compiled again.

use slotlab_common::{say, shapes, words};

// The programs that talk to a server.
pub mod cli;
pub mod manager;
pub mod shell;

// From text to a spec.
pub mod compose;
pub mod paste;
