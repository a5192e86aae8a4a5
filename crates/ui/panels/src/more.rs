//! What a narrow window's top bar has no room for: panels, sharing, help, theme, language.

use crate::dialog::DialogFrame;
use crate::focus::use_focus;
use crate::icon::{Icon, IconView};
use slotlab_seam::msg::Msg;
use slotlab_seam::page::{ConsoleTab, Dialog, Panel, Theme, Topic};
use slotlab_seam::say::{Lang, word};
use yew::prelude::*;

/// Properties of [`More`].
#[derive(Properties, PartialEq)]
pub struct MoreProps {
    /// Whether the page stands in an article.
    #[prop_or_default]
    pub framed: bool,
    /// The language.
    pub lang: Lang,
    /// The theme.
    pub theme: Theme,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The dialog. It takes the focus.
#[component]
pub fn More(MoreProps { framed, lang, theme, on_msg }: &MoreProps) -> Html {
    let close = use_node_ref();
    use_focus(&close);
    let (other, icon, id) = theme_switch(*theme);
    let row = |icon: Icon, id: &str, msg: Msg| {
        html! {
            <button class="btn" onclick={leave(on_msg, msg)}>
                <IconView {icon} />{ word(*lang, id) }
            </button>
        }
    };
    html! {
        <DialogFrame name="more" title={word(*lang, "more-title")} lang={*lang} {close} {on_msg}>
            if !*framed { { row(Icon::Lens, "topic-hash", Msg::Topic(Topic::Hash)) } }
            { row(Icon::File, "files", Msg::Panel(Panel::Files)) }
            { row(Icon::Layers, "console-log", Msg::Console(ConsoleTab::Log)) }
            { row(Icon::Eye, "sheet-node", Msg::Panel(Panel::Node)) }
            { row(Icon::Book, "lesson-title", Msg::Dialog(Some(Dialog::Lessons))) }
            if !*framed { { row(Icon::Board, "desk-open", Msg::Dialog(Some(Dialog::Desk))) } }
            { row(Icon::Share, "share-title", Msg::Dialog(Some(Dialog::Share))) }
            { row(Icon::Help, "help-title", Msg::Dialog(Some(Dialog::Help))) }
            { row(icon, id, Msg::Theme(other)) }
            <Languages lang={*lang} {on_msg} />
        </DialogFrame>
    }
}

/// What leads elsewhere closes the menu first.
fn leave(on_msg: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    let on_msg = on_msg.clone();
    Callback::from(move |_| {
        if !matches!(msg, Msg::Theme(_)) {
            on_msg.emit(Msg::Dialog(None));
        }
        on_msg.emit(msg.clone());
    })
}

/// The theme that the switch leads to, with its icon and its words.
pub(super) fn theme_switch(now: Theme) -> (Theme, Icon, &'static str) {
    match now {
        Theme::Dark => (Theme::Light, Icon::Sun, "theme-light"),
        Theme::Light => (Theme::Dark, Icon::Moon, "theme-dark"),
    }
}

/// The way to the other language, in that language's own words: whoever needs it can read it.
#[component]
pub fn Languages(LanguagesProps { lang, on_msg }: &LanguagesProps) -> Html {
    html! {
        { for Lang::ALL.into_iter().filter(|one| one != lang).map(|one| html! {
            <button class="btn bare lang" lang={one.tag()} onclick={on_msg.reform(move |_: MouseEvent| Msg::Lang(one))}>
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
    /// The language now.
    pub lang: Lang,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}
