//! Formats the reason why an uploaded file could not be read.

use super::{Lang, text};
use crate::model::files::{MAX_FILE_BYTES, MAX_UPLOADS, MAX_ZIP_BYTES, MAX_ZIP_DEPTH, UploadError};

/// The reason as a phrase that follows the file's name: `photo.png (not a text file)`.
pub fn upload_error(lang: Lang, error: &UploadError) -> String {
    let id = match error {
        UploadError::NotText => "upload-not-text",
        UploadError::TooLarge => "upload-too-large",
        UploadError::Unreadable => "upload-unreadable",
        UploadError::Encrypted => "upload-encrypted",
        UploadError::UnsupportedCompression => "upload-unsupported",
        UploadError::Damaged => "upload-damaged",
        UploadError::EmptyArchive => "upload-empty-archive",
        UploadError::TooDeep => "upload-too-deep",
        UploadError::BatchTooLarge => "upload-batch-too-large",
        UploadError::TooManyFiles => "upload-too-many",
        UploadError::ReaderUnavailable => "upload-reader-unavailable",
        UploadError::Utf16WithoutBom => "upload-utf16-without-bom",
        UploadError::NotUtf8 => "upload-not-utf8",
        UploadError::RepeatedNames => "upload-repeated-names",
    };
    let limits = [
        ("file", (MAX_FILE_BYTES >> 20).into()),
        ("zip", (MAX_ZIP_BYTES >> 20).into()),
        ("depth", MAX_ZIP_DEPTH.into()),
        ("files", MAX_UPLOADS.into()),
    ];
    text(lang, id, &limits)
}
