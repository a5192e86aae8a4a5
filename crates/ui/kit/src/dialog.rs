//! The frame that all dialogs share: a title, a link to the manual, a close button and a focus trap.

use crate::dispatch::use_dispatch;
use crate::focus::trap_focus;
use crate::icon::{Icon, IconView};
use crate::manual::ManualPage;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::{Message, PageMessage};
use yew::prelude::*;

/// Properties of [`DialogFrame`].
#[derive(Properties, PartialEq)]
pub struct DialogFrameProps {
    /// The dialog's name. It is the CSS class, and with `-title` appended the ID of the heading.
    pub name: &'static str,
    /// Its title.
    pub title: String,
    /// The language.
    pub lang: Lang,
    /// A node ref for the close button, for dialogs that focus it first.
    #[prop_or_default]
    pub close: NodeRef,
    /// The page of the manual to link to, if it is not the usual one for `name`.
    #[prop_or_default]
    pub manual: Option<ManualPage>,
    /// The dialog's content.
    pub children: Children,
}

/// The frame of a dialog. A click beside it closes it; so does Esc (`keyboard`).
#[component]
pub fn DialogFrame(props: &DialogFrameProps) -> Html {
    let DialogFrameProps { name, title, lang, close, manual, children } = props;
    let dispatch = use_dispatch();
    let manual = manual.or_else(|| ManualPage::of_dialog(name));
    let id = format!("{name}-title");
    let leave = dispatch.reform(|_: MouseEvent| Message::Page(PageMessage::Dialog(None)));
    html! {
        <div class="dialog" onclick={leave.clone()}>
            <section class={*name} role="dialog" aria-modal="true" aria-labelledby={id.clone()}
                onclick={Callback::from(|event: MouseEvent| event.stop_propagation())}
                onkeydown={Callback::from(|event: KeyboardEvent| trap_focus(&event))}>
                <header role="presentation">
                    <h2 {id}>{ title }</h2>
                    if let Some(page) = manual { { page.link(*lang) } }
                    <button class="ib" ref={close} aria-label={word(*lang, "close")} onclick={leave}>
                        <IconView icon={Icon::Cross} />
                    </button>
                </header>
                { children.clone() }
            </section>
        </div>
    }
}
