//! Wraps text to the width of a terminal.

use crate::table_text::width;

/// A line with this indentation is a command, which must stay one line to be copied.
pub(crate) const COMMAND_INDENT: &str = "    ";

/// Breaks each line at spaces so that it has at most `columns` cells. Commands, which are indented
/// by four spaces, and single words are never broken.
pub fn wrap(text: &str, columns: usize) -> String {
    let mut out = String::new();
    for line in text.lines() {
        if line.starts_with(COMMAND_INDENT) || width(line) <= columns {
            out += line;
        } else {
            wrap_line(line, columns, &mut out);
        }
        out.push('\n');
    }
    out
}

fn wrap_line(line: &str, columns: usize, out: &mut String) {
    let (marker, rest) = line.split_at(marker_length(line));
    *out += marker;
    let mut used = marker.len();
    for (index, word) in words(rest, columns.saturating_sub(marker.len())).iter().enumerate() {
        if 0 < index && columns < used + 1 + width(word) {
            *out += &format!("\n{}", " ".repeat(marker.len()));
            used = marker.len();
        } else if 0 < index {
            out.push(' ');
            used += 1;
        }
        *out += word;
        used += width(word);
    }
}

/// The length of the indentation, with a list's `- ` or `1. `.
fn marker_length(line: &str) -> usize {
    let text = line.trim_start_matches(' ');
    let numbered = text.trim_start_matches(|it: char| it.is_ascii_digit()).strip_prefix(". ");
    line.len() - text.strip_prefix("- ").or(numbered).unwrap_or(text).len()
}

/// The words, of which those that belong together are joined up to a width.
fn words(text: &str, max_width: usize) -> Vec<String> {
    let mut words = Vec::<String>::new();
    for word in text.split(' ').filter(|word| !word.is_empty()) {
        match words.last_mut() {
            Some(last) if continues(last, word) && width(last) + width(word) < max_width => {
                *last += &format!(" {word}");
            }
            _ => words.push(word.into()),
        }
    }
    words
}

/// Whether a word is a number's unit, a flag's value, or part of a quotation or of a command's name.
fn continues(before: &str, word: &str) -> bool {
    let last = before.rsplit([' ', '(']).next().unwrap_or_default();
    let word = word.trim_end_matches(['.', ',', ';', ')']);
    let is_upper_case = |it: &str| it.bytes().all(|byte| byte.is_ascii_uppercase());
    matches!(word, "s" | "ms")
        || last.starts_with("--") && last.ends_with(|it: char| it.is_ascii_lowercase())
        || before.rfind('”') < before.rfind('“')
        || last == "redis-cli"
        || is_upper_case(last) && is_upper_case(word)
}
