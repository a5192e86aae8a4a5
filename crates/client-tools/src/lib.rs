//! What stands around a server and needs none: redis-cli, the shell of a container, applications that write, Docker
//! Compose, and the readers of what a cluster says of itself and of a run that somebody passed on.
//!
//! The engine passes all of it on. It is a package of its own so that none of it can look into a node, and so that a
//! change in a node does not have it compiled again.

use slotlab_common::{say, shapes, words};

// The programs that talk to a server.
#[doc(hidden)]
mod action;
pub mod cli;
pub mod client;
#[doc(hidden)]
mod key_set;
pub mod manager;
#[doc(hidden)]
mod pins;
pub mod shell;
pub mod workload;

// From text to a spec, and to what is done with it.
pub mod compose;
pub mod paste;
pub mod recording;

#[doc(hidden)]
pub mod internal;
