//! The accepted licences: choosing one from an SPDX expression, and finding its text in a file.

use std::iter::Peekable;
use std::ops::Range;
use std::str::SplitWhitespace;

use anyhow::{Context, Result};

/// The permissive licences, most preferred first: SPDX identifier, first words and last words of the text.
const ACCEPTED: [(&str, &str, &str); 6] = [
    ("MIT", "Permission is hereby granted,", "DEALINGS IN THE SOFTWARE"),
    (APACHE, "Apache License Version 2.0, January 2004", "END OF TERMS AND CONDITIONS"),
    (BSD_3, "Redistribution and use in source", "SUCH DAMAGE"),
    ("BSD-2-Clause", "Redistribution and use in source", "SUCH DAMAGE"),
    ("Zlib", "This software is provided 'as-is',", "any source distribution"),
    ("Unicode-3.0", "NOTICE TO USER:", "authorization of the copyright holder"),
];
const APACHE: &str = "Apache-2.0";
const BSD_3: &str = "BSD-3-Clause";

/// The instructions and the unfilled copyright line in the Apache licence's appendix, which credit nobody.
const APACHE_TEMPLATE: [(&str, &str); 2] = [
    ("APPENDIX: How to apply", "third-party archives"),
    ("Copyright [yyyy]", "limitations under the License"),
];

/// The text of a licence as one file words it, without the copyright lines.
#[derive(Clone)]
pub(super) struct Terms {
    pub(super) id: &'static str,
    pub(super) text: String,
}

/// Separates a file into the licence texts that it contains and all its other lines, indented.
pub(super) fn split(file: &str) -> (String, Vec<Terms>) {
    let (mut remainder, mut terms) = (file.to_owned(), Vec::new());
    for (id, first, last) in ACCEPTED {
        while let Some(range) = passage(&remainder, first, last) {
            // The BSD licences differ only in the clause on endorsement.
            if id == BSD_3 && !remainder[range.clone()].contains("endorse") {
                break;
            }
            terms.push(Terms { id, text: remainder.drain(range).collect() });
        }
    }
    for (first, last) in APACHE_TEMPLATE {
        if let Some(range) = passage(&remainder, first, last) {
            remainder.replace_range(range, "");
        }
    }
    let is_title = |line: &str| ["MIT License", "The MIT License (MIT)"].contains(&line);
    let lines = remainder.lines().map(str::trim).filter(|it| !it.is_empty() && !is_title(it));
    (lines.flat_map(|line| ["    ", line, "\n"]).collect(), terms)
}

/// From the phrase `first` to the next `last`, with the full stop that some files omit.
fn passage(text: &str, first: &str, last: &str) -> Option<Range<usize>> {
    let start = find(text, first)?.start;
    let end = start + find(&text[start..], last)?.end;
    Some(start..end + usize::from(text[end..].starts_with('.')))
}

/// Finds a phrase wherever its lines are wrapped.
fn find(text: &str, phrase: &str) -> Option<Range<usize>> {
    text.match_indices(phrase.split(' ').next()?).find_map(|(start, _)| {
        let mut words = phrase.split(' ');
        let rest = words.try_fold(&text[start..], |rest, it| rest.trim_start().strip_prefix(it))?;
        Some(start..text.len() - rest.len())
    })
}

/// The accepted licences that together satisfy an SPDX expression.
///
/// Prefers those whose text is `packaged`, and then Apache-2.0, which is complete without a copyright line.
pub(super) fn choose(expression: &str, packaged: &[&str]) -> Result<Vec<&'static str>> {
    // Old manifests write `/` for OR.
    let spaced = expression.replace('/', " OR ").replace('(', " ( ").replace(')', " ) ");
    let mut tokens = spaced.split_whitespace().peekable();
    let choices = any_of(&mut tokens).filter(|_| tokens.next().is_none());
    let cost = |id: &&str| {
        let is_missing = !packaged.contains(id);
        (is_missing, is_missing && *id != APACHE, ACCEPTED.iter().position(|it| it.0 == *id))
    };
    let worst_first = |choice: &Vec<&str>| {
        let mut costs: Vec<_> = choice.iter().map(cost).collect();
        costs.sort_by(|a, b| b.cmp(a));
        costs
    };
    choices.into_iter().flatten().min_by_key(worst_first).with_context(|| {
        format!("{expression:?} is not a known permissive licence (see {})", file!())
    })
}

type Tokens<'a> = Peekable<SplitWhitespace<'a>>;

/// Each way to satisfy an expression with accepted licences. The parsers return `None` for a syntax error.
type Choices = Vec<Vec<&'static str>>;

fn any_of(tokens: &mut Tokens<'_>) -> Option<Choices> {
    let mut choices = all_of(tokens)?;
    while tokens.next_if_eq(&"OR").is_some() {
        choices.extend(all_of(tokens)?);
    }
    Some(choices)
}

fn all_of(tokens: &mut Tokens<'_>) -> Option<Choices> {
    let left = operand(tokens)?;
    if tokens.next_if_eq(&"AND").is_none() {
        return Some(left);
    }
    let right = all_of(tokens)?;
    Some(left.iter().flat_map(|a| right.iter().map(move |b| [&a[..], b].concat())).collect())
}

fn operand(tokens: &mut Tokens<'_>) -> Option<Choices> {
    let token = tokens.next()?;
    if token == "(" {
        return any_of(tokens).filter(|_| tokens.next() == Some(")"));
    }
    if tokens.next_if_eq(&"WITH").is_some() {
        // An exception changes the terms, and none is accepted.
        return tokens.next().map(|_| Vec::new());
    }
    Some(ACCEPTED.iter().filter(|it| it.0 == token).map(|it| vec![it.0]).collect())
}
