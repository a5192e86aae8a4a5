//! The reader of prompts.

pub use crate::shell::prompt::{Prompt, is_comment, split_prompt, without_second_prompt};
