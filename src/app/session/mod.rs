//! The methods of [`Session`](super::Session): routing, and the operations that involve several features.

pub(crate) mod article_pins;
mod bar;
pub(crate) mod block_command;
mod card;
pub(crate) mod diagnosis;
pub(crate) mod embed_source;
mod embed_work;
mod failures;
mod features;
mod files;
mod history;
mod keys;
mod navigation;
pub(crate) mod newer_link;
mod nodes;
mod opening;
pub(crate) mod pin_access;
mod pins;
mod queries;
mod replay;
mod routing;
mod saving;
pub(crate) mod screen;
pub mod start;
mod teacher;
mod undo;
