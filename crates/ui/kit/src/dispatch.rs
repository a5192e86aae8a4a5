//! The hook through which a component sends messages to the engine.

use slotlab_protocol::msg::Message;
use yew::Callback;

/// The callback for any message. Outside Slotlab's page, the released messages go to `on_msg`.
#[yew::hook]
pub fn use_dispatch(on_msg: &Callback<Message>) -> Callback<Message> {
    yew::use_context::<Callback<Message>>().unwrap_or_else(|| on_msg.clone())
}
