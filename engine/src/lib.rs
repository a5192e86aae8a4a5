//! The cluster and everything that needs no learner: text to spec to world to history to story.
//!
//! A deterministic library: no clock, no randomness of its own, no I/O, no browser. Layers from the bottom;
//! a module uses its own layer and lower ones only (`tests/tidy.rs` holds the list). What a page, a command
//! line or a test wants to do with a cluster, it does through these modules; how it shows that is not known
//! here.

pub mod cli;
pub mod compose;
pub mod data;
pub mod export;
pub mod manager;
pub mod node;
pub mod paste;
pub mod say;
pub mod script;
pub mod shapes;
pub mod shell;
pub mod sim;
pub mod story;
pub mod timeline;
pub mod words;
