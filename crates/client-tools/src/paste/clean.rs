//! Undoes what editors, web pages and chat programs do to a text. Line numbers stay as they are.

use super::words::without_colours;

/// Byte order marks, zero-width and direction marks, soft hyphens, and what is left of UTF-16 that was read as UTF-8.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\0' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(letter, '\u{2060}'..='\u{2069}' | '\u{feff}' | '\u{fffd}')
}

pub(super) fn clean(text: &str) -> String {
    let has_newlines = text.contains('\n');
    let plain = |letter| match letter {
        '\r' if !has_newlines => '\n',
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{3000}' => ' ',
        '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
        '\u{201c}' | '\u{201d}' => '"',
        other => other,
    };
    let text: String = text.chars().filter(|letter| !is_invisible(*letter)).map(plain).collect();
    without_colours(&text).into_owned()
}

/// Makes one word of a placeholder such as `<node id 1>`. A line break in it moves to the end of the line.
pub(super) fn join_placeholders(text: &str) -> String {
    const MAX_LEN: usize = 40;
    let mut pieces = text.split('<');
    let mut out = pieces.next().unwrap_or_default().to_owned();
    let mut breaks = String::new();
    for piece in pieces {
        let is_inside = |c: char| c.is_alphanumeric() || c.is_whitespace() || "-_".contains(c);
        let len = piece.find(|c| !is_inside(c)).unwrap_or(0);
        let is_placeholder = len <= MAX_LEN && piece[len..].starts_with('>');
        let (name, rest) = piece.split_at(if is_placeholder { len } else { 0 });
        out.push('<');
        out.extend(name.split_whitespace());
        breaks.extend(name.matches('\n'));
        match rest.split_once('\n') {
            Some((end, after)) => out.extend([end, "\n", &std::mem::take(&mut breaks), after]),
            None => out += rest,
        }
    }
    out
}
