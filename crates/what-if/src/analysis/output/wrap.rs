//! Wraps text to the width of a terminal.

use textwrap::core::Word;
use textwrap::wrap_algorithms::wrap_first_fit;
use unicode_width::UnicodeWidthStr;

/// A line with this indentation is a command, which must stay one line to be copied.
pub(crate) const COMMAND_INDENT: &str = "    ";

/// Breaks each line at spaces so that it has at most `columns` cells. Commands, which are indented
/// by four spaces, and single words are never broken.
pub fn wrap(text: &str, columns: usize) -> String {
    let mut out = String::new();
    for line in text.lines() {
        if line.starts_with(COMMAND_INDENT) || line.width() <= columns {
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
    let columns = columns.saturating_sub(marker.len());
    let words = words(rest, columns);
    let words: Vec<Word<'_>> = words
        .iter()
        .map(|word| Word { word, whitespace: " ", penalty: "", width: word.width() })
        .collect();
    let lines: Vec<String> = wrap_first_fit(&words, &[columns as f64])
        .iter()
        .map(|line| line.iter().map(|it| it.word).collect::<Vec<_>>().join(" "))
        .collect();
    *out += marker;
    *out += &lines.join(&format!("\n{}", " ".repeat(marker.len())));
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
            Some(last) if continues(last, word) && last.width() + word.width() < max_width => {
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
