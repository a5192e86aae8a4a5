//! View data for sharing.

pub(crate) mod animation;
pub mod embed_dialog;
pub mod embed_snippets;
pub(crate) mod poster;
pub mod qr;
pub mod share_dialog;
