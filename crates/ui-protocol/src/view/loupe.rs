//! The loupe over the milliseconds in which packets decide.

use serde::{Deserialize, Serialize};

/// The magnified stretch.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Loupe {
    /// `16.7840`: where it begins,
    pub from: String,
    /// and where it ends.
    pub to: String,
    /// Where the cursor is, of 1.
    pub head: f64,
    /// Where chapters began, of 1.
    pub marks: Vec<f64>,
}
