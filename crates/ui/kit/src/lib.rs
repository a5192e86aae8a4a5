//! The code that all parts of the page share: browser access, the connection to the engine, and small components.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

pub mod action_button;
pub mod browser;
pub mod buttons;
pub mod command_preview;
pub mod connection;
pub mod copy_status;
pub mod design_editor;
pub mod dialog;
pub mod dispatch;
pub mod file_chooser;
pub mod focus;
pub mod glyph;
pub mod icon;
pub mod input;
pub mod keyboard;
pub mod manual;
pub mod non_empty;
pub mod partition;
pub mod picture;
pub mod popup;
pub mod result_row;
pub mod resume;
pub mod shared;
pub mod storage;
pub mod tab_keys;
pub mod task_feedback;
pub mod term;
mod term_card;
pub mod topic_card;
pub mod transfer;
pub mod view_parts;
