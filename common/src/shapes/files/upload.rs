//! A file that a user brought, as text or with the reason why it is none. Archives are unpacked.

use super::unzip;
use serde::{Deserialize, Serialize};

/// One file, or one entry of an archive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Upload {
    /// Its path as the user knows it. Two uploads can have the same path.
    pub path: String,
    /// Its decoded text.
    pub text: Result<String, UploadError>,
}

/// Why a file has no text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum UploadError {
    /// It is binary.
    NotText,
    /// It is over the size limit.
    TooLarge,
    /// It could not be read or unpacked.
    Unreadable,
}

impl Upload {
    /// The uploads in a file: the file itself, or the entries of a zip.
    pub fn read(path: &str, bytes: &[u8]) -> Vec<Upload> {
        if let Some(files) = bytes.starts_with(b"PK").then(|| unzip(bytes)).flatten() {
            let entry =
                |(path, text): (&str, &str)| Upload { path: path.into(), text: Ok(text.into()) };
            return files.iter().map(entry).collect();
        }
        vec![Upload { path: path.to_owned(), text: decode_text(bytes) }]
    }
}

/// The text in a file's bytes.
pub fn decode_text(bytes: &[u8]) -> Result<String, UploadError> {
    if bytes.contains(&0) {
        return Err(UploadError::NotText);
    }
    Ok(String::from_utf8_lossy(bytes).into_owned())
}
