//! What the page shows of the application.

mod headline;
pub(crate) mod outcomes;
pub(crate) mod panel;
pub(crate) mod wording;
