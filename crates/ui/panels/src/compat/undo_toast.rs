//! A notice of what was done last, with the way back.

use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::undo::Undo;
use yew::prelude::*;

/// Properties of [`ToastView`].
#[derive(Properties, PartialEq)]
pub struct ToastProps {
    /// What to say.
    pub undo: Shared<Undo>,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The toast. The region is always there, so that a screen reader hears what comes into it.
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

/// The sign of what its button does.
fn icon(msg: &Msg) -> Icon {
    match msg {
        Msg::TogglePlay => Icon::Play,
        Msg::Redo => Icon::Redo,
        _ => Icon::Undo,
    }
}
