//! Encodings, and binary files.

use super::{listed, utf16, zipped};
use slotlab_common::model::files::{Encoding, UploadError, split_encoding};
use slotlab_upload_reader::read;

fn text_of(bytes: &[u8]) -> Result<String, UploadError> {
    read("a.txt", bytes).remove(0).text
}

#[test]
fn utf16_needs_a_byte_order_mark_and_utf8_does_not() {
    for text in ["a", "services:\n  mine:\n", "이름\r\n김철수\r\n가나다\r\n", "José 🙂\n"]
    {
        let marked = format!("\u{feff}{text}");
        for bytes in [text, &marked].map(str::as_bytes) {
            assert_eq!(text_of(bytes).as_deref(), Ok(text));
            assert_eq!(read("a.txt", bytes)[0].encoding, None);
        }
        for order in [u16::to_le_bytes, u16::to_be_bytes] {
            assert_eq!(text_of(&utf16(&marked, order)).as_deref(), Ok(text));
            assert_eq!(text_of(&utf16(text, order)), Err(UploadError::Utf16WithoutBom), "{text}");
        }
    }
    assert_eq!(text_of(b"").as_deref(), Ok(""));
}

/// The bytes are from `iconv`.
#[test]
fn other_encodings_are_detected_and_named() {
    for (bytes, encoding, text) in [
        (
            b"\xc0\xcc\xb8\xa7,\xc7\xd0\xb9\xf8\r\n\xb1\xe8\xc3\xb6\xbc\xf6,1\r\n\xb9\xda\x8cc\xc0\xcc,2\r\n".as_slice(),
            "EUC-KR",
            "이름,학번\r\n김철수,1\r\n박똠이,2\r\n",
        ),
        (
            b"Name\r\n\xc3\xd6\xc1\xf6\xbf\xec\r\n",
            "EUC-KR",
            "Name\r\n최지우\r\n",
        ),
        (
            b"Jos\xe9,M\xfcller,\x80",
            "windows-1252",
            "José,Müller,€",
        ),
        (
            b"don\x92t",
            "windows-1252",
            "don’t",
        ),
        (
            b"\xc1ngel Concei\xe7\xe3o",
            "windows-1252",
            "Ángel Conceição",
        ),
        (
            b"\xc4\xe4ni",
            "windows-1252",
            "Ääni",
        ),
        (
            b"\x8eR\x93c\x91\xbe\x98Y\r\n\x8d\xb2\x93\xa1\x89\xd4\x8eq\r\n",
            "Shift_JIS",
            "山田太郎\r\n佐藤花子\r\n",
        ),
        (
            b"\xcd\xf5\xd0\xa1\xc3\xf7\r\n\xd5\xc5\xce\xb0\r\n",
            "GBK",
            "王小明\r\n张伟\r\n",
        ),
        (
            b"\xa3ukasz Wa\xb3\xeasa",
            "windows-1250",
            "Łukasz Wałęsa",
        ),
        (
            b"\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2",
            "windows-1251",
            "Иван Петров",
        ),
        (
            b"\xff\xfe@\xae\xa0\xcc\x18\xc2\t\x001\x00\r\x00\n\x00",
            "UTF-16LE",
            "김철수\t1\r\n",
        ),
    ] {
        let upload = read("a.csv", bytes).remove(0);
        assert_eq!((upload.text.as_deref(), upload.encoding.as_deref()), (Ok(text), Some(encoding)));
    }
}

#[test]
fn a_project_file_is_marked_with_an_encoding_that_its_program_refuses() {
    for (path, bytes, encoding) in [
        ("redis.conf", &b"\xef\xbb\xbfa"[..], Encoding::Utf8Bom),
        (".env", b"\xff\xfea\0", Encoding::Utf16),
        ("compose.yaml", b"# Jos\xe9", Encoding::CodePage),
        ("compose.yaml", b"\xff\xfea\0", Encoding::Utf8),
        ("nodes.conf", b"\xff\xfea\0", Encoding::Utf8),
    ] {
        let text = read(path, bytes).remove(0).text.expect("a text");
        assert_eq!(split_encoding(&text).0, encoding, "{path}");
    }
}

#[test]
fn binary_files_are_not_mistaken_for_text() {
    assert!(text_of(b"R\0\x01\x02").is_err(), "two valid UTF-16 characters are no text yet");
    let without_nul: Vec<u8> = (1..=255).collect();
    let picture = std::fs::read("../../docs/images/course.png").expect("a picture");
    for bytes in
        [&picture[..], &picture[1..], &without_nul, &[0; 64], b"REDIS0010\xfa\x09\0\x01\x02\x03"]
    {
        assert_eq!(text_of(bytes), Err(UploadError::NotText));
    }
    let document = zipped(&[("[Content_Types].xml", b"<x/>"), ("word/document.xml", b"<x/>")]);
    assert_eq!(listed("roster.docx", &document), ["roster.docx! NotText"]);
    assert_eq!(listed("a.7z", b"7z\xbc\xaf\x27\x1c"), ["a.7z! UnsupportedCompression"]);
    assert_eq!(listed("a.txt", b"PK is my name"), ["a.txt: PK is my name"]);
}
