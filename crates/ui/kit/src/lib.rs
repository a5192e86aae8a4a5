//! The code that all parts of the page share: browser access, the connection to the engine, and small components.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

#[doc(hidden)]
pub mod action_button;
pub mod browser;
pub mod choice;
pub mod choose;
#[doc(hidden)]
pub mod command_preview;
#[doc(hidden)]
pub mod connection;
#[doc(hidden)]
pub mod copy_status;
#[doc(hidden)]
pub mod course_bars;
#[doc(hidden)]
pub mod design_editor;
pub mod dialog;
#[doc(hidden)]
pub mod dispatch;
pub mod focus;
pub mod glyph;
pub mod icon;
pub mod input;
pub mod keyboard;
#[doc(hidden)]
pub mod manual;
#[doc(hidden)]
pub mod non_empty;
pub mod partition;
pub mod picture;
#[doc(hidden)]
pub mod popup;
#[doc(hidden)]
pub mod result_row;
pub mod resume;
pub mod shared;
pub mod storage;
#[doc(hidden)]
pub mod tab_keys;
#[doc(hidden)]
pub mod task_feedback;
pub mod term;
mod term_card;
#[doc(hidden)]
pub mod topic_card;
pub mod transfer;
#[doc(hidden)]
pub mod view_parts;
