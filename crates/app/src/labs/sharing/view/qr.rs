//! Renders a URL as a QR code, so that an audience can open a projected link on their phones.

use qrcodegen::{QrCode, QrCodeEcc};
use slotlab_common::i18n::{Lang, text};
use slotlab_ui_protocol::view::qr::QrCodeView;
use std::fmt::Write;

/// The maximum URL length. Longer ones make modules too small to scan from the back of a room.
const MAX_URL_LENGTH: usize = 900;

/// The code of an address; None if it is too long.
pub fn of(address: &str) -> Option<QrCodeView> {
    /// The quiet zone that the QR standard requires, in modules.
    const QUIET: i32 = 4;
    let short = Some(address).filter(|address| address.len() <= MAX_URL_LENGTH)?;
    let code = QrCode::encode_text(short, QrCodeEcc::Low).ok()?;
    let mut path = String::new();
    for y in 0..code.size() {
        let mut x = 0;
        while x < code.size() {
            let length = (x..code.size()).take_while(|x| code.get_module(*x, y)).count() as i32;
            if length != 0 {
                // Writing to a string cannot fail.
                _ = write!(path, "M{} {}h{length}v1h-{length}z", x + QUIET, y + QUIET);
            }
            x += length.max(1);
        }
    }
    Some(QrCodeView { side: code.size() + 2 * QUIET, path })
}

/// Why an address has no code, to show in its place; None if it has one.
pub(crate) fn missing_reason(lang: Lang, address: &str) -> Option<String> {
    let args = [("count", address.len().into()), ("most", MAX_URL_LENGTH.into())];
    (MAX_URL_LENGTH < address.len()).then(|| text(lang, "qr-too-long", &args))
}

#[cfg(test)]
mod tests {
    use super::{Lang, MAX_URL_LENGTH, missing_reason, of};

    #[test]
    fn an_address_has_either_a_code_or_a_reason() {
        let (longest, longer) = ("a".repeat(MAX_URL_LENGTH), "a".repeat(MAX_URL_LENGTH + 1));
        assert!(of(&longest).is_some() && of(&longer).is_none());
        for lang in Lang::ALL {
            assert_eq!(missing_reason(lang, &longest), None);
            assert!(missing_reason(lang, &longer).is_some_and(|why| why.contains("901")));
        }
    }

    #[test]
    fn a_short_address_has_a_code_and_a_long_one_has_none() {
        let code = of("https://x.org/#exercise=two-masters").expect("it is short");
        // The finder pattern in the corner begins with seven dark squares.
        assert!(code.path.starts_with("M4 4h7v1h-7z"), "{}", code.path);
        assert_eq!(of(&"a".repeat(2000)), None);
    }
}
