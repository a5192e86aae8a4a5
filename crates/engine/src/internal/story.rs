//! Re-exports the parts of a failover story's text that are shown next to a diagnosis.

pub use crate::story::present::{events, has_failure, still_down};
