//! Locates a script's comments, commands and here-documents in its text, so that the text can be edited.

use super::lex::Lexer;
use super::parse_all;
use crate::shell::syntax::Outline;
use std::ops::Range;

/// The outline of a script, up to its first syntax error.
pub fn outline(text: &str) -> Outline {
    let mut lexer = Lexer::new(text);
    lexer.outline = Some(Outline::default());
    let _partly_read = parse_all(&mut lexer);
    // The lexer counts characters, and has joined continued lines.
    let (mut byte_ranges, mut start) = (Vec::new(), 0);
    for line in text.split_inclusive('\n') {
        let chars = line.strip_suffix("\\\n").unwrap_or(line).char_indices();
        byte_ranges.extend(chars.map(|(at, letter)| start + at..start + at + letter.len_utf8()));
        start += line.len();
    }
    let in_bytes = |range: Range<usize>| {
        let chars = byte_ranges.get(range.start..range.end.min(byte_ranges.len()))?;
        Some(chars.first()?.start..chars.last()?.end)
    };
    let all_in_bytes =
        |ranges: Vec<Range<usize>>| ranges.into_iter().filter_map(in_bytes).collect();
    let found = lexer.outline.unwrap_or_default();
    Outline {
        comments: all_in_bytes(found.comments),
        commands: found.commands.into_iter().map(all_in_bytes).collect(),
        heredocs: all_in_bytes(
            lexer.heredoc_ends.into_iter().map(|(start, end)| start..end).collect(),
        ),
    }
}
