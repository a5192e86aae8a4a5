//! Working types that the page's crates share. No part of the API: they can change in any release.

mod action_button;
mod command_preview;
pub mod connection;
mod control_icon;
pub mod design;
mod manual;
mod non_empty;
mod parts;
mod popup;
mod result_row;
mod tab_keys;

pub use action_button::ActionButton;
pub use command_preview::{
    CommandPreview, CommandPreviewProvider, CommandPreviewState, ShowCommands,
};
pub use control_icon::ControlIcon;
pub(crate) use manual::DialogManualLink;
pub use manual::ManualPage;
pub use non_empty::non_empty;
pub use parts::{ContextParts, Parts, use_context_parts};
pub use popup::place_popup;
pub use result_row::{ResultMark, result_row};
pub use tab_keys::next_tab;

use slotlab_protocol::internal::Message;
use slotlab_protocol::msg::Msg;
use yew::Callback;

/// The callback for any message. Outside Slotlab's page, the released messages go to `on_msg`.
#[yew::hook]
pub fn use_dispatch(on_msg: &Callback<Msg>) -> Callback<Message> {
    let on_msg = on_msg.clone();
    yew::use_context::<Callback<Message>>().unwrap_or_else(|| {
        Callback::from(move |it: Message| {
            it.into_released().into_iter().for_each(|msg| on_msg.emit(msg))
        })
    })
}
