//! Undo and redo.

pub mod history;
pub(crate) mod page_steps;
pub mod user_action;
pub mod view;
