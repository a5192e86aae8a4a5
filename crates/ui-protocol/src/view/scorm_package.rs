//! The view data that the dialogs need for SCORM packages.

use serde::{Deserialize, Serialize};

/// What the page needs to make a SCORM package, or to run inside one.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ScormView {
    /// The link, from the `#` on, that hands out the teacher's single exercise without its solutions.
    pub withheld_link: Option<String>,
    /// Whether the page around the frame has named the student and saves the work.
    pub is_hosted: bool,
    /// Whether that page shows a preview or a review, and saves nothing.
    pub is_read_only: bool,
}
