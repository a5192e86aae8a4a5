//! Shell helpers for Slotlab's other crates: prompt parsing, and queries about a script's effect on data files.

pub use crate::compose::writable::writable_configs;
pub use crate::shell::data_files::*;
pub use crate::shell::prompt::{Pattern, Prompt, is_comment, split_prompt, without_second_prompt};
