//! The diagnosis of a cluster that is broken now, for the command line.

pub use crate::what_if::outage::*;
