//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

mod message;
mod update;

pub use crate::compat::message::{COPY_CONF, UNDO_ACTION};
pub use message::{Message, Navigation, Request};
pub use update::{Update, ViewChanges};
