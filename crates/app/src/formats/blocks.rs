//! Splits a lesson's Markdown file into blocks (headings, paragraphs and fenced blocks), and a lesson bundle into its
//! files.

use slotlab_what_if::checks::error::LessonError;

/// The name of the course's file in the lesson bundle.
pub(super) const COURSE: &str = "course";

/// The lines of a fenced block, with their numbers.
pub(super) type Lines<'a> = [(usize, &'a str)];

/// A block, with the number of its first line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct LessonBlock<'a> {
    pub(super) line: usize,
    pub(super) kind: BlockKind<'a>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum BlockKind<'a> {
    /// `## Title`
    Heading(&'a str),
    /// Lines without an empty one between them.
    Paragraph(String),
    /// A fenced block: its name, and its non-blank lines with their numbers.
    Fence(&'a str, Vec<(usize, &'a str)>),
}

/// The name and text of each lesson in a bundle, the file that the page fetches. Each lesson begins with
/// `=== its-name`.
pub fn bundle(text: &str) -> impl Iterator<Item = (&str, &str)> {
    bundled_files(text).filter(|(name, text)| !is_course(name, text))
}

/// Whether a built-in file is the course or a class. These start with their title, and a lesson with `---`.
pub(super) fn is_course(name: &str, text: &str) -> bool {
    name == COURSE || text.starts_with("# ")
}

/// The lessons in a bundle, the course and the classes.
pub(crate) fn bundled_files(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let parts = text.split("\n=== ").map(|part| part.strip_prefix("=== ").unwrap_or(part));
    parts.filter_map(|part| part.split_once('\n'))
}

/// A fenced block that is being read: its first line's number, its name, and its lines so far.
type Fence<'a> = (usize, &'a str, Vec<(usize, &'a str)>);

/// Splits a text into blocks. `first` is the number of its first line.
pub(super) fn blocks(text: &str, first: usize) -> Result<Vec<LessonBlock<'_>>, LessonError> {
    let mut found: Vec<LessonBlock<'_>> = Vec::new();
    let mut fence: Option<Fence<'_>> = None;
    let mut is_in_paragraph = false;
    for (line, text) in (first..).zip(text.lines()) {
        let fence_name = text.trim_end().strip_prefix("```");
        if let Some((start, name, mut lines)) = fence.take() {
            match fence_name {
                Some("") => {
                    found.push(LessonBlock { line: start, kind: BlockKind::Fence(name, lines) })
                }
                Some(_) => return Err(LessonError::new(line, "wrong-nested")),
                None => {
                    if !text.trim().is_empty() {
                        lines.push((line, text.trim_end()));
                    }
                    fence = Some((start, name, lines));
                }
            }
        } else if let Some(name) = fence_name {
            fence = Some((line, name.trim(), Vec::new()));
            is_in_paragraph = false;
        } else if let Some(title) = text.strip_prefix("## ") {
            found.push(LessonBlock { line, kind: BlockKind::Heading(title.trim()) });
            is_in_paragraph = false;
        } else if text.trim().is_empty() {
            is_in_paragraph = false;
        } else if let (true, Some(LessonBlock { kind: BlockKind::Paragraph(paragraph), .. })) =
            (is_in_paragraph, found.last_mut())
        {
            paragraph.push(' ');
            paragraph.push_str(text.trim());
        } else {
            found.push(LessonBlock { line, kind: BlockKind::Paragraph(text.trim().to_owned()) });
            is_in_paragraph = true;
        }
    }
    match fence {
        None => Ok(found),
        Some((start, ..)) => Err(LessonError::new(start, "wrong-open-block")),
    }
}
