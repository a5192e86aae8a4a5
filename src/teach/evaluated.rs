//! What a check can be about, and what comes of it.

/// An argument or a result in a check.
#[derive(Clone, PartialEq, Eq, PartialOrd, Debug, serde::Serialize, serde::Deserialize)]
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
