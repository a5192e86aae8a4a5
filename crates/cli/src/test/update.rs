//! `--update`: writes what the commands printed, and the waits that they needed, into the article. All other lines keep their bytes.

use super::Problem;
use super::diff::Mismatch;
use super::markdown::Document;
use crate::output;
use slotlab_app::article::compare::{ANY_TEXT, Edit};
use slotlab_app::article::{Command, plain_line};
use slotlab_client_tools::shell::prompt::{is_comment, split_prompt};
use std::fs;
use std::path::Path;

/// Updates the file from which `document` was read as `text`.
pub(super) fn write(
    path: &Path,
    text: &str,
    document: &Document,
    mismatches: &[&Mismatch<'_>],
) -> Result<(), Problem> {
    let original = original_text(path, text, "--update")?;
    let updated = apply(&original, mismatches);
    if updated.matches("{%").count() < original.matches("{%").count() {
        return Err(Problem::new(
            "not updated, as a template tag in the output would be lost: put it around the block",
        ));
    }
    let reread = Document::read(&super::normalize(&updated))?;
    let mut after = reread.commands().map(|command| &command.text);
    if document.commands().any(|it| Some(&it.text) != after.next()) || after.next().is_some() {
        return Err(Problem::new(
            "not updated, as the new output would be read as commands: give every command a prompt",
        ));
    }
    output::update_named(path, &updated)
        .map_err(|error| Problem::new(format!("not updated: {error}")))
}

/// The file's own text, if it can be changed line by line. `purpose` begins the error.
pub(super) fn original_text(path: &Path, text: &str, purpose: &str) -> Result<String, Problem> {
    let original = path.is_file().then(|| fs::read_to_string(path).ok()).flatten();
    original
        .filter(|it| super::normalize(it) == text && it.lines().count() == text.lines().count())
        .ok_or_else(|| {
            Problem::new(format!("{purpose} needs a UTF-8 file with LF or CRLF line ends"))
        })
}

fn apply(original: &str, mismatches: &[&Mismatch<'_>]) -> String {
    let mut lines: Vec<String> = original.split_inclusive('\n').map(str::to_owned).collect();
    let mut mismatches = mismatches.to_vec();
    mismatches.sort_by_key(|it| it.command.output_line);
    for Mismatch { command, edits, wait_comment, .. } in mismatches.into_iter().rev() {
        let start = command.output_line;
        let line_end = if lines[command.line].ends_with("\r\n") { "\r\n" } else { "\n" };
        if !lines[start - 1].ends_with('\n') {
            lines[start - 1].push_str(line_end);
        }
        // The indentation of a list item, or the marks of a quotation.
        let source = plain_line(&lines[command.source_line]);
        let margin = source.strip_suffix(command.source.trim_start()).unwrap_or_default();
        let output = edits.iter().enumerate().filter_map(|(nth, edit)| match edit {
            Edit::Keep(at) | Edit::Unchecked(at) => Some(lines[start + at].clone()),
            Edit::Remove(_) => None,
            Edit::Insert(line) => {
                let line =
                    escape(line, edits[nth + 1..].iter().all(|it| matches!(it, Edit::Remove(_))));
                Some(format!("{margin}{line}").trim_end().to_owned() + line_end)
            }
        });
        let output: Vec<String> = output.collect();
        lines.splice(start..start + command.output.len(), output);
        if let Some(comment) = wait_comment {
            let margin = command_margin(&lines[command.line], command);
            lines.insert(command.line, format!("{margin}{comment}{line_end}"));
        }
    }
    lines.concat()
}

/// The indentation and the quotation marks before a command's prompt, which may be `>` too.
fn command_margin(line: &str, command: &Command) -> String {
    let marks = |text: &str| text.len() - text.trim_start_matches([' ', '\t', '>']).len();
    let line = plain_line(line);
    let end = marks(&line);
    let prompt_marks = command.prompt[..marks(&command.prompt)].matches('>').count();
    let prompt = line[..end].rmatch_indices('>').take(prompt_marks).last();
    line[..prompt.map_or(end, |(at, _)| at)].to_owned()
}

/// Adds a wildcard to an output line that would otherwise be read as a command, a comment or the end of the block.
fn escape(line: &str, is_last: bool) -> String {
    let text = line.trim_start();
    let is_fence = text.starts_with("```") || text.starts_with("~~~");
    if is_fence || split_prompt(line, false).is_some() || is_last && is_comment(line) {
        return format!("{ANY_TEXT}{text}");
    }
    line.to_owned()
}
