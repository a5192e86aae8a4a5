//! Finds students' hand-in links in text that went through email or chat.
//!
//! Line wrapping, quote marks, percent-encoding and HTML are undone first. `slotlab-upload-reader` has already decoded
//! the parts of a saved mail.
//! Invariant: anything that begins like a hand-in is returned, readable or not.

use super::hand_in::{HandInError, MAX_TEXT_BYTES};
use super::submission::Submission;
use percent_encoding::percent_decode_str;
use slotlab_ui_protocol::messages::lessons::HAND_IN;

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
/// The spellings of the `=` after [`WORD`], each with what stands for `%` in the rest of such a link.
const SEPARATORS: [(&str, char); 10] = [
    ("==3D", '='),
    ("=3D", '='),
    ("=", '%'),
    ("%3D", '%'),
    ("%253D", '%'),
    ("-3D", '-'),
    ("&#61;", '%'),
    ("&#x3D;", '%'),
    ("&equals;", '%'),
    ("\\u003d", '%'),
];
/// Markup that mail programs put into long words.
const BREAK_TAGS: [&str; 6] = ["<wbr>", "<wbr/>", "<wbr />", "<br>", "<br/>", "<br />"];
const START_CHARS: usize = 20;
const CONTEXT_CHARS: usize = 40;

/// The hand-in links in a text, in their order.
pub(crate) fn find_links(text: &str) -> Vec<FoundLink> {
    let text =
        BREAK_TAGS.iter().fold(text.replace("\r\n", "\n"), |text, tag| text.replace(tag, ""));
    let lines: Vec<&str> = text.split(['\n', '\r']).collect();
    let (joined, line_starts) = join(&lines);
    let marks: Vec<(usize, usize, char)> =
        joined.match_indices(WORD).filter_map(|(at, _)| mark(&joined, at)).collect();
    let link = |(nth, &(at, payload_at, escape)): (usize, &(usize, usize, char))| {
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
        // In a mail's pasted source, a wrapped line ends with `=`.
        if joined.ends_with('=') && !joined.ends_with(HAND_IN) {
            joined.pop();
        }
    }
    (joined, starts)
}

/// If a link begins at `at`, returns that offset, the offset of its payload, and its escape prefix.
fn mark(text: &str, at: usize) -> Option<(usize, usize, char)> {
    let rest = &text[at + WORD.len()..];
    let follows = |(separator, _): &&(&str, char)| {
        rest.get(..separator.len()).is_some_and(|start| start.eq_ignore_ascii_case(separator))
    };
    let (separator, escape) = SEPARATORS.iter().find(follows)?;
    Some((at, at + WORD.len() + separator.len(), *escape))
}

/// The version, its dot and the base64url characters at the start of `rest`.
fn payload(rest: &str, escape: char) -> String {
    let rest = rest.replace(escape, "%");
    // A link that passed through two redirectors is encoded twice.
    let once = percent_decode_str(&rest).decode_utf8_lossy();
    let mut has_dot = false;
    let is_payload = |byte: &u8| match byte {
        b'.' => !std::mem::replace(&mut has_dot, true),
        _ => byte.is_ascii_alphanumeric() || b"-_".contains(byte),
    };
    // A link that was wrapped and then percent-encoded has white space again.
    let bytes = percent_decode_str(&once).filter(|byte| !byte.is_ascii_whitespace());
    bytes.take_while(is_payload).take(MAX_TEXT_BYTES + 1).map(char::from).collect()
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

#[cfg(test)]
mod tests {
    use super::{HandInError, find_links};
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
        let encodings: [fn(&str) -> String; 5] = [
            |link| link.replace('#', "%23").replace('=', "%3D") + "&data=05",
            |link| link.replace('=', "%3d").replace('.', "%2E").replace('-', "%2D"),
            |link| link.replace('#', "%2523").replace('=', "%253D"),
            |link| link.replace('-', "-2D").replace('_', "-5F").replace('=', "-3D") + "&d=x",
            |link| wrap(&link.replace('=', "=3D"), 75, "=\r\n"),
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
