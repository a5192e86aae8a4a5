//! Undo and redo.

pub mod history;
pub mod user_action;
pub mod view;
