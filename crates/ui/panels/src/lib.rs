//! The panels around the stage: top bar, files, inspector and console.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{browser, choose, dialog, focus, icon, input, shared, term, transfer};

pub mod console;
mod console_tabs;
#[doc(hidden)]
mod dropdown;
pub mod editor;
#[doc(hidden)]
pub mod failures_panel;
pub mod files;
#[doc(hidden)]
pub mod header;
pub mod indent;
#[doc(hidden)]
pub mod inspector_panel;
pub mod key_list;
#[doc(hidden)]
pub mod keys_panel;
pub mod lab_store;
pub mod lines;
pub mod more;
#[doc(hidden)]
pub mod more_menu;
pub mod name_field;
#[doc(hidden)]
mod node_keys;
#[doc(hidden)]
pub mod nodes_panel;
#[doc(hidden)]
pub mod pin_strip;
pub mod prompt;
pub mod rail;
pub mod splitter;
pub mod toast;
pub mod top;
mod why;
