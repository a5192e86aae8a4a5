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

impl Evaluated {
    /// The value as it is typed, in no particular language.
    pub fn to_plain(&self) -> String {
        match self {
            Evaluated::Truth(holds) => if *holds { "yes" } else { "no" }.to_owned(),
            Evaluated::Number(number) => number.to_string(),
            Evaluated::Span(micros) => {
                let seconds = format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000);
                format!("{} s", seconds.trim_end_matches('0').trim_end_matches('.'))
            }
            Evaluated::Text(text) => text.clone(),
        }
    }
}
