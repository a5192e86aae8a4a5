//! The panels around the stage: top bar, files, inspector and console.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

pub mod console;
mod console_tabs;
mod dropdown;
mod editor;
pub mod failures_panel;
mod files;
pub mod files_panel;
pub mod header;
pub mod indent;
pub mod inspector_panel;
pub mod key_list;
pub mod keys_panel;
pub mod lab_store;
mod lines;
pub mod logo;
pub mod more;
pub mod more_menu;
mod name_field;
mod node_keys;
pub mod nodes_panel;
pub mod pin_strip;
mod prompt;
mod splitter;
mod undo_button;
mod why;
