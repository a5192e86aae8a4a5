//! The roster and the file for upload, as `slotlab grade` needs them.

pub use crate::app::classroom::roster_upload::worksheet_with_hand_ins;
pub use crate::app::classroom::view::command_line::roster::*;
