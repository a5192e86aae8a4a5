//! Files that users bring: every encoding is decoded, and every file is either read or named with a reason.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::{Upload, UploadBatch, UploadError, decode_text, zip};
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::{Dialog, Page};

const COMPOSE: &str = "services:\n  mine:\n    image: redis:7.0\n";
const CRC32: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);
/// 김철수 and 이영희.
const KIM: &[u8] = b"\xb1\xe8\xc3\xb6\xbc\xf6";
const LEE: &[u8] = b"\xc0\xcc\xbf\xb5\xc8\xf1";

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    zip(&files.iter().map(|(path, bytes)| ((*path).to_owned(), *bytes)).collect::<Vec<_>>())
}

/// A zip of stored entries with these raw names and extra fields, and no UTF-8 flag.
fn legacy_zip(entries: &[(&[u8], &[u8])]) -> Vec<u8> {
    let (mut out, mut directory) = (Vec::new(), Vec::new());
    for (name, extra) in entries {
        let mut header = vec![20, 0, 0, 0, 0, 0, 0, 0, 0, 0];
        header.extend([CRC32.checksum(b"x"), 1, 1].map(u32::to_le_bytes).concat());
        header.extend([name.len() as u8, 0, extra.len() as u8, 0]);
        let offset = (out.len() as u32).to_le_bytes();
        directory
            .extend([&b"PK\x01\x02\x14\0"[..], &header, &[0; 10], &offset, name, extra].concat());
        out.extend([&b"PK\x03\x04"[..], &header, name, extra, b"x"].concat());
    }
    let count = [entries.len() as u8, 0];
    let place = [directory.len() as u32, out.len() as u32].map(u32::to_le_bytes).concat();
    [&out[..], &directory, b"PK\x05\x06\0\0\0\0", &count, &count, &place, &[0; 2]].concat()
}

/// The zip with other bytes at this offset of its first directory record.
fn patched(mut zip: Vec<u8>, offset: usize, bytes: &[u8]) -> Vec<u8> {
    let at = offset + zip.windows(4).position(|sign| sign == b"PK\x01\x02").expect("a record");
    zip[at..at + bytes.len()].copy_from_slice(bytes);
    zip
}

/// Each upload as `path: text` or `path! Error`.
fn listed(path: &str, bytes: &[u8]) -> Vec<String> {
    let line = |Upload { path, text, .. }| match text {
        Ok(text) => format!("{path}: {text}"),
        Err(error) => format!("{path}! {error:?}"),
    };
    Upload::read(path, bytes).into_iter().map(line).collect()
}

fn opened(files: &[(&str, &[u8])]) -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let uploads = files.iter().flat_map(|(path, bytes)| Upload::read(path, bytes));
    session.update(ProjectMessage::Uploads(uploads.collect()));
    session
}

#[test]
fn unicode_is_read_with_and_without_a_byte_order_mark() {
    for text in ["a", COMPOSE, "이름\r\n김철수\r\n가나다\r\n", "José 🙂\n"] {
        for marked in [text.to_owned(), format!("\u{feff}{text}")] {
            let (little, big) =
                (utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes));
            for bytes in [marked.as_bytes(), &little, &big] {
                assert_eq!(decode_text(bytes).as_deref(), Ok(text), "{bytes:x?}");
            }
        }
    }
    assert_eq!(decode_text(b"").as_deref(), Ok(""));
}

#[test]
fn korean_and_western_code_pages_are_told_apart() {
    for (bytes, text) in [
        (&[KIM, b",1\r\n", LEE, b",2\r\n"].concat()[..], "김철수,1\r\n이영희,2\r\n"),
        // The second syllable is in CP949 and not in EUC-KR.
        (b"\xb1\xe8\x8c\x63", "김똠"),
        (b"Jos\xe9,M\xfcller,\x80", "José,Müller,€"),
        // These three are valid CP949 as well.
        (b"don\x92t", "don’t"),
        (b"\xc1ngel Concei\xe7\xe3o", "Ángel Conceição"),
        (b"\xc4\xe4ni", "Ääni"),
        (&["김철수 이영희".as_bytes(), b"\xea"].concat(), "김철수 이영희\u{fffd}"),
    ] {
        assert_eq!(decode_text(bytes).as_deref(), Ok(text));
    }
}

