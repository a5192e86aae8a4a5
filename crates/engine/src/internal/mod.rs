//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod key_census;
pub mod limits;
pub mod procedure;
pub mod sim;
pub mod story;
pub mod traffic;

pub use slotlab_tools::internal::*;

pub mod diagnosis {
    pub use crate::diagnosis::*;
}
