//! The methods of [`Session`](super::Session): routing, and the operations that involve several features.

pub(crate) mod block_command;
mod course;
mod course_steps;
pub(crate) mod embed_source;
mod features;
mod feedback;
mod files;
mod bar;
mod keys;
mod nodes;
mod failures;
mod history;
mod lesson_lab;
mod lesson_screen;
mod lesson_stage;
mod lessons;
mod navigation;
mod opening;
mod practice;
mod queries;
mod replay;
mod routing;
mod saving;
pub mod start;
mod undo;
