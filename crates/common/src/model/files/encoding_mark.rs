//! Marks a decoded project file with its original encoding, if the program that reads the file would refuse that
//! encoding.
//!
//! Files are held as text, so the mark is a first character that ordinary text never has: the byte order mark itself
//! for UTF-8, and a Unicode noncharacter otherwise. The editor hides it, so editing a file makes it plain UTF-8.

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
    /// A code page, such as CP949 or Windows-1252.
    CodePage,
}

/// The text of a project file that was decoded from `encoding`, marked if Redis or Compose cannot read that.
pub fn mark_encoding(path: &str, encoding: Encoding, mut text: String) -> String {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    match (extension, encoding) {
        // A listing of nodes is read by Slotlab alone.
        ("conf", _) if name.starts_with("nodes") => {}
        ("conf" | "env", Encoding::Utf16) => text.insert(0, UTF16),
        ("conf", Encoding::Utf8Bom) => text.insert(0, UTF8_BOM),
        ("yml" | "yaml", Encoding::CodePage) => text.insert(0, CODE_PAGE),
        _ => {}
    }
    text
}

/// The encoding that a text is marked with, and the text without the mark.
pub fn split_encoding(text: &str) -> (Encoding, &str) {
    let marks =
        [(UTF8_BOM, Encoding::Utf8Bom), (UTF16, Encoding::Utf16), (CODE_PAGE, Encoding::CodePage)];
    let marked =
        marks.into_iter().find_map(|(mark, encoding)| Some((encoding, text.strip_prefix(mark)?)));
    marked.unwrap_or((Encoding::Utf8, text))
}
