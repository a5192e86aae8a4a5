//! The methods of [`Session`](super::Session): routing, and the operations that involve several features.

mod bar;
pub(crate) mod block_command;
mod course;
mod course_steps;
pub(crate) mod diagnosis;
pub(crate) mod embed_source;
mod failures;
mod features;
mod feedback;
mod files;
mod history;
mod keys;
mod lesson_lab;
mod lesson_screen;
mod lesson_stage;
mod lessons;
mod navigation;
mod nodes;
mod opening;
mod practice;
mod queries;
mod replay;
mod routing;
mod saving;
pub mod start;
mod undo;