#[test]
fn binary_files_are_not_mistaken_for_text() {
    assert!(decode_text(b"R\0\x01\x02").is_err(), "two valid UTF-16 characters are no text yet");
    let without_nul: Vec<u8> = (1..=255).collect();
    let picture = std::fs::read("../../docs/images/course.png").expect("a picture");
    for bytes in
        [&picture[..], &picture[1..], &without_nul, &[0; 64], b"REDIS0010\xfa\x09\0\x01\x02\x03"]
    {
        assert_eq!(decode_text(bytes), Err(UploadError::NotText));
    }
    let document = zipped(&[("[Content_Types].xml", b"<x/>"), ("xl/workbook.xml", b"<x/>")]);
    assert_eq!(listed("roster.xlsx", &document), ["roster.xlsx! NotText"]);
    assert_eq!(listed("a.7z", b"7z\xbc\xaf\x27\x1c"), ["a.7z! UnsupportedCompression"]);
    assert_eq!(listed("a.txt", b"PK is my name"), ["a.txt: PK is my name"]);
}

#[test]
fn names_in_a_zip_are_decoded() {
    // The third name is valid UTF-8 by chance.
    let korean = legacy_zip(&[(KIM, b""), (&[LEE, b"\\a"].concat(), b""), (b"\xc8\xab", b"")]);
    assert_eq!(listed("z", &korean), ["z/김철수: x", "z/이영희/a: x", "z/홍: x"]);
    assert_eq!(listed("z", &legacy_zip(&[("김철수".as_bytes(), b"")])), ["z/김철수: x"], "macOS");
    assert_eq!(listed("z", &legacy_zip(&[(b"M\x81ller", b"")])), ["z/Müller: x"], "code page 437");

    let crc = CRC32.checksum(b"?").to_le_bytes();
    let field = [&b"\x75\x70\x08\0\x01"[..], &crc, "김".as_bytes()].concat();
    let unicode = legacy_zip(&[(b"?", &field), (b"renamed", &field)]);
    assert_eq!(listed("z", &unicode), ["z/김: x", "z/renamed: x"]);
}

#[test]
fn zips_from_other_tools_are_read() {
    let read = |name| {
        listed("z", &std::fs::read(format!("../../tests/testdata/uploads/{name}")).expect("a zip"))
    };
    assert_eq!(read("zip64.zip"), ["z/ada.txt: one"]);
    assert_eq!(read("streamed.zip"), ["z/ada.txt: one"]);
    assert_eq!(read("password.zip"), ["z/ada.txt! Encrypted"]);
    assert_eq!(read("bzip2.zip"), ["z/ada.txt! UnsupportedCompression"]);
}

#[test]
fn every_entry_of_a_download_is_kept_or_listed() {
    let inner = zipped(&[("a.txt", &utf16("\u{feff}three", u16::to_le_bytes))]);
    let all = zipped(&[
        ("ada/", b""),
        ("ada/a.txt", b"one"),
        ("ada/a.txt", b"two"),
        ("__MACOSX/ada/._a.txt", b"\0"),
        ("ada/Thumbs.db", b"\0"),
        ("bob.zip", &inner),
        ("cut.zip", &inner[..inner.len() - 30]),
        ("empty.zip", &zipped(&[])),
        ("photo.png", b"\x89PNG\0\0\0"),
    ]);
    assert_eq!(
        listed("all.zip", &all),
        [
            "all.zip/ada/a.txt: one",
            "all.zip/ada/a.txt: two",
            "all.zip/bob.zip/a.txt: three",
            "all.zip/cut.zip! Damaged",
            "all.zip/empty.zip! EmptyArchive",
            "all.zip/photo.png! NotText",
        ]
    );
}

#[test]
fn a_bad_entry_does_not_affect_the_next() {
    let two = zipped(&[("a", b"one"), ("b", b"two")]);
    for (offset, bytes, error) in [
        (16, &[1, 2, 3, 4], "Damaged"),
        (24, &[1, 0, 0, 0], "Damaged"),
        (24, &[0, 0, 0, 0x7f], "TooLarge"),
        (42, &[0, 0, 0, 0x7f], "Damaged"),
    ] {
        let read = listed("z", &patched(two.clone(), offset, bytes));
        assert_eq!(read, [&format!("z/a! {error}"), "z/b: two"]);
    }
}

#[test]
fn no_damage_makes_a_file_vanish_or_changes_its_text() {
    let whole = zipped(&[("a", b"one one one one"), ("b", b"one one one one")]);
    for at in 4..whole.len() {
        assert_eq!(listed("z", &whole[..at]).len(), if at < whole.len() - 2 { 1 } else { 2 });
        for mask in [0x01, 0x5a, 0xff] {
            let mut broken = whole.clone();
            broken[at] ^= mask;
            let read = Upload::read("z", &broken);
            assert!(read.len() == 2 || read[0].text == Err(UploadError::Damaged), "{at}: {read:?}");
            assert!(read.iter().flat_map(|it| &it.text).all(|text| text == "one one one one"));
        }
    }
}

