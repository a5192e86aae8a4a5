//! Undoes what editors, web pages and chat programs do to a text. Line numbers stay as they are.

use super::words::without_colours;

/// Byte order marks, zero-width and direction marks, soft hyphens, and what is left of UTF-16 that was read as UTF-8.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\0' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(letter, '\u{2060}'..='\u{2069}' | '\u{feff}' | '\u{fffd}')
}

pub(super) fn clean(text: &str) -> String {
    let has_newlines = text.contains('\n');
    let to_ascii = |letter| match letter {
        '\r' if !has_newlines => '\n',
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{3000}' => ' ',
        '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
        '\u{201c}' | '\u{201d}' => '"',
        other => other,
    };
    let text: String = text.chars().filter(|letter| !is_invisible(*letter)).map(to_ascii).collect();
    let tags = ["<b>", "</b>", "<strong>", "</strong>"];
    let text = tags.iter().fold(text, |text, tag| text.replace(tag, ""));
    without_emphasis(&without_colours(&text))
}

/// Removes Markdown's `**` or `_` around words or lines. Asterisks that mask an address or an id do not come in such pairs.
fn without_emphasis(text: &str) -> String {
    const MARKS: [char; 2] = ['*', '_'];
    let (mut out, mut copied, mut at) = (String::new(), 0, 0);
    let mut open: Option<(usize, &str)> = None;
    for piece in text.split_inclusive(char::is_whitespace) {
        let word = piece.trim_end();
        let (mark, rest) = word.split_at(word.len() - word.trim_start_matches(MARKS).len());
        let starts_field = rest.starts_with(|c: char| c.is_alphanumeric() || "[<".contains(c));
        if (1..=3).contains(&mark.len()) && (starts_field || rest.starts_with(":0")) {
            open = Some((at, mark));
        }
        let end = word.trim_end_matches(MARKS).len();
        if let Some((start, mark)) = open.take_if(|(_, mark)| 0 < end && **mark == word[end..]) {
            out.extend([&text[copied..start], &text[start + mark.len()..at + end]]);
            copied = at + word.len();
        }
        at += piece.len();
    }
    out + &text[copied..]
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
