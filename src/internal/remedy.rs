//! Remedies for a cluster that is broken now, each tried on copies of it.

pub use crate::what_if::remedy::*;
