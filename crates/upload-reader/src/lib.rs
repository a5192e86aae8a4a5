//! Reads the files that users bring: text in any encoding, zips, workbooks and saved mail.
//!
//! Start with [`UploadBatch`]. The command line calls this library. The page downloads it as a program of its own
//! (`main.rs`) when a file is first chosen, so that its tables are in neither the page's program nor the engine.

mod archive;
mod batch;
mod mail;
mod text;
mod workbook;

pub use batch::{UploadBatch, is_zip, read};
pub use text::{Decoded, decode, decode_text};
