//! The public API that `slotlab-ui` and its parts had at commit 741d0831 still compiles.
//!
//! The workspace's `tests/api/main.rs` says how the list was made. It omits the builder types that
//! Yew's `Properties` derive generates, which only `html!` uses.

#![allow(dead_code, irrefutable_let_patterns, unused_imports)]

#[macro_use]
#[path = "../../../../tests/api/macros.rs"]
mod macros;

mod components;

#[cfg(feature = "still")]
api! {
    slotlab_ui::still, slotlab_ui_stage::still { print }
}
