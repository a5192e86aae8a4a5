//! Marks a decoded project file with its original encoding, if the program that reads the file would refuse that
//! encoding.
//!
//! Files are held as text, so the mark is a first character that ordinary text never has: the byte order mark itself
//! for UTF-8, and a Unicode noncharacter otherwise. The editor hides it, so editing a file makes it plain UTF-8.

use super::{UploadError, decode_text};

const UTF8_BOM: char = '\u{feff}';
const UTF16: char = '\u{fffe}';
const CODE_PAGE: char = '\u{ffff}';

/// How a file was encoded.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Encoding {
    /// UTF-8.
    Utf8,
    /// UTF-8 with a byte order mark.
    Utf8Bom,
    /// UTF-16.
    Utf16,
    /// CP949 or Windows-1252.
    CodePage,
}

/// The text of a project file, marked if Redis or Compose cannot read its encoding.
///
/// # Errors
/// [`UploadError::NotText`] for binary data.
pub fn decode_project_file(path: &str, bytes: &[u8]) -> Result<String, UploadError> {
    let text = decode_text(bytes)?;
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    let is_utf16 = bytes.contains(&0);
    let mark = match extension {
        // A listing of nodes is read by Slotlab alone.
        "conf" if name.starts_with("nodes") => None,
        "conf" | "env" if is_utf16 => Some(UTF16),
        "conf" if bytes.starts_with(b"\xef\xbb\xbf") => Some(UTF8_BOM),
        "yml" | "yaml" if !is_utf16 && str::from_utf8(bytes).is_err() => Some(CODE_PAGE),
        _ => None,
    };
    Ok(mark.into_iter().chain(text.chars()).collect())
}

/// The encoding that a text is marked with, and the text without the mark.
pub fn split_encoding(text: &str) -> (Encoding, &str) {
    let marks =
        [(UTF8_BOM, Encoding::Utf8Bom), (UTF16, Encoding::Utf16), (CODE_PAGE, Encoding::CodePage)];
    let marked =
        marks.into_iter().find_map(|(mark, encoding)| Some((encoding, text.strip_prefix(mark)?)));
    marked.unwrap_or((Encoding::Utf8, text))
}
