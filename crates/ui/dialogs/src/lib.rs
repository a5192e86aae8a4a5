//! The dialogs of the page.
//!
//! One of the packages of the page; `crates/ui/src/lib.rs` says why there are several.

mod assignment;
pub mod author;
mod challenge_link;
pub mod classroom;
mod downloads;
pub mod exercise;
pub mod explanation;
pub mod feedback;
pub mod grade_changes;
pub mod help_dialog;
pub mod learn;
pub mod ledger;
mod legend;
pub mod opening;
pub mod paste;
mod scorm_download;
pub mod share;
