//! Components that the page does not use, kept because they are part of the released API.

pub mod inspector;
pub mod keys;
pub(crate) mod more_dialog;
pub mod side_tabs;
pub(crate) mod top_bar;
pub(crate) mod undo_toast;
