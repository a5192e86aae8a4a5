//! The one place where a file's bytes become text: `chardetng` picks the encoding, and `encoding_rs` decodes it.
//!
//! Line endings are kept, because they matter in a shell script.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use slotlab_common::model::files::{self, UploadError, mark_encoding};

/// A text, and how it was encoded.
#[derive(Debug)]
pub struct Decoded {
    /// The text, without a byte order mark.
    pub text: String,
    pub(crate) encoding: &'static Encoding,
    has_bom: bool,
}

impl Decoded {
    /// The standard name of its encoding, such as `Shift_JIS`, unless that is UTF-8.
    pub fn encoding_name(&self) -> Option<&'static str> {
        (self.encoding != UTF_8).then(|| self.encoding.name())
    }

    /// The text as a file of a project, which is marked if Redis or Compose cannot read its encoding.
    pub fn into_project_file(self, path: &str) -> String {
        let encoding = match (self.encoding == UTF_8, self.has_bom) {
            (true, false) => files::Encoding::Utf8,
            (true, true) => files::Encoding::Utf8Bom,
            (false, true) => files::Encoding::Utf16,
            (false, false) => files::Encoding::CodePage,
        };
        mark_encoding(path, encoding, self.text)
    }
}

/// Decodes bytes that are known to be text, such as a file's name.
pub fn decode(bytes: &[u8]) -> Decoded {
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let encoding = marked.unwrap_or_else(|| detect(bytes));
    Decoded { text: encoding.decode(bytes).0.into_owned(), encoding, has_bom: marked.is_some() }
}

/// Decodes the content of a file.
///
/// # Errors
/// [`UploadError::NotText`] for binary data, and [`UploadError::Utf16WithoutBom`].
pub fn decode_text(bytes: &[u8]) -> Result<Decoded, UploadError> {
    if Encoding::for_bom(bytes).is_none() && is_binary(bytes) {
        let is_utf16 = [UTF_16LE, UTF_16BE].into_iter().any(|it| is_plain_text(bytes, it));
        return Err(if is_utf16 { UploadError::Utf16WithoutBom } else { UploadError::NotText });
    }
    Some(decode(bytes)).filter(|it| !it.text.contains('\0')).ok_or(UploadError::NotText)
}

fn detect(bytes: &[u8]) -> &'static Encoding {
    // The detector gives the same answer, but only after scoring every byte in 26 other encodings.
    if str::from_utf8(bytes).is_ok() {
        return UTF_8;
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    // No hint from the user's language: with `kr`, Shift JIS, GBK and Western names are all read as Korean.
    detector.guess(None, Utf8Detection::Allow)
}

/// Any bytes are valid in some code page, so the detector cannot tell. Editors and terminal logs write none of these
/// control characters.
fn is_binary(bytes: &[u8]) -> bool {
    bytes.contains(&0)
        || (str::from_utf8(bytes).is_err() && bytes.iter().any(|byte| matches!(byte, 1..=6)))
}

/// Whether the bytes are ASCII or lines of text in this encoding. It only chooses the reason for a refusal.
fn is_plain_text(bytes: &[u8], encoding: &'static Encoding) -> bool {
    encoding.decode_without_bom_handling_and_without_replacement(bytes).is_some_and(|text| {
        (text.is_ascii() || text.contains(['\n', '\r']))
            && text.chars().all(|it| !it.is_control() || it.is_ascii_whitespace())
    })
}
