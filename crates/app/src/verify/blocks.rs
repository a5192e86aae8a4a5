//! Finds the fenced blocks and glossary links in an exercise file that have no effect. The parser accepts them, so that
//! exercises which were already handed out still open.

use super::report::Problem;
use slotlab_ui_protocol::view::rich::{Rich, RichPiece};

/// Blocks that a part can have only once: a later one replaces an earlier one.
const UNIQUE_BLOCKS: [&str; 3] = ["begin", "solution", "wrong"];

pub(super) fn ignored(file: &str) -> Vec<Problem> {
    let (mut problems, mut seen, mut is_inside) = (Vec::new(), Vec::new(), false);
    for (line, text) in (1..).zip(file.lines()) {
        if let Some(name) = text.strip_prefix("```").map(str::trim) {
            is_inside = !is_inside;
            if UNIQUE_BLOCKS.contains(&name) && seen.contains(&name) {
                problems.push(Problem::RepeatedBlock(line, name.to_owned()));
            }
            seen.push(name);
        } else if !is_inside && text.starts_with("## ") {
            seen.clear();
        } else if !is_inside && opens_markdown_block(text.trim()) {
            problems.push(Problem::BlockAsText(line));
        } else if !is_inside || seen.last().is_some_and(|name| !UNIQUE_BLOCKS.contains(name)) {
            problems.extend(unknown_term(text).map(|id| Problem::UnknownTerm(line, id)));
        }
    }
    problems
}

fn opens_markdown_block(text: &str) -> bool {
    let name = text.strip_prefix("```").or_else(|| text.strip_prefix("~~~"));
    name.is_some_and(|it| !it.is_empty() && it.trim().chars().all(char::is_alphabetic))
}

/// The id of a `[text](id)` link that is not in the glossary, and is therefore shown as plain text.
fn unknown_term(line: &str) -> Option<String> {
    Rich::from_markup(line).0.iter().find_map(|piece| {
        let RichPiece::Text(text) = piece else { return None };
        let (id, _) = text.split_once("](")?.1.split_once(')')?;
        id.chars().all(|it| it.is_alphanumeric() || it == '-').then(|| id.to_owned())
    })
}
