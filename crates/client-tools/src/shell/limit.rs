//! The limits that a script can exceed.

/// A limit of the simulated shell, with its value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Limit {
    /// The work of a script.
    Steps(u64),
    /// The work of one text program or pattern.
    Work(u64),
    /// The length of a text.
    Bytes(usize),
    /// The size of a brace expansion or an array.
    Words(usize),
    /// The width or precision of a formatted value.
    Columns(usize),
    /// Nesting of any kind.
    Levels(u32),
    /// The output of `yes`.
    YesLines(usize),
}

impl Limit {
    /// The value, the variant of the message `shell-note-limit`, and the unit in text that is not translated.
    pub(super) fn parts(self) -> (u64, &'static str, &'static str) {
        match self {
            Limit::Steps(max) => (max, "steps", "steps"),
            Limit::Work(max) => (max, "work", "steps in one text program or pattern"),
            Limit::Bytes(max) => (max as u64, "bytes", "bytes of text"),
            Limit::Words(max) => (max as u64, "words", "words"),
            Limit::Columns(max) => (max as u64, "columns", "columns"),
            Limit::Levels(max) => (max.into(), "levels", "levels of nesting"),
            Limit::YesLines(max) => (max as u64, "yes", "lines from yes"),
        }
    }
}
