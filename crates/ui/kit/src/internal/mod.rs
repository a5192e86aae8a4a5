//! Working types that the page's crates share. No part of the API: they can change in any release.

pub use crate::action_button::ActionButton;
pub use crate::command_preview::{
    CommandPreview, CommandPreviewProvider, CommandPreviewState, ShowCommands,
};
pub use crate::control_icon::ControlIcon;
pub use crate::copy_status::{CopyStatus, use_copy_status};
pub(crate) use crate::manual::DialogManualLink;
pub use crate::manual::ManualPage;
pub use crate::non_empty::non_empty;
pub use crate::popup::place_popup;
pub use crate::result_row::{ResultMark, result_row};
pub use crate::tab_keys::next_tab;
pub use crate::topic_card::{TopicCard, TopicCardProps, details_link, details_toggle};
pub use crate::view_parts::{ContextParts, Parts, use_context_parts};

pub use crate::dispatch::use_dispatch;

pub mod connection {
    pub use crate::connection::*;
}
pub mod design {
    pub use crate::design_editor::*;
}
