//! A shared entry point for parsing JSON, such as browser storage, an article's requests and a lab's own file.

use serde::de::DeserializeOwned;

/// Parses a JSON text. It reads bytes, as the link parser does, because `serde_json` is compiled again for each kind of
/// source and each type, which would enlarge the page's download.
///
/// # Errors
/// If the text is not JSON, or not of this type. The error has the line and column.
pub fn from_json<T: DeserializeOwned>(text: &str) -> serde_json::Result<T> {
    serde_json::from_slice(text.as_bytes())
}
