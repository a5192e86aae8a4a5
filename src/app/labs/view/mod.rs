//! View data for labs.

pub mod lab_list;
pub(crate) mod next_step;
pub mod paste_dialog;
pub(crate) mod server_control;
pub mod sidebar;
