//! Braces of bash: one word that stands for many.

use super::budget::{WIDEST, afford};
use super::syntax::{Word, WordPart};
use super::tape::ShellFlow;

/// The most words that a range makes.
const MOST_BRACED: i64 = 4096;

/// `n{1..3}`, `{a,b}`: the words that one with braces stands for.
pub(super) fn braces(word: &Word) -> ShellFlow<Vec<Word>> {
    let (mut open, mut done, mut bytes) = (vec![word.clone()], Vec::new(), 0);
    while let Some(word) = open.pop() {
        let first = word.0.iter().enumerate().find_map(|(at, part)| match part {
            WordPart::Text { text, quoted: false } => Some((at, text, braced(text)?)),
            _ => None,
        });
        let Some((at, text, (from, to, choices))) = first else {
            done.push(word);
            continue;
        };
        for choice in choices.iter().rev() {
            let text = format!("{}{choice}{}", &text[..from], &text[to..]);
            let mut parts = word.0.clone();
            parts[at] = WordPart::Text { text, quoted: false };
            bytes += parts.iter().map(weight).sum::<usize>();
            afford(bytes)?;
            open.push(Word(parts));
        }
    }
    Ok(done)
}

/// About so many bytes a copy takes, the same on every machine.
fn weight(part: &WordPart) -> usize {
    64 + if let WordPart::Text { text, .. } = part { text.len() } else { 0 }
}

/// Where the first braces are that mean a choice, and what there is to choose from.
fn braced(text: &str) -> Option<(usize, usize, Vec<String>)> {
    for (open, _) in text.match_indices('{') {
        let close = open + text[open..].find('}')?;
        let inside = &text[open + 1..close];
        let choices = match inside.split_once("..") {
            Some((from, to)) => range(from, to),
            None if inside.contains(',') => Some(inside.split(',').map(str::to_owned).collect()),
            None => None,
        };
        if let Some(choices) = choices {
            return Some((open, close + 1, choices));
        }
    }
    None
}

/// `01..30`, `a..f`, `0..10..2`
fn range(from: &str, to: &str) -> Option<Vec<String>> {
    let (to, step) = to.split_once("..").unwrap_or((to, "1"));
    let step = step.parse::<i64>().ok()?.checked_abs()?.max(1);
    if let ([from], [to]) = (from.as_bytes(), to.as_bytes())
        && from.is_ascii_alphabetic()
        && to.is_ascii_alphabetic()
    {
        return Some((*from..=*to).map(|letter| char::from(letter).to_string()).collect());
    }
    let padded = [from, to].iter().any(|number| 1 < number.len() && number.starts_with('0'));
    let width = if padded { from.len().max(to.len()).min(WIDEST) } else { 0 };
    let (from, to): (i64, i64) = (from.parse().ok()?, to.parse().ok()?);
    let count = from.checked_sub(to)?.checked_abs()? / step;
    if MOST_BRACED < count {
        return None;
    }
    let sign = if to < from { -step } else { step };
    Some((0..=count).map(|nth| format!("{:0width$}", from + nth * sign)).collect())
}
