//! View data for labs.

pub mod lab_list;
pub mod paste_dialog;
pub(crate) mod server_control;
pub mod sidebar;
