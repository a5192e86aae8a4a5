//! The dialogs of the page.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

use slotlab_ui_kit::{
    browser, choose, dialog, focus, glyph, icon, input, keyboard, term, transfer,
};

mod assignment;
pub mod author;
mod challenge_link;
pub mod classroom;
mod downloads;
pub mod exercise;
pub mod explanation;
#[doc(hidden)]
pub mod feedback;
pub mod grade_changes;
#[doc(hidden)]
pub mod help_dialog;
#[doc(hidden)]
pub mod learn;
pub mod ledger;
pub mod legend;
pub mod opening;
pub mod paste;
pub mod scorm_download;
pub mod share;
