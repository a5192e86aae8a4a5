//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

mod message;
mod update;

pub use message::{COPY_CONF, Message, Navigation, Request, UNDO_ACTION};
pub use update::{Update, ViewChanges};
