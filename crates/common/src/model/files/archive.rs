//! Reads the zip format: the central directory, ZIP64, and stored or deflated entries.
//!
//! Spec: PKWARE's APPNOTE.TXT, sections 4.3 to 4.6 and appendix D. No input causes a panic, and an entry never unpacks
//! to more than its declared size. The caller (`upload`) enforces the size limits.
//!
//! The bare numbers are that spec's byte offsets and field widths within a record; method 0 is stored, 8 deflated.

use super::UploadError;
use super::encoding::{cp949, is_cp949, single_byte};
use super::zip::CRC32;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

/// The end record has 22 bytes and may be followed by a comment.
const MAX_END_BYTES: usize = 22 + 0xffff;
/// The flag of an entry that needs a password.
const ENCRYPTED: usize = 1;
/// The flag of an entry whose name is UTF-8.
const UTF8: usize = 1 << 11;
/// The extra field with 64-bit sizes. Streaming writers use it for small files too.
const ZIP64_FIELD: usize = 0x0001;
/// Info-ZIP's extra field with the name in UTF-8.
const UNICODE_PATH_FIELD: usize = 0x7075;
/// The upper half of code page 437, the format's default for names.
const CP437: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐\
    └┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u{a0}";

/// A file or folder in a zip.
pub(super) struct ZipEntry<'a> {
    /// Its decoded name, with `/` between folders. A folder's ends with `/`.
    pub(super) path: String,
    archive: &'a [u8],
    record: DirectoryRecord<'a>,
}

/// An entry's record in the central directory.
struct DirectoryRecord<'a> {
    flags: usize,
    method: usize,
    crc: usize,
    size: usize,
    packed_size: usize,
    offset: usize,
    name: &'a [u8],
    extra: &'a [u8],
}

/// The entries of a zip in its own order; None if its directory is missing or damaged.
pub(super) fn entries(archive: &[u8]) -> Option<Vec<ZipEntry<'_>>> {
    let (count, start) = directory(archive)?;
    let (mut rest, mut records) = (archive.get(start..)?, Vec::new());
    // Writers without ZIP64 let the count wrap around.
    while records.len() < count || rest.starts_with(b"PK\x01\x02") {
        records.push(DirectoryRecord::read(&mut rest)?);
    }
    // A short CP949 name can be valid UTF-8 by chance, so detect the encoding from all names together.
    let unmarked = records.iter().filter(|record| record.unicode_name().is_none());
    let names = unmarked.map(|record| record.name).collect::<Vec<_>>().join(&b'\n');
    let is_korean = str::from_utf8(&names).is_err() && is_cp949(&names);
    let entry = |record| {
        let path = DirectoryRecord::decoded_name(&record, is_korean).replace('\\', "/");
        ZipEntry { path, archive, record }
    };
    Some(records.into_iter().map(entry).collect())
}

/// The number of entries and the offset of the central directory.
fn directory(archive: &[u8]) -> Option<(usize, usize)> {
    let tail = archive.len().saturating_sub(MAX_END_BYTES);
    let end =
        tail + archive[tail..].windows(4).rposition(|signature| signature == b"PK\x05\x06")?;
    let locator = end.checked_sub(20).and_then(|at| archive[at..].strip_prefix(b"PK\x06\x07"));
    let Some(locator) = locator else {
        return number(archive, end + 10, 2).zip(number(archive, end + 16, 4));
    };
    let end = archive.get(number(locator, 4, 8)?..)?;
    number(end, 32, 8).zip(number(end, 48, 8))
}

