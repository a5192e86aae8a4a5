//! View data for narration.

pub mod caption;
pub mod chapter_row;
pub mod chapter_symbols;
pub mod chapter_text;
pub(crate) mod hints;
pub mod initial_caption;
pub(crate) mod last_command;
pub mod log_sentence;
pub(crate) mod lost_writes;
pub(crate) mod narrator;
pub(crate) mod operation;
pub(crate) mod outage;
pub mod summary_card;
