//! The stage: draws the slot ring, its nodes and packets, and exports them as pictures.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{
    browser, dialog, focus, glyph, input, partition, picture, shared, term, transfer,
};

mod boundary;
#[doc(hidden)]
pub mod controls;
mod data;
pub mod diagram;
pub mod disc;
pub mod drag;
pub mod embed;
pub mod key_marks;
pub mod label;
mod long_press;
#[doc(hidden)]
pub mod node_menu;
pub mod packet_menu;
pub mod packets;
mod picture_export;
pub mod place;
pub mod pointed;
pub mod snippet_picker;
pub mod stage;
pub mod still;
pub mod tip;
pub mod traffic;
pub mod what_if;
