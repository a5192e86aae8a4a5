//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod diagnostic;
pub mod lesson;
pub mod page;
pub mod report;

pub use slotlab_engine::internal::*;

/// The diagnosis of a cluster that is broken now, for the command line.
pub mod outage {
    pub use crate::what_if::outage::*;
}

/// Remedies for a cluster that is broken now, each tried on copies of it.
pub mod remedy {
    pub use crate::what_if::remedy::*;
}
