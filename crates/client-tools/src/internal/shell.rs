//! The reader of prompts, and what scripts can do to files.

pub use crate::compose::writable::writable_configs;
pub use crate::shell::data_files::*;
pub use crate::shell::prompt::{Pattern, Prompt, is_comment, split_prompt, without_second_prompt};
