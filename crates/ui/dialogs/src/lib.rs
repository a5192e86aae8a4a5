//! The dialogs of the page.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{
    browser, carry, choose, dialog, focus, glyph, icon, input, keyboard, shared, term,
};

mod assignment;
pub mod author;
pub mod classroom;
mod compat;
pub mod drill;
pub mod exercise;
pub mod explanation;
#[doc(hidden)]
pub mod feedback;
#[doc(hidden)]
pub mod help_dialog;
pub mod ledger;
pub mod legend;
pub mod map;
pub mod opening;
pub mod packed;
pub mod paste;
pub mod share;

pub use compat::help;

#[doc(hidden)]
pub use self::classroom as desk;
