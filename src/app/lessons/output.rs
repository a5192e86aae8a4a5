//! The lines that an `output` block shows.

use crate::app::run::Run;
use crate::sim::What;

/// More lines of a program are no example.
const MAX_LINES: usize = 14;

/// The distinct lines printed so far that contain one of these words.
pub(crate) fn matching_lines(run: &Run, words: &[String]) -> Vec<String> {
    let mut text = String::new();
    for entry in run.log() {
        if let What::Output(output) = &entry.what {
            text += &String::from_utf8_lossy(&output.bytes);
        }
    }
    let is_meant = |line: &&str| words.iter().any(|word| line.contains(word.as_str()));
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines().filter(is_meant).map(plain) {
        if !lines.contains(&line) {
            lines.push(line);
        }
    }
    if MAX_LINES < lines.len() {
        lines.truncate(MAX_LINES);
        lines.push("…".into());
    }
    lines
}

/// Without the colours that a terminal shows.
fn plain(line: &str) -> String {
    let mut said = String::new();
    let mut inside = false;
    for letter in line.chars() {
        match letter {
            '\u{1b}' => inside = true,
            'm' if inside => inside = false,
            _ if inside => {}
            _ => said.push(letter),
        }
    }
    said
}
