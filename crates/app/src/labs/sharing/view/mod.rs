//! View data for sharing.

pub(crate) mod poster;
pub mod qr;
pub mod share_dialog;
