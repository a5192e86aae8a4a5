//! Lists and unpacks the entries of a zip, with the `zip` crate.
//!
//! An entry never unpacks to more than its declared size. The caller (`batch`) enforces the size limits.

use crate::text::decode;
use encoding_rs::EUC_KR;
use slotlab_common::model::files::UploadError;
use std::io::{Cursor, Read};
use zip::CompressionMethod::{Deflated, Stored};
use zip::ZipArchive;
use zip::read::ZipFileEntry;
use zip::result::{ZipError, ZipResult};

/// The flag of an entry whose name is UTF-8.
const UTF8_FLAG: u16 = 1 << 11;

pub(crate) struct Archive<'a>(ZipArchive<Cursor<&'a [u8]>>);

/// A file or folder in a zip.
pub(crate) struct Entry {
    /// Its decoded name, with `/` between folders. A folder's ends with `/`.
    pub(crate) path: String,
    /// The bytes that unpacking it reads or writes at most.
    pub(crate) size: usize,
    index: usize,
}

impl<'a> Archive<'a> {
    pub(crate) fn open(bytes: &'a [u8]) -> Result<Archive<'a>, UploadError> {
        let archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
        // In a truncated zip, the library can find the directory of a zip that is stored in it.
        let is_whole = archive.offset() <= b"PK\x07\x08".len() as u64;
        is_whole.then_some(Archive(archive)).ok_or(UploadError::Damaged)
    }

    /// Whether entries are missing from [`Archive::entries`], because later ones have their names.
    pub(crate) fn has_repeated_names(&self) -> bool {
        self.0.has_duplicate_names()
    }

    /// The entries in the zip's own order.
    pub(crate) fn entries(&self) -> Result<Vec<Entry>, UploadError> {
        let records = (0..self.0.len()).map(|index| self.0.by_index_data(index));
        let records = records.collect::<ZipResult<Vec<_>>>().map_err(damaged)?;
        // Windows writes names in its own code page, and one name is too short to detect that. The detector does not
        // know the format's default, code page 437, and takes it for Shift JIS, so only Korean is accepted.
        let is_unmarked = |record: &ZipFileEntry<'_>| record.flags().as_u16() & UTF8_FLAG == 0;
        let names = records.iter().filter(|it| is_unmarked(it)).map(ZipFileEntry::name_raw);
        let is_korean = decode(&names.collect::<Vec<_>>().join(&b'\n')).encoding == EUC_KR;
        let entry = |(index, record): (usize, &ZipFileEntry<'_>)| {
            let name = if is_korean && is_unmarked(record) {
                EUC_KR.decode_without_bom_handling(record.name_raw()).0
            } else {
                record.name().map_err(damaged)?
            };
            let size = record.size().max(record.compressed_size()).try_into().unwrap_or(usize::MAX);
            Ok(Entry { path: name.replace('\\', "/"), size, index })
        };
        records.iter().enumerate().map(entry).collect()
    }

    /// An entry's content. The caller checks [`Entry::size`] first.
    pub(crate) fn unpack(&mut self, entry: &Entry) -> Result<Vec<u8>, UploadError> {
        let record = self.0.by_index_data(entry.index).map_err(damaged)?;
        if record.encrypted() {
            return Err(UploadError::Encrypted);
        }
        if ![Stored, Deflated].contains(&record.compression()) {
            return Err(UploadError::UnsupportedCompression);
        }
        let file = self.0.by_index(entry.index).map_err(damaged)?;
        let (size, mut content) = (file.size(), Vec::new());
        // The checksum is verified at the end of the stream, which takes one more byte to reach.
        match file.take(size + 1).read_to_end(&mut content) {
            Ok(length) if length as u64 == size => Ok(content),
            _ => Err(UploadError::Damaged),
        }
    }
}

fn damaged(_: ZipError) -> UploadError {
    UploadError::Damaged
}
