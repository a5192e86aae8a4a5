//! Submitters in `slotlab grade`, whose option `--match` answers what the page asks with "This is…".

pub use crate::app::classroom::owner_prompts::group_obstacle;
pub use crate::app::classroom::view::command_line::submitters::*;
