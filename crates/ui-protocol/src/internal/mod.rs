//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod action_marks;
pub mod bar;
pub mod button;
pub mod card;
mod card_message;
pub mod challenges;
mod challenges_message;
pub mod classes;
mod classes_message;
pub mod data;
pub mod design;
pub mod diagnosis;
pub mod failures;
mod failures_message;
pub mod keys;
mod keys_message;
pub mod lesson_controls;
pub mod lesson_input;
pub(crate) mod message;
pub mod node_menu;
pub mod nodes;
mod nodes_message;
pub mod outside_work;
pub mod pins;
mod pins_message;
pub mod presentation;
pub mod scorm;
pub mod screen;
pub mod submitters_message;
pub mod teacher;
mod teacher_tab;
mod update;

pub use crate::compat::message::{COPY_CONF, UNDO_ACTION};
pub use message::{Message, Navigation, Request};
pub use update::{Update, ViewChanges};
