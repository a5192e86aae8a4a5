//! The buttons Undo and Redo.

pub use crate::compat::undo_toast::{_ToastProps, ToastProps, ToastView};

use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::undo::Undo;
use yew::prelude::*;

/// Properties of [`UndoButton`].
#[derive(Properties, PartialEq)]
pub struct UndoButtonProps {
    /// What can be taken back.
    pub undo: Shared<Undo>,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The buttons. Their titles say what is taken back, or done again.
#[component]
pub fn UndoButton(UndoButtonProps { undo, lang, on_msg }: &UndoButtonProps) -> Html {
    let title = match &undo.undo {
        Some(done) => format!("{} (Ctrl Z): {done}", word(*lang, "undo")),
        None => word(*lang, "undo-nothing"),
    };
    let off = undo.undo.is_none().to_string();
    let again = match &undo.redo {
        Some(undone) => format!("{} (Ctrl Y): {undone}", word(*lang, "redo")),
        None => word(*lang, "redo-nothing"),
    };
    html! {
        <>
            <button class="btn bare undo" aria-disabled={off} {title} onclick={on_msg.reform(|_: MouseEvent| Msg::Undo)}>
                <IconView icon={Icon::Undo} /><span>{ word(*lang, "undo") }</span>
            </button>
            // Its room is kept: nothing moves under whoever presses undo several times. A phone has none to keep,
            // and shows it before undo while there is something to do again.
            <button class="ib redo" aria-disabled={undo.redo.is_none().to_string()} aria-label={again.clone()} title={again}
                onclick={on_msg.reform(|_: MouseEvent| Msg::Redo)}><IconView icon={Icon::Redo} /></button>
        </>
    }
}
