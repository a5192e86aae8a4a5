//! The stage: draws the slot ring, its nodes and packets, and exports them as pictures.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.
//!
//! The keys on the ring are one SVG path for each colour and state, drawn from counts that the run updates
//! incrementally. With the Cargo feature `still`, the same components draw pictures without a browser.

mod boundary;
pub mod controls;
mod data;
pub mod diagram;
mod disc;
mod drag;
pub mod embed;
pub mod key_marks;
mod label;
mod long_press;
pub mod node_menu;
mod packet_menu;
mod packets;
mod picture_export;
mod place;
mod snippet_picker;
pub mod stage;
pub mod still;
mod tip;
mod tooltip_target;
pub mod traffic;
pub mod what_if;
