//! Bash's brace expansion, which turns one word such as `n{1..3}` into several.

use super::budget::{check_bytes, check_words, checked_width};
use super::syntax::{Word, WordPart};
use crate::shell::replay_log::ShellFlow;

/// Expands the braces in a word, such as `n{1..3}` or `{a,b}`.
pub(super) fn braces(word: &Word) -> ShellFlow<Vec<Word>> {
    let (mut pending, mut expanded, mut bytes) = (vec![word.clone()], Vec::new(), 0);
    while let Some(word) = pending.pop() {
        let first = word.0.iter().enumerate().find_map(|(at, part)| match part {
            WordPart::Text { text, quoted: false } => Some((at, text, braced(text)?)),
            _ => None,
        });
        let Some((at, text, (from, to, choices))) = first else {
            expanded.push(word);
            continue;
        };
        let choices = choices?;
        check_words((expanded.len() + pending.len() + choices.len()) as u64)?;
        for choice in choices.iter().rev() {
            let text = format!("{}{choice}{}", &text[..from], &text[to..]);
            let mut parts = word.0.clone();
            parts[at] = WordPart::Text { text, quoted: false };
            bytes += parts.iter().map(approximate_size).sum::<usize>();
            check_bytes(bytes)?;
            pending.push(Word(parts));
        }
    }
    Ok(expanded)
}

/// The approximate size of a copy in bytes, which is the same on every platform.
fn approximate_size(part: &WordPart) -> usize {
    if let WordPart::Text { text, .. } = part { 8 + text.len() } else { 64 }
}

/// The byte range of the first expandable braces, and their alternatives.
fn braced(text: &str) -> Option<(usize, usize, ShellFlow<Vec<String>>)> {
    for (open, _) in text.match_indices('{') {
        let close = open + text[open..].find('}')?;
        let inside = &text[open + 1..close];
        let choices = match inside.split_once("..") {
            Some((from, to)) => range(from, to),
            None if inside.contains(',') => {
                Some(Ok(inside.split(',').map(str::to_owned).collect()))
            }
            None => None,
        };
        if let Some(choices) = choices {
            return Some((open, close + 1, choices));
        }
    }
    None
}

/// Expands a range such as `01..30`, `a..f` or `0..10..2`.
fn range(from: &str, to: &str) -> Option<ShellFlow<Vec<String>>> {
    let (to, step) = to.split_once("..").unwrap_or((to, "1"));
    let step = step.parse::<i64>().ok()?.checked_abs()?.max(1);
    if let ([from], [to]) = (from.as_bytes(), to.as_bytes())
        && from.is_ascii_alphabetic()
        && to.is_ascii_alphabetic()
    {
        let letter = |code| char::from(code as u8).to_string();
        return Some(
            sequence((*from).into(), (*to).into(), step).map(|all| all.map(letter).collect()),
        );
    }
    let padded = [from, to].iter().any(|number| 1 < number.len() && number.starts_with('0'));
    let width = if padded { from.len().max(to.len()) } else { 0 };
    Some(sequence(from.parse().ok()?, to.parse().ok()?, step).and_then(|all| {
        check_bytes(checked_width(width)?.saturating_mul(all.len()))?;
        Ok(all.map(|number| format!("{number:0width$}")).collect())
    }))
}

/// The numbers from `from` up or down to `to`.
fn sequence(from: i64, to: i64, step: i64) -> ShellFlow<impl ExactSizeIterator<Item = i64>> {
    let count = (from.abs_diff(to) / step.unsigned_abs()).saturating_add(1);
    check_words(count)?;
    let step = if to < from { -step } else { step };
    Ok((0..count as usize).map(move |nth| from.wrapping_add(step.wrapping_mul(nth as i64))))
}
