//! Undo and redo.

pub(crate) mod history;
pub(crate) mod page_steps;
pub(crate) mod user_action;
pub(crate) mod view;
