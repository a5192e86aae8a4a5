//! Released components that the page does not use.

pub mod inspector;
pub mod keys;
pub(crate) mod undo_toast;
