//! The tools around a Redis server: redis-cli, a container's shell, applications that write, Docker Compose, and the
//! parsers for pasted cluster output and shared recordings.
//!
//! It is a separate package so that none of it can access a node's internals, and so
//! that a change to the node does not recompile it.

// The programs that talk to a server.
pub mod cli;
pub mod client;
pub mod key_set;
pub mod manager;
pub mod pins;
pub mod shell;
pub mod workload;

// Parsers that turn text into a spec and the actions on it.
pub mod compose;
pub mod paste;
pub mod recording;
