//! The files of a zip, however broken it is; what makes one is [`super::zip()`].

use super::Files;
use super::is_noise;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

/// The most bytes that all files together may unpack to.
const MOST_BYTES: usize = 32 << 20;
/// And with those that are left out: each entry of the directory may lead to the same bomb.
const MOST_TRIED: usize = 4 * MOST_BYTES;
/// How far from its end a zip may have its last record: that has a comment.
const LONGEST_END: usize = 22 + 0xffff;

/// The files in it that are text; none if it is no zip. What cannot be read is left out.
pub fn unzip(bytes: &[u8]) -> Option<Files> {
    let tail = bytes.len().saturating_sub(LONGEST_END);
    let end = tail + bytes[tail..].windows(4).rposition(|sign| sign == b"PK\x05\x06")?;
    let (count, mut at) = (number(bytes, end + 10, 2)?, number(bytes, end + 16, 4)?);
    let (mut files, mut room) = (Files::new(), MOST_BYTES);
    let mut tried = 0;
    for _ in 0..count {
        let Some(name) = number(bytes, at + 28, 2).and_then(|length| part(bytes, at + 46, length))
        else {
            break;
        };
        let path = String::from_utf8_lossy(name);
        let is_wanted = tried < MOST_TRIED && !path.ends_with('/') && !is_noise(&path);
        let content = if is_wanted { content(bytes, at, room, &mut tried) } else { None };
        if let Some(content) = content.filter(|content| !content.contains(&0)) {
            room -= content.len();
            files.insert_bytes(&path, &content);
        }
        let beside = [30, 32].map(|field| number(bytes, at + field, 2).unwrap_or_default());
        at += 46 + name.len() + beside[0] + beside[1];
    }
    Some(files)
}

/// What is in the file of which the directory tells at `at`.
fn content(bytes: &[u8], at: usize, room: usize, tried: &mut usize) -> Option<Vec<u8>> {
    let [method, packed, offset] =
        [(10, 2), (20, 4), (42, 4)].map(|(field, size)| number(bytes, at + field, size));
    let offset = offset?;
    let start = offset + 30 + number(bytes, offset + 26, 2)? + number(bytes, offset + 28, 2)?;
    let packed = part(bytes, start, packed?)?;
    let content = match method? {
        0 if packed.len() <= room => Some(packed.to_vec()),
        8 => decompress_to_vec_with_limit(packed, room)
            .inspect_err(|failed| *tried += failed.output.len())
            .ok(),
        _ => None,
    };
    *tried += packed.len() + content.as_ref().map_or(0, Vec::len);
    content
}

fn part(bytes: &[u8], at: usize, length: usize) -> Option<&[u8]> {
    bytes.get(at..at.checked_add(length)?)
}

/// A number of so many bytes, the least first.
fn number(bytes: &[u8], at: usize, size: usize) -> Option<usize> {
    let bytes = part(bytes, at, size)?.iter().rev();
    Some(bytes.fold(0, |all, &byte| all << 8 | usize::from(byte)))
}
