//! Extracts the text files of a zip archive as a project. [`super::zip()`] creates such an archive.

use super::{Files, Upload, archive};

/// Extracts the readable text files of a zip archive; `None` if `bytes` is not a zip archive.
pub fn unzip(bytes: &[u8]) -> Option<Files> {
    archive::entries(bytes)?;
    let mut files = Files::new();
    for upload in Upload::read("archive.zip", bytes) {
        if let (Some(path), Ok(text)) = (upload.path.strip_prefix("archive.zip/"), upload.text) {
            files.insert(path, text);
        }
    }
    Some(files)
}
