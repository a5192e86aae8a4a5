//! Formats the titles of exercises and lists of students, for the page and for exported files.

use super::gradebook::{Grader, ScoreTable};
use slotlab_common::i18n::{Lang, text};
use std::collections::BTreeMap;

/// The title of the exercise that hand-ins with this digest are for.
pub(crate) fn title(lang: Lang, grader: &Grader, digest: &str) -> String {
    let known_title =
        grader.catalog.find(digest).map(|it| &it.title).or(grader.book.titles.get(digest));
    known_title.cloned().unwrap_or_else(|| {
        let digest: String = digest.chars().filter(char::is_ascii_alphanumeric).take(8).collect();
        text(lang, "gradebook-unknown-exercise", &[("digest", digest.into())])
    })
}

pub(crate) fn titles(lang: Lang, grader: &Grader, table: &ScoreTable<'_>) -> Vec<String> {
    numbered(table.columns.iter().map(|(digest, _)| title(lang, grader, digest)))
}

pub(crate) fn assignment_title(lang: Lang, index: usize, title: &str) -> String {
    match title.trim() {
        "" => text(lang, "hand-out-untitled", &[("nth", (index + 1).into())]),
        title => title.to_owned(),
    }
}

/// A unique title for each of the gradebook's assignments.
pub(crate) fn assignment_titles(lang: Lang, grader: &Grader) -> Vec<String> {
    let all = grader.book.assignments.iter().enumerate();
    numbered(all.map(|(index, it)| assignment_title(lang, index, &it.title)))
}

/// Makes titles unique by appending `(2)`, `(3)` and so on to repeated ones.
pub(crate) fn numbered(titles: impl Iterator<Item = String>) -> Vec<String> {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    let number = |title: String| {
        let count = counts.entry(title.clone()).or_default();
        *count += 1;
        if *count == 1 { title } else { format!("{title} ({count})") }
    };
    titles.map(number).collect()
}

/// Joins the first few of `count` names and adds the number of the rest, so that a run copied by the whole class does
/// not list everyone in every row.
pub(crate) fn names<'a>(names: impl Iterator<Item = &'a str>, count: usize) -> String {
    const NAMED: usize = 5;
    let mut names: Vec<String> = names.take(NAMED).map(str::to_owned).collect();
    names.extend((NAMED < count).then(|| format!("+{}", count - NAMED)));
    names.join(", ")
}
