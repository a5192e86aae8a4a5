//! Writes and reads the lines that the simulator itself prints in a terminal.
//!
//! A note is a line of text, because the shell redirects, pipes and captures it like any other standard error. Whoever
//! shows the line reads it back as a [`Note`], and puts it into the user's language.

/// The prefix of every line that the simulator itself prints in a terminal.
pub const NOTE_PREFIX: &str = "slotlab: ";

/// A line that stands for a localized message: its id and arguments, separated by tabs.
pub fn note(id: &str, args: &[(&str, &str)]) -> String {
    let args = args
        .iter()
        .map(|(name, value)| format!("\t{name}={}", value.replace(['\t', '\r', '\n'], " ")));
    format!("{NOTE_PREFIX}{id}{}\n", args.collect::<String>())
}

/// The line that says that something is not simulated.
pub fn not_simulated(what: &str) -> String {
    format!("{NOTE_PREFIX}{}: not simulated\n", what.replace(['\r', '\n'], " "))
}

/// A line from the simulator itself.
pub enum Note<'a> {
    /// A command or a feature that is not simulated.
    NotSimulated(&'a str),
    /// A message's id and arguments.
    Message(&'a str, Vec<(&'a str, &'a str)>),
}

impl Note<'_> {
    /// Decodes a line of terminal output; `None` if a program printed it.
    pub fn decode(line: &str) -> Option<Note<'_>> {
        let line = line.strip_prefix(NOTE_PREFIX)?.trim_end_matches('\n');
        if let Some(what) = line.strip_suffix(": not simulated").filter(|it| !it.contains('\t')) {
            return Some(Note::NotSimulated(what));
        }
        let mut parts = line.split('\t');
        let id = parts.next().filter(|id| id.starts_with("shell-") || id.starts_with("remark-"))?;
        Some(Note::Message(id, parts.filter_map(|pair| pair.split_once('=')).collect()))
    }
}
