//! The parts of a story's text that stand beside a diagnosis.

pub use crate::story::present::{events, has_failure, still_down};
