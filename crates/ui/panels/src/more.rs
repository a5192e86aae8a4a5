//! Controls shared by the More menu and the header: the server version, the theme and the language.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::buttons::DropDown;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::Icon;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Theme;
use slotlab_ui_protocol::view::button::Button;
use yew::prelude::*;

/// Shows the running server version, as a selector if there are several.
pub fn server(choices: &[Button], lang: Lang) -> Html {
    let label = word(lang, "server-version");
    match choices {
        [] => html! {},
        [only] => html! { <p class="server" title={label}>{ &only.label }</p> },
        _ => html! {
            <div class="server" title={word(lang, "server-version.hint")}>
                <DropDown {label} choices={choices.to_vec()} />
            </div>
        },
    }
}

/// A click handler that closes the menu and then sends `msg`. A theme change leaves the menu open.
pub fn close_and_send(dispatch: &Callback<Message>, msg: Message) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        if !matches!(msg, Message::Page(PageMessage::Theme(_))) {
            dispatch.emit(Message::Page(PageMessage::Dialog(None)));
        }
        dispatch.emit(msg.clone());
    })
}

/// The theme that the switch changes to, with its icon and the id of its label.
pub fn theme_switch(current: Theme) -> (Theme, Icon, &'static str) {
    match current {
        Theme::Dark => (Theme::Light, Icon::Sun, "theme-light"),
        Theme::Light => (Theme::Dark, Icon::Moon, "theme-dark"),
    }
}

/// A button for each other language, labelled in that language so that its speakers can read it.
#[component]
pub fn Languages(LanguagesProps { lang }: &LanguagesProps) -> Html {
    let dispatch = use_dispatch();
    html! {
        { for Lang::ALL.into_iter().filter(|one| one != lang).map(|one| html! {
            <button class="btn bare lang" lang={one.tag()} onclick={dispatch.reform(move |_: MouseEvent| Message::Page(PageMessage::Lang(one)))}>
                { word(*lang, name_of(one)) }
            </button>
        }) }
    }
}

fn name_of(lang: Lang) -> &'static str {
    match lang {
        Lang::En => "language-en",
        Lang::Ko => "language-ko",
    }
}

/// Properties of [`Languages`].
#[derive(Properties, PartialEq)]
pub struct LanguagesProps {
    /// The current language.
    pub lang: Lang,
}
