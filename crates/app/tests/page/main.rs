//! Tests of the page's behaviour without a browser. Run one module with `cargo test --test page -- labs::undo`.
//!
//! Their folders are the subjects of `crates/app/src/`. They are one test binary, because each further one would compile the view's types again.

#[path = "../../../../tests/support/browser.rs"]
mod browser;
#[path = "../../../../tests/support/layout.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod layout;
#[path = "../../../../tests/support/parallel.rs"]
mod parallel;
#[path = "../../../../tests/support/planted.rs"]
mod planted;
#[path = "../../../../tests/support/seeds.rs"]
mod seeds;

mod classroom;
mod controls;
mod labs;
mod learning;
mod lessons;
mod locales;
mod picture;
mod session;
mod simulation;
mod tab;
mod tools;
mod view;
