//! The panels around the stage: top bar, files, inspector and console.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{browser, choose, dialog, focus, icon, input, shared, term, transfer};

mod compat;
pub mod console;
mod console_tabs;
#[doc(hidden)]
mod dropdown;
pub mod editor;
#[doc(hidden)]
mod failures_panel;
pub mod files;
#[doc(hidden)]
mod header;
pub mod indent;
#[doc(hidden)]
mod inspector_panel;
#[doc(hidden)]
pub mod internal;
pub mod key_list;
#[doc(hidden)]
mod keys_panel;
pub mod lab_store;
pub mod lines;
pub mod more;
#[doc(hidden)]
mod more_menu;
pub mod name_field;
#[doc(hidden)]
mod node_keys;
#[doc(hidden)]
mod nodes_panel;
#[doc(hidden)]
mod pin_strip;
pub mod prompt;
pub mod rail;
pub mod splitter;
pub mod toast;
pub mod top;
mod why;

pub use compat::{inspector, keys, side_tabs};

#[doc(hidden)]
pub use self::lab_store as shelf;
