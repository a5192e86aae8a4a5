//! Re-exports the cluster design types and the failure tests that run on them.

pub use crate::design::{BuildTarget, Design, DesignError, DesignNode, DesignSpec, Role, Setting};
pub use crate::what_if::failure_test::*;
