//! Flattens a pasted reply into its values, in order. It accepts redis-cli's terminal format (numbered and quoted), its
//! raw format (one value per line) and `--json`.
//!
//! Nesting is discarded, because the replies that are read here can be parsed without it.

/// An integer or a string in a reply.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum PastedValue<'a> {
    Int(u64),
    Text(&'a str),
}

/// A value and its line, from 1.
pub(super) type ValueAtLine<'a> = (u32, PastedValue<'a>);

pub(super) fn of(text: &str) -> Vec<ValueAtLine<'_>> {
    let mut values = Vec::new();
    for (nth, line) in text.lines().enumerate() {
        let line = &line[numbering(line)..];
        take(line, |value| values.push((nth as u32 + 1, value)));
    }
    values
}

/// The offset at which numbering such as `1) 2)` or `1#` begins. A log's timestamp may precede it.
fn numbering(line: &str) -> usize {
    let mut at = 0;
    for word in line.split_inclusive(char::is_whitespace) {
        let bare = word.trim_end();
        if is_item_number(bare) {
            return at;
        }
        at += word.len();
    }
    0
}

/// Whether a word is an item number, such as `12)`, `3#` or `1~`.
fn is_item_number(word: &str) -> bool {
    let digits = word.strip_suffix([')', '#', '~']);
    digits.is_some_and(|text| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit()))
}

fn take<'a>(line: &'a str, mut add: impl FnMut(PastedValue<'a>)) {
    let is_separator = |letter: char| letter.is_whitespace() || "[]{},".contains(letter);
    let mut rest = line;
    loop {
        rest = rest.trim_start_matches(is_separator);
        if rest.is_empty() {
            return;
        }
        if let Some(inside) = rest.strip_prefix('"') {
            let (text, after) = inside.split_once('"').unwrap_or((inside, ""));
            add(PastedValue::Text(text));
            rest = after.strip_prefix(':').unwrap_or(after);
            continue;
        }
        // Skip redis-cli's annotations: `(integer)`, `(empty array)`, `(nil)`.
        if rest.starts_with('(') {
            rest = rest.split_once(')').map_or("", |(_, after)| after);
            continue;
        }
        let end = rest.find(|letter| is_separator(letter) || letter == '"').unwrap_or(rest.len());
        let (word, after) = rest.split_at(end);
        rest = after;
        match word.parse() {
            Ok(number) => add(PastedValue::Int(number)),
            Err(_) if word == "=>" || is_item_number(word) => {}
            Err(_) => add(PastedValue::Text(word)),
        }
    }
}
