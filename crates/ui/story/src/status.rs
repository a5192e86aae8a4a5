//! The status caption, which is also an ARIA live region, and the toast for errors.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::view::caption::Caption;
use yew::prelude::*;

/// Properties of [`Status`].
#[derive(Properties, PartialEq)]
pub struct StatusProps {
    /// The caption's text and time.
    pub caption: Shared<Caption>,
}

/// The caption.
#[component]
pub fn Status(StatusProps { caption }: &StatusProps) -> Html {
    html! {
        <>
            <p class={classes!("caption", caption.text.is_empty().then_some("vh"))} role="status" aria-live="polite">
                <span class="mono" aria-hidden="true">{ &caption.at }</span>
                <span>{ &caption.text }</span>
            </p>
            <p class="vh" role="alert">{ &caption.urgent }</p>
        </>
    }
}

/// Properties of [`Notice`].
#[derive(Properties, PartialEq)]
pub struct NoticeProps {
    /// The error message, if there is one.
    pub notice: Shared<Option<String>>,
    /// The language.
    pub lang: Lang,
}

/// An error toast, shown until it is dismissed.
#[component]
pub fn Notice(NoticeProps { notice, lang }: &NoticeProps) -> Html {
    let dispatch = use_dispatch();
    let Some(notice) = &**notice else { return Html::from("") };
    html! {
        <div class="toast" role="alert">
            <IconView icon={Icon::Warning} class="wrn" />
            <span>{ notice }</span>
            <button class="ib" aria-label={word(*lang, "close")} onclick={dispatch.reform(|_| Message::Page(PageMessage::Dismiss))}>
                <IconView icon={Icon::Cross} />
            </button>
        </div>
    }
}
