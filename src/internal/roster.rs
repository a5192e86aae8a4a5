//! Helpers for `slotlab grade`: reading the class roster, and preparing the grade file that is uploaded to a learning
//! system.

pub use crate::app::classroom::roster_upload::worksheet_with_hand_ins;
pub use crate::app::classroom::view::command_line::roster::*;
