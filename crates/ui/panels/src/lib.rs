//! The panels around the stage: top bar, files, inspector and console.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{browser, carry, choose, dialog, focus, icon, input, shared, term};

mod compat;
pub mod console;
pub mod editor;
pub mod files;
pub mod indent;
#[doc(hidden)]
pub mod internal;
pub mod key_list;
pub mod lab_store;
pub mod lines;
pub mod more;
pub mod name_field;
pub mod prompt;
pub mod rail;
pub mod splitter;
pub mod toast;
pub mod top;
mod why;

pub use compat::{inspector, keys, side_tabs};

#[doc(hidden)]
pub use self::lab_store as shelf;
