//! Turns uploaded files into decoded text, or into the reason why they cannot be read. Zips are unpacked.
//!
//! Every file and every zip entry becomes exactly one [`Upload`], except folders, paths for which [`is_ignored`] holds,
//! and [`UploadError::RepeatedNames`]. Time and memory are bounded for a whole batch, whatever sizes its zips claim.

use crate::archive::{Archive, Entry};
use crate::text::decode_text;
use crate::{mail, workbook};
use slotlab_common::model::files::{
    MAX_FILE_BYTES, MAX_UPLOADS, MAX_ZIP_BYTES, MAX_ZIP_DEPTH, Upload, UploadError, is_ignored,
};

/// The most text in one batch.
const MAX_TEXT_BYTES: usize = 128 << 20;
/// Larger files may use only half of a batch's limits, so that they cannot crowd out a class's hand-ins.
const SMALL_FILE_BYTES: usize = 256 << 10;

/// The uploads in a file: the file itself, the entries of a zip, or the sheets of a workbook.
pub fn read(path: &str, bytes: &[u8]) -> Vec<Upload> {
    let mut batch = UploadBatch::default();
    batch.add(path, bytes);
    batch.finish()
}

/// Files that are uploaded together and share one set of limits.
#[derive(Debug, Default)]
pub struct UploadBatch {
    /// The [`Upload::modified`] of the file that is added next.
    pub modified: Option<u64>,
    uploads: Vec<Upload>,
    unpacked_bytes: usize,
    text_bytes: usize,
}

impl UploadBatch {
    /// Whether a file of `size` bytes should be read and added. If not, it is noise or has been listed with the reason.
    pub fn admit(&mut self, path: &str, size: u64) -> bool {
        let limit = if has_zip_name(path) { MAX_ZIP_BYTES } else { MAX_FILE_BYTES };
        if self.is_full() || is_ignored(path) {
            return false;
        }
        let fits = size <= limit as u64;
        if !fits {
            self.reject(path, UploadError::TooLarge);
        }
        fits
    }

    /// Adds a file, the entries of a zip, or the sheets of a workbook.
    pub fn add(&mut self, path: &str, bytes: &[u8]) {
        if !self.admit(path, bytes.len() as u64) {
            return;
        }
        let added = if workbook::is_workbook(path, bytes) {
            self.add_workbook(path, bytes)
        } else {
            self.add_nested(path, bytes, 0)
        };
        added.unwrap_or_else(|error| self.reject(path, error));
    }

    /// Records a file that cannot be read, with the reason.
    pub fn reject(&mut self, path: &str, error: UploadError) {
        self.push(Upload::of_error(path, error));
    }

    /// Whether it takes no more files. Its last upload then says so.
    pub fn is_full(&self) -> bool {
        self.uploads.last().is_some_and(|last| last.text == Err(UploadError::TooManyFiles))
    }

    /// The uploads, in the order in which they were added.
    pub fn finish(self) -> Vec<Upload> {
        self.uploads
    }

    /// Adds a file that is inside `depth` zips. The caller records the error.
    fn add_nested(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<(), UploadError> {
        const OTHER_ARCHIVES: [&[u8]; 5] =
            [b"7z\xbc\xaf", b"Rar!\x1a", b"\x1f\x8b", b"ALZ\x01", b"EGGA\x00"];
        if is_zip(bytes) {
            self.add_zip(path, bytes, depth)
        } else if OTHER_ARCHIVES.iter().any(|magic| bytes.starts_with(magic)) {
            Err(UploadError::UnsupportedCompression)
        } else {
            self.add_text(path, bytes)
        }
    }

    fn add_text(&mut self, path: &str, bytes: &[u8]) -> Result<(), UploadError> {
        if MAX_FILE_BYTES < bytes.len() {
            return Err(UploadError::TooLarge);
        }
        let decoded = decode_text(bytes)?;
        let encoding = decoded.encoding_name().map(str::to_owned);
        let text = mail::decode_parts(decoded.into_project_file(path));
        reserve(&mut self.text_bytes, text.len(), MAX_TEXT_BYTES)?;
        self.push(Upload { encoding, ..Upload::of_text(path, text) });
        Ok(())
    }

    fn add_workbook(&mut self, path: &str, bytes: &[u8]) -> Result<(), UploadError> {
        let mut sheets = workbook::read_sheets(&read_parts(bytes))?;
        if sheets.is_empty() {
            sheets.push(Default::default());
        }
        sheets.iter().try_for_each(|(name, csv)| self.add_text(&format!("{path}:{name}"), csv))
    }

    fn add_zip(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<(), UploadError> {
        let mut archive = Archive::open(bytes)?;
        let mut entries = archive.entries()?;
        // Word, Excel, OpenDocument and Hancom files are zips too, but one file to their user.
        let marks_document =
            |entry: &Entry| ["[Content_Types].xml", "mimetype"].contains(&entry.path.as_str());
        if !has_zip_name(path) && entries.iter().any(marks_document) {
            return Err(UploadError::NotText);
        }
        if MAX_ZIP_DEPTH <= depth {
            return Err(UploadError::TooDeep);
        }
        entries.retain(|entry| !entry.path.ends_with('/') && !is_ignored(&entry.path));
        if entries.is_empty() {
            return Err(UploadError::EmptyArchive);
        }
        for entry in &entries {
            if self.is_full() {
                break;
            }
            let path = format!("{path}/{}", entry.path);
            let content = self.unpack(&mut archive, entry);
            let added = content.and_then(|content| self.add_nested(&path, &content, depth + 1));
            added.unwrap_or_else(|error| self.reject(&path, error));
        }
        if archive.has_repeated_names() { Err(UploadError::RepeatedNames) } else { Ok(()) }
    }

    fn unpack(&mut self, archive: &mut Archive<'_>, entry: &Entry) -> Result<Vec<u8>, UploadError> {
        if MAX_FILE_BYTES < entry.size {
            return Err(UploadError::TooLarge);
        }
        reserve(&mut self.unpacked_bytes, entry.size, MAX_ZIP_BYTES)?;
        archive.unpack(entry)
    }

    fn push(&mut self, mut upload: Upload) {
        if self.is_full() {
            return;
        }
        // A nested zip's name is repeated in each of its entries, and can be 64 KB long.
        self.text_bytes += upload.path.len();
        if MAX_UPLOADS <= self.uploads.len() || 2 * MAX_TEXT_BYTES <= self.text_bytes {
            upload = Upload::of_error(upload.path, UploadError::TooManyFiles);
        }
        self.uploads.push(Upload { modified: self.modified, ..upload });
    }
}

/// The files in a workbook, which is unpacked within the limits of a batch of its own.
fn read_parts(workbook: &[u8]) -> Vec<Upload> {
    read(workbook::PARTS_FOLDER, workbook)
}

/// Whether the bytes begin like a zip.
pub fn is_zip(bytes: &[u8]) -> bool {
    [b"PK\x03\x04", b"PK\x05\x06", b"PK\x07\x08"].iter().any(|magic| bytes.starts_with(*magic))
}

fn has_zip_name(path: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, extension)| extension.eq_ignore_ascii_case("zip"))
}

/// Adds `size` to `used` if that stays within `limit`.
fn reserve(used: &mut usize, size: usize, limit: usize) -> Result<(), UploadError> {
    let limit = if size <= SMALL_FILE_BYTES { limit } else { limit / 2 };
    if limit < *used + size {
        return Err(UploadError::BatchTooLarge);
    }
    *used += size;
    Ok(())
}