#[test]
fn a_class_of_a_thousand_fits_and_the_limits_name_the_file() {
    let one = zipped(&[("handin.txt", b"work")]);
    let class: Vec<_> = (0..1000).map(|nth| (format!("{nth}/work.zip"), &one)).collect();
    let read = Upload::read("class.zip", &zip(&class));
    assert_eq!(read.iter().filter(|upload| upload.text.as_deref() == Ok("work")).count(), 1000);

    let deep = (0..3).fold(one, |inner, _| zipped(&[("z", &inner)]));
    assert_eq!(listed("z", &deep), ["z/z/z/z! TooDeep"]);

    let mut batch = UploadBatch::default();
    assert!(batch.admit("class.zip", 200 << 20) && !batch.admit("video.mp4", 200 << 20));
    (0..10_005).for_each(|nth| batch.add(&nth.to_string(), b"x"));
    let read = batch.finish();
    assert_eq!(
        read[0],
        Upload { path: "video.mp4".into(), text: Err(UploadError::TooLarge), modified: None }
    );
    assert_eq!(
        read[10_000..],
        [Upload { path: "9999".into(), text: Err(UploadError::TooManyFiles), modified: None }]
    );
}

#[test]
fn large_entries_do_not_crowd_out_small_ones() {
    let large = patched(zipped(&[("large", b"x")]), 24, &(30_u32 << 20).to_le_bytes());
    let mut batch = UploadBatch::default();
    (0..20).for_each(|_| batch.add("a.zip", &large));
    batch.add("b.zip", &zipped(&[("small", b"work")]));
    let read = batch.finish();
    assert_eq!(read[19].text, Err(UploadError::BatchTooLarge));
    assert_eq!(read[20].text.as_deref(), Ok("work"));
}

#[test]
fn a_zipped_project_in_utf16_opens_and_skipped_files_are_named() {
    let compose = utf16(&format!("\u{feff}{COMPOSE}"), u16::to_le_bytes);
    let project = zipped(&[("compose.yaml", &compose), ("dump.rdb", b"\0"), ("../up.conf", b"")]);
    let mut session = opened(&[("lab.zip", &project), ("a.conf", b"1"), ("a.conf", b"2")]);
    let files: Vec<_> = session.editor.files().iter().collect();
    assert_eq!(files, [("a.conf", "1"), ("compose.yaml", COMPOSE)]);
    assert_eq!(
        view::of(&session).notice.expect("a warning"),
        "3 files were skipped: a.conf (another file has the same path); lab.zip/dump.rdb (not a text file); \
         lab.zip/../up.conf (its path is outside the project)."
    );
    session.update(PageMessage::Lang(Lang::Ko));
    assert!(view::of(&session).notice.is_some_and(|notice| notice.contains("파일 3개")));
    session.update(PageMessage::Dismiss);
    assert_eq!(view::of(&session).notice, None);
}

#[test]
fn a_folder_over_the_project_limit_keeps_its_top_and_says_so() {
    let names: Vec<String> = (0..210).map(|nth| format!("lab/src/{nth}")).collect();
    let mut files: Vec<(&str, &[u8])> = names.iter().map(|name| (&**name, &b"x"[..])).collect();
    files.push(("lab/compose.yaml", COMPOSE.as_bytes()));
    let session = opened(&files);
    assert_eq!(session.editor.files().get("compose.yaml"), Some(COMPOSE));
    let notice = view::of(&session).notice.expect("a warning");
    assert!(notice.starts_with("11 files were skipped: lab/src/199,"), "{notice}");
    assert!(notice.contains("and 6 more (over the limit of 200 files"), "{notice}");
}

#[test]
fn the_warning_outlasts_the_opening_of_a_run() {
    let run =
        std::fs::read_to_string("../../tests/stored/741d0831/recording-page.json").expect("a run");
    let mut session = opened(&[("run.json", &utf16(&run, u16::to_be_bytes)), ("a.png", b"\0")]);
    while session.is_opening() {
        session.update(Message::Frame { elapsed: 0 });
    }
    assert!(session.sharing.shared_run.is_some(), "the run is open");
    assert!(view::of(&session).notice.is_some_and(|notice| notice.contains("a.png")));
}

#[test]
fn nothing_readable_leaves_the_lab_alone_and_the_classroom_gets_its_own_files() {
    let mut session = opened(&[]);
    assert!(view::of(&session).notice.is_some_and(|notice| notice.contains("no files")));
    session.update(PageMessage::Dismiss);
    session.update(PageMessage::Dialog(Some(Dialog::Classroom)));
    session.update(ProjectMessage::Uploads(Upload::read("compose.yaml", COMPOSE.as_bytes())));
    assert_eq!(session.page.dialog, Some(Dialog::Classroom));
    assert_eq!(session.editor.files(), Editor::tutorial().files());
}
