//! Parses an article's live code blocks and compares their output with the simulation's, for the page and for
//! `slotlab test`.
//!
//! The article's script and the command line find the blocks, and `api::connection` runs them.

pub mod block;
pub(crate) mod commands;
pub mod compare;
pub(crate) mod container_names;
mod file_block;
pub(crate) mod files;
pub mod header;
mod host;
pub(crate) mod pins;
pub mod project;
pub(crate) mod quoted;
pub(crate) mod skipped;
pub mod wait;

pub use commands::Command;

/// An error in an article's code blocks.
#[derive(Debug)]
pub struct ReadError {
    /// The index of the line.
    pub line: usize,
    /// The cause.
    pub message: String,
}

impl ReadError {
    fn at(line: usize, message: impl Into<String>) -> ReadError {
        ReadError { line, message: message.into() }
    }

    fn over_limit(line: usize, subject: &str, limit: usize, unit: &str) -> ReadError {
        ReadError::at(line, format!("the {subject} exceeds Slotlab's limit of {limit} {unit}"))
    }
}

/// A line without colour codes, the special spaces that editors and web pages add, and spaces at its end.
pub fn plain_line(line: &str) -> String {
    let mut pieces = line.split("\u{1b}[");
    let first = pieces.next();
    let uncoloured = pieces.map(|piece| {
        let rest = piece.trim_start_matches(|it: char| it.is_ascii_digit() || it == ';');
        rest.strip_prefix(['m', 'K']).unwrap_or(piece)
    });
    let letters = first.into_iter().chain(uncoloured).flat_map(str::chars);
    let visible = letters.filter(|it| !matches!(it, '\u{200b}' | '\u{feff}' | '\r'));
    let line: String =
        visible.map(|it| if it.is_whitespace() && !it.is_ascii() { ' ' } else { it }).collect();
    line.trim_end().to_owned()
}
