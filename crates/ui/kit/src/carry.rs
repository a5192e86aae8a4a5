//! What leaves the page and comes into it: its address, the clipboard, files.
//!
//! A browser may refuse any of it (an old one, a page without TLS, a policy); then the text is still in
//! its field, to be copied by hand.

mod address;
mod clipboard;
mod download;
mod fetch;
mod upload;

pub use address::{address, asked, lab, link, show_query, visit};
pub use clipboard::{copy, copy_text, hand_over, pasted};
pub use download::{SINGLE, save, save_bytes, save_lab, save_picture, save_scorm, save_view};
pub use fetch::fetch_lessons;
pub use upload::{take, take_dropped};
