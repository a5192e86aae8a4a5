//! Designs, and the failures that are tried on them.

pub use crate::design::{BuildTarget, Design, DesignError, DesignNode, DesignSpec, Role, Setting};
pub use crate::what_if::failure_test::*;
