//! Patterns of the shell: `*`, `?`, `[a-z]`; a backslash makes a letter mean itself.

use super::budget::LONGEST;

/// Whether a whole text matches.
pub(super) fn matches(pattern: &str, text: &str) -> bool {
    let pattern: Vec<char> = pattern.chars().collect();
    let text: Vec<char> = text.chars().collect();
    whole(&pattern, &text)
}

/// With one way back, to the last star: time is bounded by the product of the lengths.
fn whole(pattern: &[char], text: &[char]) -> bool {
    let (mut p, mut t) = (0, 0);
    let mut star = None;
    while t < text.len() {
        if pattern.get(p) == Some(&'*') {
            star = Some((p + 1, t));
            p += 1;
        } else if let Some(len) = one(&pattern[p..], text[t]) {
            p += len;
            t += 1;
        } else if let Some((after, from)) = star {
            star = Some((after, from + 1));
            (p, t) = (after, from + 1);
        } else {
            return false;
        }
    }
    pattern[p..].iter().all(|sign| *sign == '*')
}

/// How much of the pattern stands for this letter, if its beginning does.
fn one(pattern: &[char], letter: char) -> Option<usize> {
    match pattern {
        ['?', ..] => Some(1),
        ['\\', next, ..] => (*next == letter).then_some(2),
        ['[', ..] => match set(pattern, letter) {
            Some((len, there)) => there.then_some(len),
            None => (letter == '[').then_some(1),
        },
        [next, ..] => (*next == letter).then_some(1),
        [] => None,
    }
}

/// `[a-z]`, `[!0-9]`, `[[:digit:]]`: how long it is, and whether the letter is in it.
pub(super) fn set(pattern: &[char], letter: char) -> Option<(usize, bool)> {
    let negated = matches!(pattern.get(1), Some('!' | '^'));
    let mut at = 1 + usize::from(negated);
    let (first, mut there) = (at, false);
    loop {
        match *pattern.get(at)? {
            ']' if first < at => return Some((at + 1, there != negated)),
            '[' if pattern.get(at + 1) == Some(&':') => {
                let end = (at + 2..pattern.len()).find(|&end| pattern[end] == ':')?;
                let class: String = pattern[at + 2..end].iter().collect();
                there |= match class.as_str() {
                    "digit" => letter.is_ascii_digit(),
                    "alpha" => letter.is_alphabetic(),
                    "alnum" => letter.is_alphanumeric(),
                    "space" | "blank" => letter.is_whitespace(),
                    "upper" => letter.is_uppercase(),
                    "lower" => letter.is_lowercase(),
                    "xdigit" => letter.is_ascii_hexdigit(),
                    "punct" => letter.is_ascii_punctuation(),
                    _ => false,
                };
                at = end + 2;
            }
            from => {
                let from = if from == '\\' {
                    at += 1;
                    *pattern.get(at)?
                } else {
                    from
                };
                let range = pattern.get(at + 1) == Some(&'-') && pattern.get(at + 2) != Some(&']');
                let to = if range {
                    at += 2;
                    *pattern.get(at)?
                } else {
                    from
                };
                there |= (from..=to).contains(&letter);
                at += 1;
            }
        }
    }
}

/// A text as a pattern that matches only itself.
pub(super) fn literal(text: &str, into: &mut String) {
    for letter in text.chars() {
        if "*?[]\\".contains(letter) {
            into.push('\\');
        }
        into.push(letter);
    }
}

/// What is left of `text` when the part that matches is cut off its beginning or its end.
pub(super) fn cut<'a>(text: &'a str, pattern: &str, back: bool, long: bool) -> &'a str {
    let mut places: Vec<usize> =
        text.char_indices().map(|(at, _)| at).chain([text.len()]).collect();
    // The shortest part to cut comes first, or the longest.
    if back != long {
        places.reverse();
    }
    let fits = |at: &&usize| matches(pattern, if back { &text[**at..] } else { &text[..**at] });
    match places.iter().find(fits) {
        Some(&at) if back => &text[..at],
        Some(&at) => &text[at..],
        None => text,
    }
}

/// `text` with the first part that matches replaced, or with all.
pub(super) fn replace(text: &str, pattern: &str, to: &str, all: bool) -> String {
    let mut out = String::new();
    let mut at = 0;
    let ends: Vec<usize> = text.char_indices().map(|(at, _)| at).chain([text.len()]).collect();
    while at < text.len() {
        let longest = ends.iter().rev().find(|&&end| at < end && matches(pattern, &text[at..end]));
        match longest {
            Some(&end) => {
                out += to;
                at = end;
                if !all || LONGEST < out.len() {
                    break;
                }
            }
            None => {
                let letter = text[at..].chars().next().unwrap_or_default();
                out.push(letter);
                at += letter.len_utf8();
            }
        }
    }
    out + text.get(at..).unwrap_or_default()
}
