//! The dialog that shows the progress of opening a recording, or the error if it cannot be opened.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::{trap_focus, use_focus};
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::share::OpeningView;
use yew::prelude::*;

/// Properties of [`OpeningDialog`].
#[derive(Properties, PartialEq)]
pub struct OpeningDialogProps {
    /// What to show.
    pub opening: OpeningView,
    /// The language.
    pub lang: Lang,
}

/// The dialog. Its only button takes the focus.
#[component]
pub fn OpeningDialog(OpeningDialogProps { opening, lang }: &OpeningDialogProps) -> Html {
    let dispatch = use_dispatch();
    let close = use_node_ref();
    use_focus(&close);
    let role = if opening.percent.is_some() { "dialog" } else { "alertdialog" };
    html! {
        <div class="dialog">
            <section class="opening" {role} aria-modal="true" aria-labelledby="opening-title"
                aria-describedby="opening-says"
                onkeydown={Callback::from(|event: KeyboardEvent| trap_focus(&event))}>
                <h2 id="opening-title">{ &opening.title }</h2>
                <div id="opening-says">
                    <p>{ &opening.status }</p>
                    if !opening.fix.is_empty() { <p class="sec">{ &opening.fix }</p> }
                </div>
                if let Some(percent) = opening.percent {
                    <progress max="100" value={percent.to_string()} aria-label={word(*lang, "opening-progress")} />
                }
                <p class="row-of">
                    <button class="btn" ref={close} onclick={dispatch.reform(|_| Message::Share(ShareMessage::CloseOpening))}>{ &opening.close_label }</button>
                </p>
            </section>
        </div>
    }
}
