//! Released components that the page does not use.

pub mod inspector;
pub mod keys;
pub(crate) mod more_dialog;
pub mod side_tabs;
pub(crate) mod top_bar;
pub(crate) mod undo_toast;
