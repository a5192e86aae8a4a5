//! Constants and helpers for the URL options that the page's address, shared links and embeds have in common.

/// The value of `view` for the ring with its explanations. In an article, `view=ring` means the ring without them.
pub(crate) const RING_WITH_TEXT: &str = "story";

/// The option that opens the teacher's dialog.
pub(crate) const TEACHERS: &str = "teachers";

pub(crate) fn value<'a>(pairs: &'a [(String, String)], name: &str) -> Option<&'a str> {
    pairs.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
}

/// Whether a URL is meant for this browser or for sharing with others.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Audience {
    ThisBrowser,
    Others,
}

/// `name=value&…`, with everything but unreserved characters percent-encoded.
pub(crate) fn query(pairs: &[(&str, String)]) -> String {
    let byte = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' | b'.' | b':' | b',' => {
            char::from(byte).to_string()
        }
        _ => format!("%{byte:02X}"),
    };
    let encode_pair = |(name, value): &(&str, String)| {
        format!("{name}={}", value.bytes().map(byte).collect::<String>())
    };
    pairs.iter().map(encode_pair).collect::<Vec<_>>().join("&")
}
