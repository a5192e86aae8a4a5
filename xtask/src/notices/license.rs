//! The accepted licences: choosing one from an SPDX expression, and finding its text in a file.

use std::ops::Range;

use anyhow::{Context, Result};
use spdx::{Expression, Licensee, ParseMode};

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
    let mut accepted: Vec<&str> = ACCEPTED.iter().map(|it| it.0).collect();
    accepted.sort_by_key(|id| (!packaged.contains(id), !packaged.contains(id) && *id != APACHE));
    let licensees: Vec<Licensee> =
        accepted.into_iter().map(Licensee::parse).collect::<Result<_, _>>()?;
    // Old manifests write `/` for OR.
    let mode = ParseMode { allow_slash_as_or_operator: true, ..ParseMode::STRICT };
    let chosen = Expression::parse_mode(expression, mode)
        .ok()
        .and_then(|it| it.minimized_requirements(&licensees).ok())
        .with_context(|| {
            format!("{expression:?} is not a known permissive licence (see {})", file!())
        })?;
    Ok(chosen.iter().filter_map(|it| Some(it.license.id()?.name)).collect())
}
