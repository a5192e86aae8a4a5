//! The values that a lesson's checks compute with.

/// An argument or a result in a check.
#[derive(Clone, PartialEq, Eq, PartialOrd, Debug, serde::Serialize, serde::Deserialize)]
pub enum Evaluated {
    /// A Boolean.
    Truth(bool),
    /// An integer.
    Number(i64),
    /// A duration in microseconds.
    Span(u64),
    /// A text, such as a name or a key's value.
    Text(String),
}
