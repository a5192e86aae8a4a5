//! Internal types that Slotlab's crates share. They are not part of the API, and can change in any release.

pub mod variables;

pub mod duration {
    pub use crate::primitives::duration::*;
}
pub mod event {
    pub use crate::model::event::*;
}
pub mod fault {
    pub use crate::model::fault::*;
}
pub mod bulk_limits {
    pub use crate::model::bulk_limits::*;
}
