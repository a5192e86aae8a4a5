//! Saved mail. The files were written by Python's `email` and `mailbox`.

use slotlab_upload_reader::read;

fn link(name: &str) -> String {
    format!("https://example.org/slotlab/#handin=1.{name}{}", "x".repeat(80))
}

#[test]
fn every_part_of_a_saved_mail_is_decoded_once() {
    for (file, names) in [
        ("quoted-printable.eml", &["Ada"][..]),
        // A body in EUC-KR, a file in UTF-16, a picture and a forwarded mail.
        ("attachments.eml", &["Ada", "Bob", "Cy"]),
        ("class.mbox", &["Ada", "Bob", "Cy"]),
    ] {
        let bytes = std::fs::read(format!("../../tests/testdata/uploads/{file}")).expect("a mail");
        let text = read(file, &bytes).remove(0).text.expect("a text");
        let links: Vec<_> = text.split_whitespace().filter(|it| it.contains("handin")).collect();
        assert_eq!(links, Vec::from_iter(names.iter().map(|name| link(name))), "{text}");
        assert!(text.contains("From: ada@example.org") && text.contains("과제입니다"), "{text}");
    }
}

#[test]
fn other_text_is_not_changed() {
    for text in ["From Ada: a=3D\nFrom Bob: b=\n\nc\n", "services:\n  a: b=3D\n\nc: d\n", "From "] {
        assert_eq!(read("a.txt", text.as_bytes())[0].text.as_deref(), Ok(text));
    }
}
