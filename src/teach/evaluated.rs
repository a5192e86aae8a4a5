//! What a check can be about, and what comes of it.

/// What is asked about, and answered.
#[derive(Clone, PartialEq, PartialOrd, Debug)]
pub enum Evaluated {
    /// Yes or no.
    Truth(bool),
    /// A number.
    Number(i64),
    /// A span of time, in microseconds.
    Span(u64),
    /// A name, or what a key holds.
    Text(String),
}
