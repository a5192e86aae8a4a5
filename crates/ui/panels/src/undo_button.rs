//! The buttons Undo and Redo.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::{Message, UndoMessage};
use slotlab_ui_protocol::view::undo::Undo;
use yew::prelude::*;

/// Properties of [`UndoButton`].
#[derive(Properties, PartialEq)]
pub(crate) struct UndoButtonProps {
    /// Descriptions of the actions that can be undone and redone.
    pub(crate) undo: Shared<Undo>,
    /// The language.
    pub(crate) lang: Lang,
}

/// The Undo and Redo buttons. Their tooltips name the action that would be undone or redone.
#[component]
pub(crate) fn UndoButton(UndoButtonProps { undo, lang }: &UndoButtonProps) -> Html {
    let dispatch = use_dispatch();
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
            <button class="btn bare undo" aria-disabled={off} {title} onclick={dispatch.reform(|_: MouseEvent| Message::Undo(UndoMessage::Undo))}>
                <IconView icon={Icon::Undo} /><span>{ word(*lang, "undo") }</span>
            </button>
            // Redo is always rendered, so that the style sheet can keep its space and Undo does not move between presses.
            <button class="ib redo" aria-disabled={undo.redo.is_none().to_string()} aria-label={again.clone()} title={again}
                onclick={dispatch.reform(|_: MouseEvent| Message::Undo(UndoMessage::Redo))}><IconView icon={Icon::Redo} /></button>
        </>
    }
}
