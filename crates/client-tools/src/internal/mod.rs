//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod client;
pub mod diagnostic;
pub mod key_workload;
pub mod shell;

pub use slotlab_common::internal::*;

pub mod action {
    pub use crate::action::*;
}
pub mod key_set {
    pub use crate::key_set::*;
}
pub mod pins {
    pub use crate::pins::*;
}
