//! Finds the printed lines that correspond to those that an article quotes, so that the page keeps them in view.

use super::compare::{ANY_TEXT, is_omission, without_trailing_comment};
use super::plain_line;
use std::collections::{BTreeMap, BTreeSet};

/// The indices of those lines of `printed`, in ascending order. A field such as `role:master` corresponds to its
/// quotation whatever its value is, because a changed value is what the reader has to see.
pub(crate) fn quoted_lines(shown: &[String], printed: &[String]) -> Vec<usize> {
    let printed: Vec<String> = printed.iter().map(|it| plain_line(it)).collect();
    let mut by_key: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, line) in printed.iter().enumerate().rev() {
        by_key.entry(key(line)).or_default().push(index);
    }
    let mut found = BTreeSet::new();
    for line in shown.iter().filter(|it| !it.trim().is_empty() && !is_omission(it)) {
        let line = without_trailing_comment(line).trim().to_owned();
        let matches = |index: &usize| {
            !found.contains(index) && line.split(ANY_TEXT).all(|it| printed[*index].contains(it))
        };
        let index = if line.contains(ANY_TEXT) {
            (0..printed.len()).find(matches)
        } else {
            by_key.get_mut(&key(&line)).and_then(Vec::pop)
        };
        found.extend(index);
    }
    found.into_iter().collect()
}

/// The name of a field, or else the line without its spaces. In a line with a colon, such as a node's or a log's, the
/// numbers vary between runs and are left out too.
fn key(line: &str) -> String {
    let is_name = |name: &str| {
        2 < name.len() && name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_')
    };
    match line.trim().split_once(':') {
        Some((name, _)) if is_name(name) => name.to_owned(),
        None => line.split_whitespace().collect(),
        Some(_) => line.chars().filter(|it| !it.is_ascii_digit() && !it.is_whitespace()).collect(),
    }
}
