//! A toast that reports the last action, with a button to undo it.

use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::undo::Undo;
use yew::prelude::*;

/// Properties of [`ToastView`].
#[derive(Properties, PartialEq)]
pub struct ToastProps {
    /// The undo state, which holds the toast's content.
    pub undo: Shared<Undo>,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The toast. Its live region is always mounted, so that a screen reader announces new content.
#[component]
pub fn ToastView(ToastProps { undo, on_msg }: &ToastProps) -> Html {
    html! {
        <div class="did" role="status">
            if let Some(toast) = &undo.toast {
                <div class="did-toast" key={toast.says.clone()}>
                    <IconView icon={icon(&toast.msg)} />
                    <span>{ &toast.says }</span>
                    if !toast.button.is_empty() {
                        <button class="btn" onclick={{ let msg = toast.msg.clone(); on_msg.reform(move |_: MouseEvent| msg.clone()) }}>
                            { &toast.button }
                        </button>
                        <kbd aria-hidden="true">{ toast.keys }</kbd>
                    }
                </div>
            }
        </div>
    }
}

/// The icon for the action of the toast's button.
fn icon(msg: &Msg) -> Icon {
    match msg {
        Msg::TogglePlay => Icon::Play,
        Msg::Redo => Icon::Redo,
        _ => Icon::Undo,
    }
}
