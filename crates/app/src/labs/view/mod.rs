//! View data for labs.

pub mod lab_list;
pub mod paste_dialog;
pub mod sidebar;
