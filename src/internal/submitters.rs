//! Matches submissions to students for `slotlab grade`. Its `--match` option answers the question that the page asks
//! with "This is…".

pub use crate::app::classroom::owner_prompts::group_obstacle;
pub use crate::app::classroom::view::command_line::submitters::*;
