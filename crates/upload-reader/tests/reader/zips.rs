//! Zips from different tools, damaged ones, and the limits.

use super::{listed, utf16, zipped};
use slotlab_common::model::files::{Upload, UploadError, zip};
use slotlab_upload_reader::UploadBatch;

const CRC32: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);
/// 김철수 and 이영희.
const KIM: &[u8] = b"\xb1\xe8\xc3\xb6\xbc\xf6";
const LEE: &[u8] = b"\xc0\xcc\xbf\xb5\xc8\xf1";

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
    // Python's zipfile, with names in CP949 as Korean Windows writes them.
    assert_eq!(read("cp949.zip"), ["z/과제/김철수.txt: one", "z/과제/이영희.txt: two"]);
    // Python's zipfile: `writestr` twice with one name.
    assert_eq!(read("repeated.zip"), ["z/ada.txt: two", "z! RepeatedNames"]);
    // Python's zipfile: a stored zip inside another, which is cut after it.
    assert_eq!(read("cut-after-inner.zip"), ["z! Damaged"]);
    assert_eq!(read("password.zip"), ["z/ada.txt! Encrypted"]);
    assert_eq!(read("bzip2.zip"), ["z/ada.txt! UnsupportedCompression"]);
}

#[test]
fn every_entry_of_a_download_is_kept_or_listed() {
    let inner = zipped(&[("a.txt", &utf16("\u{feff}three", u16::to_le_bytes))]);
    let all = zipped(&[
        ("ada/", b""),
        ("ada/a.txt", b"one"),
        ("ada/b.txt", b"two"),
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
            "all.zip/ada/b.txt: two",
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
        assert_eq!(listed("z", &whole[..at]), ["z! Damaged"]);
        for mask in [0x01, 0x5a, 0xff] {
            let mut broken = whole.clone();
            broken[at] ^= mask;
            let read = slotlab_upload_reader::read("z", &broken);
            assert!(read.len() == 2 || read[0].text == Err(UploadError::Damaged), "{at}: {read:?}");
            assert!(read.iter().flat_map(|it| &it.text).all(|text| text == "one one one one"));
        }
    }
}

#[test]
fn a_class_of_a_thousand_fits_and_the_limits_name_the_file() {
    let one = zipped(&[("handin.txt", b"work")]);
    let class: Vec<_> = (0..1000).map(|nth| (format!("{nth}/work.zip"), &one)).collect();
    let read = slotlab_upload_reader::read("class.zip", &zip(&class));
    assert_eq!(read.iter().filter(|upload| upload.text.as_deref() == Ok("work")).count(), 1000);

    let deep = (0..3).fold(one, |inner, _| zipped(&[("z", &inner)]));
    assert_eq!(listed("z", &deep), ["z/z/z/z! TooDeep"]);

    let mut batch = UploadBatch::default();
    assert!(batch.admit("class.zip", 200 << 20) && !batch.admit("video.mp4", 200 << 20));
    (0..10_005).for_each(|nth| batch.add(&nth.to_string(), b"x"));
    let read = batch.finish();
    assert_eq!(read[0], Upload::of_error("video.mp4", UploadError::TooLarge));
    assert_eq!(read[10_000..], [Upload::of_error("9999", UploadError::TooManyFiles)]);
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
