//! Finds students' hand-in links in text that went through email or chat.
//!
//! Line wrapping, quote marks, percent-encoding, quoted-printable, base64 MIME parts and HTML are undone first.
//! Invariant: anything that begins like a hand-in is returned, readable or not.

use super::hand_in::{HAND_IN, HandInError, MAX_TEXT_BYTES};
use super::submission::Submission;
use base64::prelude::{BASE64_STANDARD, Engine};

/// A hand-in link in a text.
#[derive(Debug)]
pub(crate) struct FoundLink {
    /// The line in which it begins, from 1.
    pub(crate) line: usize,
    /// The words before it, which in a chat name the sender.
    pub(crate) context: String,
    /// Its first characters.
    pub(crate) start: String,
    pub(crate) submission: Result<Submission, HandInError>,
}

const WORD: &str = "handin";
/// The spellings of the `=` after [`WORD`], each with the prefix of the hex escapes in the rest of such a link.
const SEPARATORS: [(&str, &str); 10] = [
    ("==3D", "="),
    ("=3D", "="),
    ("=", "%"),
    ("%3D", "%"),
    ("%253D", "%25"),
    ("-3D", "-"),
    ("&#61;", "%"),
    ("&#x3D;", "%"),
    ("&equals;", "%"),
    ("\\u003d", "%"),
];
/// Markup that mail programs put into long words.
const BREAK_TAGS: [&str; 6] = ["<wbr>", "<wbr/>", "<wbr />", "<br>", "<br/>", "<br />"];
const START_CHARS: usize = 20;
const CONTEXT_CHARS: usize = 40;

/// The hand-in links in a text, in their order.
pub(crate) fn find_links(text: &str) -> Vec<FoundLink> {
    let mut found = scan(text);
    found.extend(base64_parts(text).iter().flat_map(|part| scan(part)));
    found
}

fn scan(text: &str) -> Vec<FoundLink> {
    let text =
        BREAK_TAGS.iter().fold(text.replace("\r\n", "\n"), |text, tag| text.replace(tag, ""));
    let lines: Vec<&str> = text.split(['\n', '\r']).collect();
    let (joined, line_starts) = join(&lines);
    let marks: Vec<(usize, usize, &str)> =
        joined.match_indices(WORD).filter_map(|(at, _)| mark(&joined, at)).collect();
    let link = |(nth, &(at, payload_at, escape)): (usize, &(usize, usize, &str))| {
        let end = marks.get(nth + 1).map_or(joined.len(), |next| next.0);
        let link = format!("{HAND_IN}{}", payload(&joined[payload_at..end], escape));
        let line = line_starts.partition_point(|start| *start <= at);
        FoundLink {
            line,
            context: context(&lines[..line]),
            start: link.chars().take(START_CHARS).collect(),
            submission: Submission::read(&padded(link)),
        }
    };
    marks.iter().enumerate().map(link).collect()
}

/// The lines as one word without quote marks, and where each line starts in it.
fn join(lines: &[&str]) -> (String, Vec<usize>) {
    let is_invisible = |c: char| {
        c.is_whitespace()
            || matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
    };
    let (mut joined, mut starts) = (String::new(), Vec::new());
    for line in lines {
        starts.push(joined.len());
        let line = line.trim_start_matches(|c| c == '>' || c == '|' || is_invisible(c));
        joined.extend(line.chars().filter(|c| !is_invisible(*c)));
        // The soft line break of quoted-printable.
        if joined.ends_with('=') && !joined.ends_with(HAND_IN) {
            joined.pop();
        }
    }
    (joined, starts)
}

/// If a link begins at `at`, returns that offset, the offset of its payload, and its escape prefix.
fn mark(text: &str, at: usize) -> Option<(usize, usize, &'static str)> {
    let rest = &text[at + WORD.len()..];
    let follows = |(separator, _): &&(&str, &str)| {
        rest.get(..separator.len()).is_some_and(|start| start.eq_ignore_ascii_case(separator))
    };
    let (separator, escape) = SEPARATORS.iter().find(follows)?;
    Some((at, at + WORD.len() + separator.len(), escape))
}

/// The version, its dot and the base64url characters at the start of `rest`.
fn payload(mut rest: &str, escape: &str) -> String {
    let (mut payload, mut has_dot) = (String::new(), false);
    while let Some(first) = rest.chars().next().filter(|_| payload.len() <= MAX_TEXT_BYTES) {
        let hex = rest.strip_prefix(escape).and_then(|rest| rest.get(..2));
        let (c, length) = match hex.and_then(|hex| u8::from_str_radix(hex, 16).ok()) {
            Some(byte) => (char::from(byte), escape.len() + 2),
            None => (first, first.len_utf8()),
        };
        rest = &rest[length..];
        match c {
            '.' if !has_dot => has_dot = true,
            '-' | '_' | '0'..='9' | 'a'..='z' | 'A'..='Z' => {}
            // A link that was wrapped and then percent-encoded.
            '\r' | '\n' | ' ' => continue,
            _ => break,
        }
        payload.push(c);
    }
    payload
}

