//! The console in which the user types `redis-cli` and shell commands: the prompt, the shell behind it, and the panel
//! with its output.

pub(crate) mod failure;
pub(crate) mod fallback_node;
pub(crate) mod foreground;
pub mod input;
pub mod line_editor;
pub(crate) mod pasted_lines;
pub(crate) mod prompt;
pub(crate) mod queue;
pub mod shell;
mod submission;
pub(crate) mod terminal;
pub(crate) mod tips;
pub mod view;
