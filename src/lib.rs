//! Slotlab: a Redis Cluster that lives in a web page.
//!
//! ```text
//!   compose / conf -> spec -> world.step(event) -> timeline -> session -> view -> ui
//!                               ^                                          |
//!                               +-------------- Action <---- Msg <---------+
//! ```
//! Everything left of `ui`, which is a crate of its own, is a pure, deterministic library: no clock, no randomness
//! of its own, no I/O, no browser. Layers from the bottom; a module uses its own layer and lower ones only
//! (`tests/tidy.rs` holds the list).

// The cluster itself is a crate of its own, which cannot know what is here. Its modules keep the names that
// they have there.
pub use slotlab_engine::{
    cli, compose, export, manager, node, paste, say, script, shapes, shell, sim, story, timeline,
    words,
};

// So is all that the page knows of it. Its messages and views are also named where they are handled and made.
pub use slotlab_seam as seam;

pub mod api;
mod app;
mod backend;
mod compat;
pub mod teach;

pub use compat::{backstage, session, view};