impl ZipEntry<'_> {
    /// The bytes that unpacking it reads or writes at most.
    pub(super) fn size(&self) -> usize {
        self.record.size.max(self.record.packed_size)
    }

    /// Its content. The caller checks [`ZipEntry::size`] first.
    pub(super) fn unpack(&self) -> Result<Vec<u8>, UploadError> {
        let DirectoryRecord { flags, method, crc, size, .. } = self.record;
        if flags & ENCRYPTED != 0 {
            return Err(UploadError::Encrypted);
        }
        let packed = self.packed().ok_or(UploadError::Damaged)?;
        let content = match method {
            0 => Some(packed.to_vec()),
            8 => decompress_to_vec_with_limit(packed, size.saturating_add(1)).ok(),
            _ => return Err(UploadError::UnsupportedCompression),
        };
        let is_intact = |it: &Vec<u8>| it.len() == size && CRC32.checksum(it) as usize == crc;
        content.filter(is_intact).ok_or(UploadError::Damaged)
    }

    fn packed(&self) -> Option<&[u8]> {
        let local = self.archive.get(self.record.offset..)?;
        let start = 30 + number(local, 26, 2)? + number(local, 28, 2)?;
        slice(local, start, self.record.packed_size)
    }
}

impl<'a> DirectoryRecord<'a> {
    /// Takes a record off the front of `rest`.
    fn read(rest: &mut &'a [u8]) -> Option<DirectoryRecord<'a>> {
        let bytes = Some(*rest).filter(|bytes| bytes.starts_with(b"PK\x01\x02"))?;
        let name = slice(bytes, 46, number(bytes, 28, 2)?)?;
        let extra = slice(bytes, 46 + name.len(), number(bytes, 30, 2)?)?;
        *rest = bytes.get(46 + name.len() + extra.len() + number(bytes, 32, 2)?..)?;
        // The ZIP64 field holds only the values that are saturated, in this order.
        let mut zip64_values = extra_field(extra, ZIP64_FIELD).unwrap_or_default().chunks(8);
        let mut value = |at| match number(bytes, at, 4)? {
            0xffff_ffff => number(zip64_values.next()?, 0, 8),
            value => Some(value),
        };
        let (size, packed_size, offset) = (value(24)?, value(20)?, value(42)?);
        let (flags, method) = (number(bytes, 8, 2)?, number(bytes, 10, 2)?);
        let crc = number(bytes, 16, 4)?;
        Some(DirectoryRecord { flags, method, crc, size, packed_size, offset, name, extra })
    }

    /// The name, if the entry states it in UTF-8.
    fn unicode_name(&self) -> Option<&'a str> {
        // A tool that renames the entry without knowing the field leaves a stale checksum in it.
        let crc = CRC32.checksum(self.name).to_le_bytes();
        let field = extra_field(self.extra, UNICODE_PATH_FIELD);
        let field = field.and_then(|field| field.strip_prefix(&[1])?.strip_prefix(&crc));
        let flagged = (self.flags & UTF8 != 0).then_some(self.name);
        str::from_utf8(flagged.or(field).filter(|name| !name.is_empty())?).ok()
    }

    /// Decodes the entry's name. macOS writes UTF-8 without setting the flag, and Windows uses its own code page.
    fn decoded_name(&self, is_korean: bool) -> String {
        let utf8 = str::from_utf8(self.name).ok();
        if let Some(name) = self.unicode_name().or(utf8.filter(|_| !is_korean)) {
            return name.to_owned();
        }
        let korean = (is_korean || is_cp949(self.name)).then(|| cp949(self.name)).flatten();
        let korean = korean.filter(|name| !name.contains(char::REPLACEMENT_CHARACTER));
        korean.or(utf8.map(str::to_owned)).unwrap_or_else(|| single_byte(self.name, CP437))
    }
}

fn extra_field(mut extra: &[u8], id: usize) -> Option<&[u8]> {
    loop {
        let field = slice(extra, 4, number(extra, 2, 2)?)?;
        if number(extra, 0, 2)? == id {
            return Some(field);
        }
        extra = &extra[4 + field.len()..];
    }
}

fn slice(bytes: &[u8], at: usize, length: usize) -> Option<&[u8]> {
    bytes.get(at..at.checked_add(length)?)
}

/// A little-endian number of `size` bytes. In wasm it saturates at 32 bits, which is over every limit.
fn number(bytes: &[u8], at: usize, size: usize) -> Option<usize> {
    let bytes = slice(bytes, at, size)?.iter().rev();
    let value = bytes.fold(0, |value, &byte| value << 8 | u64::from(byte));
    Some(usize::try_from(value).unwrap_or(usize::MAX))
}
