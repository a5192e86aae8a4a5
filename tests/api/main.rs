//! The public API of commit 741d0831 still compiles. There is nothing to run.
//!
//! The lists were generated from that commit's rustdoc JSON (`cargo doc --workspace --lib` with
//! `-Z unstable-options --output-format json --document-hidden-items`) by following every re-export
//! from the roots of `slotlab`, `slotlab_engine` and `slotlab_seam`. They name each module, item and
//! enum variant under all of its paths, and each public field, inherent method and associated
//! constant once. `crates/api-check` checks signatures and trait implementations.
//!
//! When this test stops compiling, restore the old name with a re-export or a delegating method.
//! Do not edit the lists to match the code.
//!
//! `crates/engine/tests/api/` and `crates/ui/tests/api/` do the same for the packages that `slotlab`
//! does not depend on directly.

#![allow(dead_code, irrefutable_let_patterns, unused_imports)]

#[macro_use]
mod macros;

mod aliases;
mod client_tools;
mod common;
mod engine;
mod keyspace;
mod session;
mod teach;
mod ui_protocol;
mod ui_view;
mod unnamed;
mod view;
