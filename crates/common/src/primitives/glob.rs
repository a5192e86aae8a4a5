//! Glob-style patterns, as used by `KEYS`, `SCAN`, `PSUBSCRIBE` and `CONFIG GET`.
//!
//! In Redis: `stringmatchlen` (util.c).

/// Whether `text` matches `pattern`. Supports `*`, `?`, `[a-c]`, `[^a]` and escaping with `\`.
pub fn matches(mut pattern: &[u8], mut text: &[u8]) -> bool {
    while let Some((&first, rest)) = pattern.split_first() {
        match first {
            b'*' => {
                let rest = &rest[rest.iter().take_while(|&&c| c == b'*').count()..];
                return (0..=text.len()).any(|skip| matches(rest, &text[skip..]));
            }
            b'[' if !text.is_empty() => {
                let (is_match, after) = match_class(rest, text[0]);
                if !is_match {
                    return false;
                }
                pattern = after;
            }
            _ => {
                let (wanted, after) = match (first, rest) {
                    (b'\\', [escaped, after @ ..]) => (*escaped, after),
                    _ => (first, rest),
                };
                let is_wildcard = first == b'?';
                if text.is_empty() || !is_wildcard && text[0] != wanted {
                    return false;
                }
                pattern = after;
            }
        }
        text = &text[1..];
    }
    text.is_empty()
}

/// Whether `c` is in the class that follows `[`, and the pattern after its `]`.
fn match_class(pattern: &[u8], c: u8) -> (bool, &[u8]) {
    let (inverted, mut rest) = match pattern {
        [b'^', rest @ ..] => (true, rest),
        _ => (false, pattern),
    };
    let mut is_match = false;
    loop {
        rest = match rest {
            [] => return (is_match != inverted, rest),
            [b']', after @ ..] => return (is_match != inverted, after),
            [b'\\', byte, after @ ..] => {
                is_match |= *byte == c;
                after
            }
            [a, b'-', b, after @ ..] => {
                is_match |= (*a.min(b)..=*a.max(b)).contains(&c);
                after
            }
            [byte, after @ ..] => {
                is_match |= *byte == c;
                after
            }
        };
    }
}
