//! The public API that the engine's dependencies had at commit 741d0831 still compiles.
//!
//! The workspace's `tests/api/main.rs` says how the lists were made. It also covers the engine itself,
//! and the fields and methods of the types that the engine re-exports.

#![allow(dead_code, irrefutable_let_patterns, unused_imports)]

#[macro_use]
#[path = "../../../../tests/api/macros.rs"]
mod macros;

mod client_tools;
mod common;
mod server;
