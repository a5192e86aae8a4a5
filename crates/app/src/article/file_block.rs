//! Turns an article's code block with `file=` into files. With braces, as in `{7000..7005}/redis.conf`, one block gives
//! several.

use super::commands::file_command;
use super::header::split_word;
use slotlab_client_tools::compose::HOME;
use slotlab_client_tools::shell::prompt::{is_comment, split_prompt};
use slotlab_common::model::files::normalize_path;
use slotlab_common::model::history::MAX_FILES;

/// The shortest brace value that is also replaced in the file's text. A shorter one, such as `1`, occurs in unrelated
/// places.
const MIN_REPLACED_LENGTH: usize = 3;
const MAX_EXPANDED_BYTES: usize = 1 << 20;

/// A file that an article prints.
#[derive(Clone, Debug)]
pub(super) struct PrintedFile {
    /// Absolute, or from the working directory.
    pub(super) path: String,
    pub(super) text: String,
}

/// The files that `file=name` makes of `text`.
pub(super) fn expand(name: &str, text: &str) -> Result<Vec<PrintedFile>, String> {
    let text = after_opening_commands(name, text).unwrap_or(text);
    let braces =
        name.split_once('{').and_then(|(prefix, rest)| Some((prefix, rest.split_once('}')?)));
    let (prefix, (brace_list, suffix)) = braces.unwrap_or((name, ("", "")));
    let values = values(brace_list)
        .filter(|it| (1..=MAX_FILES).contains(&it.len()) && !suffix.contains('{'));
    let values = values.filter(|it| it.len() * text.len() <= MAX_EXPANDED_BYTES).ok_or_else(|| {
        format!("file={name} must give 1 to {MAX_FILES} files of 1 MB in all, with at most one {{1..3}} or {{a,b}}")
    })?;
    let names: Vec<String> =
        values.iter().map(|value| format!("{prefix}{value}{suffix}")).collect();
    let text_for = |value: &String| {
        if values[0].len() < MIN_REPLACED_LENGTH {
            text.to_owned()
        } else {
            text.replace(&values[0], value)
        }
    };
    let texts = sections(&names, text).unwrap_or_else(|| values.iter().map(text_for).collect());
    let make_file = |(name, text): (&String, String)| {
        let path = clean_path(name)
            .ok_or_else(|| format!("file={name} names no file inside the project"))?;
        Ok(PrintedFile { path, text })
    };
    names.iter().zip(texts).map(make_file).collect()
}

/// The text below a first line such as `vi FILE`, or below the commands that lead up to creating the file `name`.
fn after_opening_commands<'a>(name: &str, text: &'a str) -> Option<&'a str> {
    let mut rest = text;
    loop {
        let (line, after) = rest.split_once('\n')?;
        let command = split_prompt(line, false).map_or(line, |it| it.1);
        let (program, path) = split_word(command.trim_start_matches("sudo ").trim_start());
        let opens_file = file_command(command).is_some();
        let is_same_file = path.trim().rsplit('/').next() == name.rsplit('/').next();
        if opens_file && rest.len() == text.len()
            || is_same_file && (opens_file || program == "touch")
        {
            return Some(after.trim_start_matches('\n'));
        }
        if !is_comment(line) && !["cd", "mkdir"].contains(&program) {
            return None;
        }
        rest = after;
    }
}

/// The values in braces: `7000..7002` gives 7000, 7001 and 7002, and `a,b` gives a and b.
fn values(list: &str) -> Option<Vec<String>> {
    let Some((first, last)) = list.split_once("..") else {
        return Some(list.split(',').map(str::to_owned).collect());
    };
    let (range, width) = (first.parse::<u32>().ok()?..=last.parse().ok()?, first.len());
    Some(range.take(MAX_FILES + 1).map(|it| format!("{it:0width$}")).collect())
}

/// The text of each file, if each begins with a comment that names it.
fn sections(names: &[String], text: &str) -> Option<Vec<String>> {
    let (mut texts, mut current) = (vec![String::new(); names.len()], 0);
    for line in text.split_inclusive('\n') {
        let named_index =
            names.iter().position(|name| line.starts_with('#') && line.contains(name));
        current = named_index.unwrap_or(current);
        texts[current].push_str(line);
    }
    texts.iter().all(|it| !it.is_empty()).then_some(texts)
}

fn clean_path(name: &str) -> Option<String> {
    let name = name.strip_prefix("~/").map_or_else(|| name.to_owned(), |it| format!("{HOME}/{it}"));
    let (root, rest) = name.split_at(usize::from(name.starts_with('/')));
    let path = normalize_path(rest).filter(|path| !path.is_empty() && !name.ends_with('/'))?;
    Some(format!("{root}{path}"))
}
