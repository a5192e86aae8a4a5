//! The values that a lesson's checks compute with.

/// An argument or a result in a check.
#[derive(Clone, PartialEq, Eq, PartialOrd, Debug, serde::Serialize, serde::Deserialize)]
pub enum CheckValue {
    /// A Boolean.
    #[serde(rename = "Truth")]
    Bool(bool),
    /// An integer.
    Number(i64),
    /// A duration in microseconds.
    #[serde(rename = "Span")]
    Duration(u64),
    /// A text, such as a name or a key's value.
    Text(String),
}

/// The placeholder result of an undefined calculation, such as a division by zero.
pub(super) const NO_VALUE: CheckValue = CheckValue::Text(String::new());

impl CheckValue {
    /// The value as it is typed, in no particular language.
    pub fn to_plain(&self) -> String {
        match self {
            CheckValue::Bool(holds) => if *holds { "yes" } else { "no" }.to_owned(),
            CheckValue::Number(number) => number.to_string(),
            CheckValue::Duration(micros) => {
                let seconds = format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000);
                format!("{} s", seconds.trim_end_matches('0').trim_end_matches('.'))
            }
            CheckValue::Text(text) => text.clone(),
        }
    }
}
