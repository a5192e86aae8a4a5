//! Splits a line into words: a `command:` as Compose does, and the arguments of a Dockerfile's instruction.
//!
//! Whitespace separates words unless it is quoted or escaped. No shell runs, so there are no variables or pipes.

/// The words of a `command:`, and the shell operator at which Compose stops reading; None if Compose refuses it.
pub(super) fn command(line: &str) -> Option<(Vec<String>, Option<char>)> {
    let (mut words, mut word): (Vec<String>, Option<String>) = (Vec::new(), None);
    // The character that closes the open quote or substitution.
    let mut open: Option<char> = None;
    let mut chars = line.chars();
    while let Some(c) = chars.next() {
        match (open, c) {
            (Some(quote @ ('\'' | '"')), _) if c == quote => open = None,
            (Some('\''), _) => word.get_or_insert_default().push(c),
            (_, '\\') => word.get_or_insert_default().push(match chars.next()? {
                'n' => '\n',
                't' => '\t',
                other => other,
            }),
            (Some(close), _) => {
                open = open.filter(|_| c != close);
                word.get_or_insert_default().push(c);
            }
            (None, ' ' | '\t' | '\r' | '\n') => words.extend(word.take()),
            (None, '\'' | '"') => (open, _) = (Some(c), word.get_or_insert_default()),
            (None, '#') if word.is_none() => _ = chars.find(|c| *c == '\n'),
            (None, ';' | '&' | '|' | '<' | '>') => {
                // The number in `2>file` belongs to the operator.
                words.extend(word.filter(|word| {
                    c != '>' || !word.starts_with(|first: char| first.is_ascii_digit())
                }));
                return Some((words, (c != ';' || !chars.as_str().trim().is_empty()).then_some(c)));
            }
            (None, '(') if !word.as_ref()?.ends_with('$') => return None,
            (None, ')') => return None,
            (None, _) => {
                open = [('(', ')'), ('`', '`')]
                    .iter()
                    .find(|(first, _)| *first == c)
                    .map(|(_, close)| *close);
                word.get_or_insert_default().push(c);
            }
        }
    }
    words.extend(word);
    open.is_none().then_some((words, None))
}

/// The words of `line`; none if a quote is not closed.
pub(super) fn words(line: &str) -> Option<Vec<String>> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut chars = line.chars();
    while let Some(c) = chars.next() {
        match c {
            ' ' | '\t' | '\r' | '\n' => words.extend(word.take()),
            '\\' => match chars.next() {
                Some('\n') | None => {}
                Some(c) => word.get_or_insert_default().push(c),
            },
            '\'' => word.get_or_insert_default().push_str(&single_quoted(&mut chars)?),
            '"' => word.get_or_insert_default().push_str(&double_quoted(&mut chars)?),
            _ => word.get_or_insert_default().push(c),
        }
    }
    words.extend(word);
    Some(words)
}

/// Reads up to the closing `'`. No character inside is special.
pub(super) fn single_quoted(chars: &mut impl Iterator<Item = char>) -> Option<String> {
    let mut text = String::new();
    loop {
        match chars.next()? {
            '\'' => return Some(text),
            c => text.push(c),
        }
    }
}

/// Up to the closing `"`: a backslash keeps `"`, `\`, `$` and `` ` `` from being special.
pub(super) fn double_quoted(chars: &mut impl Iterator<Item = char>) -> Option<String> {
    let mut text = String::new();
    loop {
        match chars.next()? {
            '"' => return Some(text),
            '\\' => match chars.next()? {
                '\n' => {}
                c @ ('"' | '\\' | '$' | '`') => text.push(c),
                c => text.extend(['\\', c]),
            },
            c => text.push(c),
        }
    }
}
