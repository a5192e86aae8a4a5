//! View data for narration.

pub mod caption;
pub(crate) mod change_text;
pub(crate) mod chapter_text;
pub mod initial_caption;
pub mod log_sentence;
pub(crate) mod lost_writes;
pub(crate) mod narrator;
pub(crate) mod operation;
pub(crate) mod outage;
