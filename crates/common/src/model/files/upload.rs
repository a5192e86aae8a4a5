//! Turns uploaded files into decoded text, or into the reason why they cannot be read. Zips are unpacked.
//!
//! Every file and every zip entry becomes exactly one [`Upload`], except folders and paths for which [`is_ignored`]
//! holds. Time and memory are bounded for a whole batch, whatever sizes its zips claim.

use super::archive::{self, ZipEntry};
use super::{UploadError, decode_project_file, is_ignored};
use serde::{Deserialize, Serialize};

/// The largest text file or zip entry; a recording can be this large.
pub(crate) const MAX_FILE_BYTES: usize = 32 << 20;
/// The largest zip, and the most that one batch unpacks.
pub(crate) const MAX_ZIP_BYTES: usize = 256 << 20;
/// The most text in one batch.
const MAX_TEXT_BYTES: usize = 128 << 20;
/// The most files in one batch: ten for each student of a class of 1,000.
pub(crate) const MAX_FILES: usize = 10_000;
/// The maximum nesting of zips: a learning management system's download, a student's zip in it, and one more.
pub(crate) const MAX_ZIP_DEPTH: usize = 3;
/// Larger files may use only half of a batch's limits, so that they cannot crowd out a class's hand-ins.
const SMALL_FILE_BYTES: usize = 256 << 10;

/// One file, or one entry of an archive.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Upload {
    /// Its path as the user knows it; an entry's begins with its zip's. Two uploads can have the same path.
    pub path: String,
    /// Its decoded text.
    pub text: Result<String, UploadError>,
    /// When the file, or the archive that holds it, was last written, in milliseconds since 1970.
    pub modified: Option<u64>,
}

impl Upload {
    /// A text that is no file of its own, such as a pasted one.
    pub fn of_text(path: impl Into<String>, text: impl Into<String>) -> Upload {
        Upload { path: path.into(), text: Ok(text.into()), modified: None }
    }

    /// The uploads in a file: the file itself, or the entries of a zip.
    pub fn read(path: &str, bytes: &[u8]) -> Vec<Upload> {
        let mut batch = UploadBatch::default();
        batch.add(path, bytes);
        batch.finish()
    }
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

    /// Adds a file, or the entries of a zip.
    pub fn add(&mut self, path: &str, bytes: &[u8]) {
        if self.admit(path, bytes.len() as u64) {
            self.add_nested(path, bytes, 0);
        }
    }

    /// Records a file that cannot be read, with the reason.
    pub fn reject(&mut self, path: &str, error: UploadError) {
        self.push(path, Err(error));
    }

    /// Whether it takes no more files. Its last upload then says so.
    pub fn is_full(&self) -> bool {
        self.uploads.last().is_some_and(|last| last.text == Err(UploadError::TooManyFiles))
    }

    /// The uploads, in the order in which they were added.
    pub fn finish(self) -> Vec<Upload> {
        self.uploads
    }

    /// Adds a file that is inside `depth` zips.
    fn add_nested(&mut self, path: &str, bytes: &[u8], depth: usize) {
        const OTHER_ARCHIVES: [&[u8]; 5] =
            [b"7z\xbc\xaf", b"Rar!\x1a", b"\x1f\x8b", b"ALZ\x01", b"EGGA\x00"];
        if [b"PK\x03\x04", b"PK\x05\x06", b"PK\x07\x08"].iter().any(|it| bytes.starts_with(*it)) {
            if let Err(error) = self.add_zip(path, bytes, depth) {
                self.reject(path, error);
            }
        } else if OTHER_ARCHIVES.iter().any(|magic| bytes.starts_with(magic)) {
            self.reject(path, UploadError::UnsupportedCompression);
        } else if MAX_FILE_BYTES < bytes.len() {
            self.reject(path, UploadError::TooLarge);
        } else {
            let text = decode_project_file(path, bytes).and_then(|text| {
                reserve(&mut self.text_bytes, text.len(), MAX_TEXT_BYTES).map(|()| text)
            });
            self.push(path, text);
        }
    }

    fn add_zip(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<(), UploadError> {
        let mut entries = archive::entries(bytes).ok_or(UploadError::Damaged)?;
        // Word, Excel, OpenDocument and Hancom files are zips too, but one file to their user.
        let marks_document =
            |entry: &ZipEntry| ["[Content_Types].xml", "mimetype"].contains(&entry.path.as_str());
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
            match self.unpack(entry) {
                Ok(content) => self.add_nested(&path, &content, depth + 1),
                Err(error) => self.reject(&path, error),
            }
        }
        Ok(())
    }

    fn unpack(&mut self, entry: &ZipEntry) -> Result<Vec<u8>, UploadError> {
        if MAX_FILE_BYTES < entry.size() {
            return Err(UploadError::TooLarge);
        }
        reserve(&mut self.unpacked_bytes, entry.size(), MAX_ZIP_BYTES)?;
        entry.unpack()
    }

    fn push(&mut self, path: &str, text: Result<String, UploadError>) {
        if self.is_full() {
            return;
        }
        // A nested zip's name is repeated in each of its entries, and can be 64 KB long.
        self.text_bytes += path.len();
        let has_room = self.uploads.len() < MAX_FILES && self.text_bytes < 2 * MAX_TEXT_BYTES;
        let text = if has_room { text } else { Err(UploadError::TooManyFiles) };
        self.uploads.push(Upload { path: path.to_owned(), text, modified: self.modified });
    }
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
