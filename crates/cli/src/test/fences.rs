//! Finds fenced code at any indentation.
//!
//! A CommonMark parser misses the fences in the notes and tabs of MkDocs, and in the components of MDX.

use regex_lite::Regex;
use std::sync::LazyLock;

/// A margin of spaces, quotation marks and list markers, the fence, and its info string.
static FENCE: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"^((?:[ \t>]|[-+*:] |\d+[.)] )*)(`{3,}|~{3,})([^`]*)$")
        .expect("the pattern is valid")
});
const COMMENTS: [(&str, &str); 3] = [("<!--", "-->"), ("{/*", "*/}"), ("{% comment", "endcomment")];
/// A fence that is indented this much more than the opening one is treated as content.
const TAB_WIDTH: usize = 4;

pub(super) struct Fence {
    pub(super) info: String,
    /// The block's content, without the margin.
    pub(super) code: String,
    /// The index of the line after the opening fence.
    pub(super) line: usize,
}

/// The fences outside comments, and the text with empty lines in place of both.
pub(super) fn extract(text: &str) -> (Vec<Fence>, String) {
    let lines: Vec<&str> = text.lines().collect();
    let (mut fences, mut rest, mut next) = (Vec::new(), String::new(), 0);
    while let Some(line) = lines.get(next) {
        let start = line.trim_start_matches([' ', '\t', '>']);
        let comment = COMMENTS.iter().find(|(open, _)| start.starts_with(open));
        let end =
            comment.and_then(|(_, close)| lines[next..].iter().position(|it| it.contains(close)));
        let following =
            if let Some((_, [margin, marks, info])) = FENCE.captures(line).map(|it| it.extract()) {
                let (code, line_count) = read_code(&lines[next + 1..], margin, marks);
                fences.push(Fence { info: info.trim().to_owned(), code, line: next + 1 });
                line_count
            } else {
                rest.extend(end.is_none().then_some(*line));
                end.unwrap_or(0)
            };
        rest.push_str(&"\n".repeat(following + 1));
        next += following + 1;
    }
    (fences, rest)
}

/// The code after an opening fence, and the number of its lines with the closing fence.
fn read_code(lines: &[&str], margin: &str, marks: &str) -> (String, usize) {
    let (quotes, indent) =
        (margin.matches('>').count(), width(margin.rsplit('>').next().unwrap_or(margin)));
    let mut code = String::new();
    for (index, line) in lines.iter().enumerate() {
        let Some(line) = (0..quotes).try_fold(*line, |it, _| it.trim_start().strip_prefix('>'))
        else {
            return (code, index);
        };
        let text = line.trim_start_matches([' ', '\t']);
        let spaces = &line[..line.len() - text.len()];
        if text.starts_with(marks) && width(spaces) < indent + TAB_WIDTH {
            let is_closing = text.trim_end().chars().all(|it| marks.starts_with(it));
            // The end of a list item closes its fence too.
            if is_closing || width(spaces) < indent {
                return (code, index + usize::from(is_closing));
            }
        }
        let cut =
            (0..spaces.len()).find(|at| indent <= width(&spaces[..*at])).unwrap_or(spaces.len());
        code.extend([&line[cut..], "\n"]);
    }
    (code, lines.len())
}

/// The width of a margin in columns. A tab counts as `TAB_WIDTH`.
fn width(margin: &str) -> usize {
    margin.len() + (TAB_WIDTH - 1) * margin.matches('\t').count()
}