/// Joining lines appends the following words to a link. zlib stops at the end of its stream, so they only have to
/// be valid base64.
fn padded(mut link: String) -> String {
    let length = link.split_once('.').map_or(0, |(_, packed)| packed.len());
    link.push_str(&"AAA"[..length.next_multiple_of(4) - length]);
    link
}

/// The words before the link in the last of these lines, or else the line before it.
fn context(lines: &[&str]) -> String {
    let words = |line: &str| {
        let is_prose = |word: &&str| !word.contains(WORD) && !word.contains("://");
        let words = line.split_whitespace().filter(|word| *word != ">").take_while(is_prose);
        words.take(CONTEXT_CHARS).collect::<Vec<_>>().join(" ")
    };
    let is_short = |line: &str| line.chars().nth(CONTEXT_CHARS).is_none() && !line.contains(WORD);
    let context = match lines {
        [.., before, link_line] if words(link_line).is_empty() && is_short(before) => words(before),
        [.., link_line] => words(link_line),
        [] => String::new(),
    };
    context.chars().take(CONTEXT_CHARS).collect()
}

/// The decoded base64 bodies and attachments of a saved mail.
fn base64_parts(text: &str) -> Vec<String> {
    let is_header = |line: &str| {
        line.split_once(':').is_some_and(|(name, value)| {
            name.eq_ignore_ascii_case("content-transfer-encoding")
                && value.trim().eq_ignore_ascii_case("base64")
        })
    };
    let (mut lines, mut parts) = (text.lines().map(str::trim), Vec::new());
    while lines.any(is_header) {
        let body = lines.by_ref().skip_while(|line| !line.is_empty()).skip(1);
        let body: String =
            body.take_while(|line| !line.is_empty() && !line.starts_with("--")).collect();
        let bytes = BASE64_STANDARD.decode(body).unwrap_or_default();
        parts.extend(slotlab_common::model::files::decode_text(&bytes));
    }
    parts
}

#[cfg(test)]
mod tests {
    use super::{BASE64_STANDARD, Engine, HandInError, find_links};
    use crate::formats::HandIn;

    const NAMES: [&str; 3] = ["Ada", "Grace Hopper", "Linus T."];

    fn links() -> [String; 3] {
        NAMES.map(|name| {
            let hand = HandIn { name: name.into(), exercise: "aa".into(), ..HandIn::default() };
            format!("https://example.org/slotlab/#{}", hand.to_text())
        })
    }
    fn names(text: &str) -> Vec<String> {
        let name = |link: super::FoundLink| link.submission.expect(text).hand_ins.remove(0).name;
        find_links(text).into_iter().map(name).collect()
    }
    fn wrap(text: &str, width: usize, line_break: &str) -> String {
        let lines: Vec<_> = text.as_bytes().chunks(width).map(String::from_utf8_lossy).collect();
        lines.join(line_break)
    }

    #[test]
    fn links_are_found_wherever_they_are_wrapped() {
        for width in 20..90 {
            for line_break in ["\n", "\r\n", "\r", "\n> ", "\n> > ", " ", "<wbr>", "\u{200b}"] {
                let mail =
                    links().map(|link| format!("Hi\n{}\nBye\n", wrap(&link, width, line_break)));
                assert_eq!(names(&mail.concat()), NAMES);
            }
        }
    }

    #[test]
    fn encoded_links_are_found() {
        let encodings: [fn(&str) -> String; 6] = [
            |link| link.replace('#', "%23").replace('=', "%3D") + "&data=05",
            |link| link.replace('=', "%3d").replace('.', "%2E").replace('-', "%2D"),
            |link| link.replace('#', "%2523").replace('=', "%253D"),
            |link| link.replace('-', "-2D").replace('_', "-5F").replace('=', "-3D") + "&d=x",
            |link| wrap(&link.replace('=', "=3D"), 75, "=\r\n"),
            |link| {
                let body = wrap(&BASE64_STANDARD.encode(link), 76, "\r\n");
                format!("Content-Transfer-Encoding: base64\r\nX: y\r\n\r\n{body}\r\n--end")
            },
        ];
        for encode in encodings {
            assert_eq!(names(&links().map(|link| encode(&link)).join("\n")), NAMES);
        }
    }

    #[test]
    fn a_cut_link_is_reported_with_its_line_and_sender() {
        let [ada, grace, _] = links();
        let chat = format!("Please hand in 3. Thanks\n[Ada] {}\nGrace\n{grace}", &ada[..70]);
        let found = find_links(&chat);
        let places: Vec<_> = found.iter().map(|it| (it.line, it.context.as_str())).collect();
        assert_eq!(places, [(2, "[Ada]"), (4, "Grace")]);
        assert_eq!(found[0].submission, Err(HandInError::Damaged));
        assert!(found[1].submission.is_ok());
    }
}
