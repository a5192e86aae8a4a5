//! The reasons why an uploaded file cannot be read as text. `say::upload_error` formats them.

use serde::{Deserialize, Serialize};

/// Why a file or zip entry cannot be read as text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum UploadError {
    /// It is binary: a picture, a PDF, an office document.
    NotText,
    /// It is over the size limit for one file.
    TooLarge,
    /// The browser or the operating system could not read it.
    Unreadable,
    /// It is a zip entry that needs a password.
    Encrypted,
    /// It is compressed with something other than zip's Deflate.
    UnsupportedCompression,
    /// It is a zip, or a zip entry, that is truncated or corrupt.
    Damaged,
    /// It is a zip without files.
    EmptyArchive,
    /// It is a zip inside too many other zips.
    TooDeep,
    /// The files before it have used up the size limit for one batch.
    BatchTooLarge,
    /// The batch has too many files: this one and all later ones were not read.
    TooManyFiles,
    /// The page could not download the program that reads files.
    ReaderUnavailable,
    /// It is UTF-16 without a byte order mark.
    Utf16WithoutBom,
    /// It is an embed's source, which must be UTF-8.
    NotUtf8,
    /// It is a zip in which several entries have one name. Only the last of those was read.
    RepeatedNames,
}
