//! The code that all parts of the page share: browser access, the connection to the engine, and small components.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

#[doc(hidden)]
mod action_button;
pub mod browser;
pub mod choice;
pub mod choose;
#[doc(hidden)]
mod command_preview;
mod compat;
#[doc(hidden)]
mod connection;
#[doc(hidden)]
mod control_icon;
mod copy_status;
#[doc(hidden)]
pub mod course_bars;
#[doc(hidden)]
mod design_editor;
pub mod dialog;
mod dispatch;
pub mod focus;
pub mod glyph;
pub mod icon;
pub mod input;
#[doc(hidden)]
pub mod internal;
pub mod keyboard;
#[doc(hidden)]
mod manual;
#[doc(hidden)]
mod non_empty;
pub mod partition;
pub mod picture;
#[doc(hidden)]
mod popup;
#[doc(hidden)]
mod result_row;
pub mod resume;
pub mod shared;
pub mod storage;
#[doc(hidden)]
mod tab_keys;
#[doc(hidden)]
pub mod task_feedback;
pub mod term;
mod term_card;
#[doc(hidden)]
mod topic_card;
pub mod transfer;
#[doc(hidden)]
mod view_parts;

pub use compat::{actions, parts, wire};

#[doc(hidden)]
pub use self::actions as deeds;

#[doc(hidden)]
pub use self::transfer as carry;
