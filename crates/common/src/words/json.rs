//! JSON that is read: what a browser has kept, what an article asks, a lab's own file.

use serde::de::DeserializeOwned;

/// The value in a text. Read as bytes, as a link's are: for each other kind of source `serde_json` would be compiled,
/// and sent to a phone, once more with every type that is read.
///
/// # Errors
/// If it is no JSON, or none of this type; the error has line and column.
#[doc(hidden)]
pub fn from_json<T: DeserializeOwned>(text: &str) -> serde_json::Result<T> {
    serde_json::from_slice(text.as_bytes())
}
