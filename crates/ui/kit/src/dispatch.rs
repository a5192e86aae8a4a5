//! The hook through which a component sends messages to the engine.

use slotlab_ui_protocol::messages::Message;
use yew::Callback;

/// The callback of the nearest `ContextProvider<Callback<Message>>`: the root component's, unless a component wraps it
/// for its children. Without one, as in an exported picture, it does nothing.
#[yew::hook]
pub fn use_dispatch() -> Callback<Message> {
    yew::use_context().unwrap_or_default()
}
