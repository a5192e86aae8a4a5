//! A QR code as a drawing.

use serde::{Deserialize, Serialize};

/// A QR code: its size including the quiet zone, and its dark modules as an SVG path.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct QrCodeView {
    /// Its width, in modules.
    pub side: i32,
    /// `M4 4h1v1h-1z`
    pub path: String,
}
