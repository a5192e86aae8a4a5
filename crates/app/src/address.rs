//! Constants and helpers for the URL options that the page's address, shared links and embeds have in common.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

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

/// The characters that are percent-encoded in the value of an option.
const ENCODED: AsciiSet = NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b',');

/// `name=value&…`, with percent-encoded values. Colons stay readable.
pub(crate) fn query(pairs: &[(&str, String)]) -> String {
    const SET: &AsciiSet = &ENCODED.remove(b':');
    let encode_pair =
        |(name, value): &(&str, String)| format!("{name}={}", utf8_percent_encode(value, SET));
    pairs.iter().map(encode_pair).collect::<Vec<_>>().join("&")
}

/// The value of an option in an embed's URL, where a space is `+`.
pub(crate) fn url_encode(value: &str) -> String {
    utf8_percent_encode(value, &ENCODED).to_string().replace("%20", "+")
}
