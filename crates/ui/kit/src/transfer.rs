//! Moves data into and out of the page: its URL, the clipboard, downloads and uploads.
//!
//! A browser may refuse any of these because of its age, a missing TLS connection or a policy. The text then stays in
//! its field, so that it can be copied by hand.

mod address;
mod clipboard;
mod download;
mod fetch;
mod upload;

pub use address::{address, lab, link, query_parameters, record_visit, show_query};
pub(crate) use address::{language, show_language};
pub use clipboard::{copy, copy_or_download, copy_text, pasted_text};
pub use download::{
    SINGLE_FILE_NAME, save, save_bytes, save_lab, save_picture, save_scorm, save_view,
};
pub use fetch::fetch_lessons;
pub use upload::{read_files, source_zip, upload_chosen, upload_dropped};
