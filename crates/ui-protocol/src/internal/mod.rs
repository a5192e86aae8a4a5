//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod action_marks;
pub mod bar;
pub mod button;
pub mod data;
pub mod diagnosis;
pub mod failures;
mod failures_message;
pub mod keys;
mod keys_message;
pub(crate) mod message;
pub mod node_menu;
pub mod nodes;
mod nodes_message;
pub mod tour;
mod update;

pub use crate::compat::message::{COPY_CONF, UNDO_ACTION};
pub use message::{Message, Navigation, Request};
pub use update::{Update, ViewChanges};
