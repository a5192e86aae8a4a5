//! A QR code as a drawing.

use serde::{Deserialize, Serialize};

/// A code: its side, with the white around it, and its squares as a path.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Code {
    /// How many squares it is wide.
    pub side: i32,
    /// `M4 4h1v1h-1z`
    pub path: String,
}
