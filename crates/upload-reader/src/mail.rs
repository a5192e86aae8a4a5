//! Decodes the base64 and quoted-printable parts of saved mail (`.eml` and mbox), with `mail-parser`.
//!
//! Everything else stays in its place, so that a link is found wherever it stands, also in a header.

use crate::text::decode_text;
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{Encoding, MessageParser};

/// How deeply mails may be attached to each other.
const MAX_DEPTH: usize = 4;

/// The text with its parts decoded if it is a mail or a mailbox, and otherwise unchanged.
pub(crate) fn decode_parts(text: String) -> String {
    let mailbox = text.strip_prefix("From ").and_then(|rest| rest.split_once('\n'));
    match mailbox {
        Some((_, first)) if is_mime(first) => MessageIterator::new(text.as_bytes())
            .flatten()
            .map(|mail| decode_mail(&String::from_utf8_lossy(mail.contents()), 0))
            .collect(),
        None if is_mime(&text) => decode_mail(&text, 0),
        _ => text,
    }
}

fn is_mime(text: &str) -> bool {
    MessageParser::new().parse_headers(text).is_some_and(|mail| {
        mail.mime_version().is_some() || mail.root_part().content_transfer_encoding().is_some()
    })
}

fn decode_mail(text: &str, depth: usize) -> String {
    let Some(mail) = MessageParser::new().parse(text).filter(|_| depth <= MAX_DEPTH) else {
        return text.to_owned();
    };
    let (mut decoded, mut copied) = (String::new(), 0);
    for part in mail.root().parts().filter(|part| !part.is_multipart()) {
        let is_encoded = part.is_message() || part.encoding() != Encoding::None;
        let before = text.get(copied..part.offset_body() as usize);
        let Some(before) = before.filter(|_| is_encoded) else { continue };
        let (body, problems) = part.decoded_checked();
        // A binary attachment has no links.
        let body = decode_text(&body).map(|it| it.text).unwrap_or_default();
        decoded += before;
        decoded += &if part.is_message() { decode_mail(&body, depth + 1) } else { body };
        decoded.push('\n');
        // What is not valid base64 may be plain text, such as a mailing list's footer.
        let is_replaced = problems.is_empty() || part.encoding() != Encoding::Base64;
        copied = if is_replaced { part.offset_end() } else { part.offset_body() } as usize;
    }
    decoded + text.get(copied..).unwrap_or_default()
}
