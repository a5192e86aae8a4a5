//! Detects the encoding of a text file and decodes it.
//!
//! In order: a byte order mark, UTF-16 without one, UTF-8, CP949 (Korean Windows), Windows-1252. Line endings are
//! kept, because they matter in a shell script. The CP949 table is too large for the page's wasm, so there the
//! host supplies the decoder ([`set_cp949_decoder`]).

use super::UploadError;
use std::sync::OnceLock;

/// Windows-1252's characters for 0x80 to 0x9F; the other bytes are their own code points.
const WINDOWS_1252: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";

static CP949_DECODER: OnceLock<fn(&[u8]) -> String> = OnceLock::new();

/// Supplies the CP949 decoder of a wasm program; native programs have one built in. Only the first call has an effect.
pub fn set_cp949_decoder(decoder: fn(&[u8]) -> String) {
    CP949_DECODER.get_or_init(|| decoder);
}

/// Decodes a text file, detecting UTF-8, UTF-16, CP949 or Windows-1252.
///
/// A byte order mark is removed, and line endings are kept. On wasm32, CP949 is not built in.
///
/// # Errors
/// [`UploadError::NotText`] for binary data.
pub fn decode_text(bytes: &[u8]) -> Result<String, UploadError> {
    let text = match bytes {
        [0xef, 0xbb, 0xbf, rest @ ..] => Some(String::from_utf8_lossy(rest).into_owned()),
        [0xff, 0xfe, rest @ ..] => Some(utf16(rest, u16::from_le_bytes)),
        [0xfe, 0xff, rest @ ..] => Some(utf16(rest, u16::from_be_bytes)),
        _ if bytes.contains(&0) => utf16_without_bom(bytes),
        _ => str::from_utf8(bytes).ok().map(str::to_owned).or_else(|| decode_legacy(bytes)),
    };
    text.filter(|text| !text.contains('\0')).ok_or(UploadError::NotText)
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> String {
    let units = bytes.as_chunks().0.iter().map(|pair| unit(*pair));
    char::decode_utf16(units).map(|c| c.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
}

/// Decodes UTF-16 without a byte order mark, or returns `None` for binary data. It picks the byte order that gives more
/// ASCII, since even Korean text has ASCII spaces and line ends.
fn utf16_without_bom(bytes: &[u8]) -> Option<String> {
    /// A binary file is recognised by its beginning, without decoding all of it.
    const SAMPLE_BYTES: usize = 4096;
    let sample = &bytes[..bytes.len().min(SAMPLE_BYTES)];
    let ascii_count = |unit| utf16(sample, unit).bytes().filter(u8::is_ascii).count();
    let (little, big) = (ascii_count(u16::from_le_bytes), ascii_count(u16::from_be_bytes));
    let unit = if little < big { u16::from_be_bytes } else { u16::from_le_bytes };
    let start = utf16(sample, unit);
    // A few binary bytes can pass every other test.
    let has_words = start.is_ascii() || start.contains([' ', '\t', '\n']);
    let is_text = bytes.len().is_multiple_of(2)
        && has_words
        && sample.len() / 2 <= 10 * little.max(big)
        && !start.bytes().any(is_binary);
    is_text.then(|| utf16(bytes, unit))
}

/// Decodes text that is not valid UTF-8. `None` if it is binary.
fn decode_legacy(bytes: &[u8]) -> Option<String> {
    // One in ten random bytes is such a control character.
    if bytes.len() < 50 * bytes.iter().filter(|byte| is_binary(**byte)).count() {
        return None;
    }
    if is_damaged_utf8(bytes) {
        return Some(String::from_utf8_lossy(bytes).into_owned());
    }
    let korean = is_cp949(bytes).then(|| cp949(bytes)).flatten();
    Some(korean.unwrap_or_else(|| single_byte(bytes, WINDOWS_1252)))
}

/// A control character that neither editors nor terminal logs contain.
fn is_binary(byte: u8) -> bool {
    matches!(byte, 0..=6 | 0x0e..=0x19 | 0x1c..=0x1f)
}

/// Whether the bytes are UTF-8 with a few invalid sequences, so that one broken character does not garble the rest.
/// Text in a legacy encoding forms valid UTF-8 only occasionally.
fn is_damaged_utf8(bytes: &[u8]) -> bool {
    let (mut valid, mut invalid) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        valid += chunk.valid().chars().filter(|c| !c.is_ascii()).count();
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    3 * invalid < valid
}

/// Whether the bytes are more likely CP949 (Korean) than Windows-1252. Validity is not enough: Windows-1252's `’t` is a
/// valid but rare syllable. So at least half of the non-ASCII characters must be common ones (KS X 1001's symbols and
/// syllables).
pub(super) fn is_cp949(bytes: &[u8]) -> bool {
    let (mut rest, mut common, mut other) = (bytes, 0, 0);
    loop {
        rest = match rest {
            [] => return 0 < common && other <= common,
            [0..=0x7f, rest @ ..] => rest,
            [0xa1..=0xc8, 0xa1..=0xfe, rest @ ..] => {
                // Before a Latin letter it may be two accented ones, as in "Ääni".
                common += usize::from(!rest.first().is_some_and(u8::is_ascii_alphabetic));
                rest
            }
            [_, 0x80..=0xff, rest @ ..] | [_, rest @ ..] => {
                other += 1;
                rest
            }
        };
    }
}

/// Decodes CP949. `None` in a wasm program that has no decoder.
pub(super) fn cp949(bytes: &[u8]) -> Option<String> {
    if let Some(decode) = CP949_DECODER.get() {
        return Some(decode(bytes));
    }
    // The Encoding Standard's EUC-KR is CP949.
    #[cfg(not(target_arch = "wasm32"))]
    return Some(encoding_rs::EUC_KR.decode_without_bom_handling(bytes).0.into_owned());
    #[cfg(target_arch = "wasm32")]
    None
}

/// Decodes a code page whose characters from 0x80 on are `high`, and Latin-1 where that ends.
pub(super) fn single_byte(bytes: &[u8], high: &str) -> String {
    let high: Vec<char> = high.chars().collect();
    let mapped = |byte: u8| high.get(usize::from(byte.checked_sub(0x80)?)).copied();
    bytes.iter().map(|&byte| mapped(byte).unwrap_or(char::from(byte))).collect()
}
