//! Narration: the chapters of a failure, its summary card, and log entries as sentences.

pub mod chapter_symbols;
pub mod current_story;
pub(crate) mod lost_writes;
pub(crate) mod operation_text;
pub(crate) mod seen;
pub mod view;
