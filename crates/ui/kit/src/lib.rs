//! What all parts of the page share: the browser, the wire to the engine, and small components.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

pub mod actions;
pub mod browser;
pub mod carry;
pub mod choice;
pub mod choose;
mod compat;
#[doc(hidden)]
pub mod course_bars;
pub mod dialog;
pub mod focus;
pub mod glyph;
pub mod icon;
pub mod input;
#[doc(hidden)]
pub mod internal;
pub mod keyboard;
pub mod partition;
pub mod picture;
pub mod shared;
pub mod storage;
#[doc(hidden)]
pub mod task_feedback;
pub mod term;
mod term_card;

pub use compat::{parts, wire};

#[doc(hidden)]
pub use self::actions as deeds;
