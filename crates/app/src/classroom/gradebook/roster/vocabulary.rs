//! Classifies the text of a roster's header or cell by the known words in `headers.txt`, which are grouped by kind.

use super::composition::composed;
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The kind of each known word and its line in `headers.txt`, which serves as its rank.
static WORDS: LazyLock<BTreeMap<String, (&str, usize)>> = LazyLock::new(|| {
    let lines = include_str!("headers.txt").lines().filter(|line| !line.starts_with('#'));
    let lists = lines.filter_map(|line| line.split_once(':')).enumerate();
    lists
        .flat_map(|(line, (kind, words))| words.split(',').map(move |it| (fold(it), (kind, line))))
        .gather()
});

/// The letters and digits of a text, composed and in lowercase.
pub(super) fn fold(text: &str) -> String {
    composed(text).to_lowercase().chars().filter(|c| c.is_alphanumeric()).collect()
}

/// How well a cell fits a kind; lower is better. `Name (English)` fits less well than `Name`.
pub(super) fn rank(cell: &str, kind: &str) -> Option<(bool, usize)> {
    lookup(cell).filter(|(found, _)| *found == kind).map(|(_, rank)| rank)
}

/// Whether a cell is a word of this kind.
pub(super) fn is_kind(cell: &str, kind: &str) -> bool {
    rank(cell, kind).is_some()
}

/// Whether a word of this kind is anywhere in a cell.
pub(super) fn contains(cell: &str, kind: &str) -> bool {
    let cell = fold(cell);
    WORDS.iter().any(|(word, (word_kind, _))| *word_kind == kind && cell.contains(word))
}

/// Whether a cell is the header of a column that identifies students.
pub(super) fn is_header(cell: &str) -> bool {
    matches!(lookup(cell), Some(("name" | "first-name" | "last-name" | "id" | "email", _)))
}

/// The kind of a cell's word and its rank: whether only the cell's start matched, and the word's line.
fn lookup(cell: &str) -> Option<(&'static str, (bool, usize))> {
    let start = cell.split(['(', '[', '/', '\n']).next()?;
    [(cell, false), (start, true)].into_iter().find_map(|(text, is_partial)| {
        WORDS.get(&fold(text)).map(|(kind, line)| (*kind, (is_partial, *line)))
    })
}
