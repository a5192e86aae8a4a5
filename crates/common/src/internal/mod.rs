//! Internal types that Slotlab's crates share. They are not part of the API, and can change in any release.

pub mod variables;

pub mod duration {
    pub use crate::words::duration::*;
}
pub mod event {
    pub use crate::shapes::event::*;
}
pub mod fault {
    pub use crate::shapes::fault::*;
}
pub mod bulk_limits {
    pub use crate::shapes::bulk_limits::*;
}
