//! The diagnosis of a cluster that is broken now, for the command line.

pub use crate::app::labs::opening::is_compose;
pub use crate::what_if::outage::*;
