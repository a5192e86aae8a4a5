//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod diagnostic;
pub mod lesson;

pub use slotlab_engine::internal::*;

/// The backend and the view of the whole page.
pub mod page {
    pub use crate::app::view::{View, of as view};
    pub use crate::backend::{Backend, Gauges};
}
