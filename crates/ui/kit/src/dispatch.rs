//! The hook through which a component sends messages to the engine.

use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::message::Message;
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
