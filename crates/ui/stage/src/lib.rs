//! The stage: the ring, its nodes and packets, and pictures of it to keep.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{
    browser, carry, dialog, focus, glyph, icon, input, partition, parts, picture, shared, term,
};

mod boundary;
#[doc(hidden)]
pub mod controls;
mod data;
mod develop;
pub mod diagram;
pub mod disc;
pub mod embed;
pub mod hand;
#[doc(hidden)]
pub mod internal;
pub mod key_marks;
pub mod label;
mod long_press;
pub mod menu;
pub mod packet_menu;
pub mod packets;
pub mod place;
pub mod pointed;
pub mod stage;
pub mod still;
pub mod tip;
pub mod tools;
pub mod traffic;
pub mod ways;
pub mod what_if;
