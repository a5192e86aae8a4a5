//! The messages that the session handles: user actions, and events that the browser reports.

pub mod application;
pub mod author;
mod browser;
pub mod builder;
#[doc(hidden)]
pub(crate) mod card;
#[doc(hidden)]
pub(crate) mod challenges;
pub mod class;
#[doc(hidden)]
pub(crate) mod classes;
pub mod classroom;
pub mod console;
pub mod course;
pub mod drill;
pub mod embedding;
#[doc(hidden)]
pub(crate) mod failures_panel;
pub mod feedback;
#[doc(hidden)]
pub mod figure;
pub mod hashing;
pub mod keys;
#[doc(hidden)]
pub(crate) mod keys_panel;
pub mod lab;
pub mod lab_store;
pub mod lesson;
mod message;
mod navigation;
#[doc(hidden)]
pub(crate) mod nodes_panel;
mod operation;
#[doc(hidden)]
pub mod outside_work;
mod page;
pub mod partition;
pub mod paste;
#[doc(hidden)]
pub(crate) mod pins;
mod playback;
mod project;
#[doc(hidden)]
pub mod requests;
pub mod roster;
mod selection;
mod share;
pub mod slot_selection;
pub mod speed;
pub mod storage;
#[doc(hidden)]
pub mod submitters;
#[doc(hidden)]
pub(crate) mod teacher_tab;
mod undo;
pub mod what_if;
pub mod why;
pub mod zoom;

pub use browser::BrowserMessage;
pub use console::ConsoleMessage;
pub use message::{Message, Request};
pub use navigation::Navigation;
pub use operation::OperationMessage;
pub use page::PageMessage;
pub use playback::PlaybackMessage;
pub use project::ProjectMessage;
pub use selection::SelectionMessage;
pub use share::ShareMessage;
pub use undo::UndoMessage;
