//! Removes the invisible differences that editors, mail clients and word processors add to a lesson file.

/// The text without a byte order mark, carriage returns at line ends and trailing spaces. No digest depends on these.
pub(crate) fn trimmed(text: &str) -> String {
    fn trim(line: &str) -> &str {
        match line.trim_end() {
            // Keep the trailing space: it makes the line a heading with an empty title.
            "##" => line.trim_end_matches('\r'),
            trimmed => trimmed,
        }
    }
    let line_end = if text.contains('\n') { '\n' } else { '\r' };
    text.trim_start_matches('\u{feff}').split(line_end).map(trim).collect::<Vec<_>>().join("\n")
}

/// Like [`trimmed`], with a plain space for each non-breaking or other Unicode space, and no zero-width spaces.
/// This can change a digest or a command's argument, so it is only for files that do not parse otherwise.
pub(super) fn with_plain_spaces(text: &str) -> String {
    let plain = |letter: char| match letter {
        '\u{200b}' | '\u{feff}' => None,
        _ if letter.is_whitespace() && !letter.is_ascii() => Some(' '),
        _ => Some(letter),
    };
    trimmed(&text.chars().filter_map(plain).collect::<String>())
}
