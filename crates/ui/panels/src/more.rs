//! What a narrow window's top bar has no room for: topics, panels, views, sharing, help, theme, language.

use crate::browser;
use crate::carry;
use crate::dialog::DialogFrame;
use crate::focus::use_focus;
use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use slotlab_protocol::internal::{Message, Navigation};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::{ConsoleTab, Dialog, Panel, StageKind, Theme, Topic};
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::navigation::NavigationView;
use slotlab_ui_kit::internal::{use_context_parts, use_dispatch};
use yew::prelude::*;

/// Properties of [`More`].
#[derive(Properties, PartialEq)]
pub struct MoreProps {
    /// Whether the page stands in an article.
    #[prop_or_default]
    pub framed: bool,
    /// The open view, where views are offered.
    #[prop_or_default]
    pub navigation: Option<Shared<NavigationView>>,
    /// The language.
    pub lang: Lang,
    /// The theme.
    pub theme: Theme,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The dialog. It takes the focus.
#[component]
pub fn More(MoreProps { framed, navigation, lang, theme, on_msg }: &MoreProps) -> Html {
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
    let plain = |id: &str, msg: Msg| html! { <button class="btn" onclick={leave(on_msg, msg)}>{ word(*lang, id) }</button> };
    let save = |view: StageKind| move |_| carry::save_view(view);
    html! {
        <DialogFrame name="more" title={word(*lang, "more-title")} lang={*lang} {close} {on_msg}>
            if !*framed { <div class="more-group">{ for Topic::ALL.iter().map(|&it| plain(it.label(), Msg::Topic(it))) }</div> }
            { row(Icon::File, "files", Msg::Panel(Panel::Files)) }
            { row(Icon::Layers, "console-log", Msg::Console(ConsoleTab::Log)) }
            { row(Icon::Eye, "sheet-node", Msg::Panel(Panel::Node)) }
            { row(Icon::Book, "lesson-title", Msg::Dialog(Some(Dialog::Lessons))) }
            if !*framed { { row(Icon::Board, "desk-open", Msg::Dialog(Some(Dialog::Desk))) } }
            { row(Icon::Share, "share-title", Msg::Dialog(Some(Dialog::Share))) }
            { row(Icon::Help, "help-title", Msg::Dialog(Some(Dialog::Help))) }
            if let Some(navigation) = navigation.as_ref().filter(|it| it.has_views) {
                <h3>{ word(*lang, "views") }</h3>
                <div class="more-group">
                    { for StageKind::ALL.iter().map(|&it| plain(it.label(), Msg::from(Navigation::View(it)))) }
                    <button class="btn" aria-pressed={navigation.is_text.to_string()}
                        onclick={leave(on_msg, Msg::from(Navigation::AsText(!navigation.is_text)))}>{ word(*lang, "view-as-text") }</button>
                    if !navigation.is_text { <button class="btn" onclick={save(navigation.view)}>{ word(*lang, "view-save") }</button> }
                </div>
            }
            <AllTools lang={*lang} {on_msg} />
            { row(icon, id, Msg::Theme(other)) }
            <Languages lang={*lang} {on_msg} />
        </DialogFrame>
    }
}

/// What leads elsewhere closes the menu first.
#[doc(hidden)]
pub fn leave(on_msg: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    let on_msg = on_msg.clone();
    Callback::from(move |_| {
        if !matches!(msg, Msg::Theme(_)) {
            on_msg.emit(Msg::Dialog(None));
        }
        on_msg.emit(msg.clone());
    })
}

#[derive(Properties, PartialEq)]
pub(super) struct AllToolsProps {
    pub(super) lang: Lang,
    pub(super) on_msg: Callback<Msg>,
}

/// Shows every tool of the playground, or only those in use.
#[component]
pub(super) fn AllTools(AllToolsProps { lang, on_msg }: &AllToolsProps) -> Html {
    let (context, dispatch) = (use_context_parts(), use_dispatch(on_msg));
    let Some(view) = &*context.playground else { return html! {} };
    let (is_on, label) = (view.has_all_tools, word(*lang, "all-tools"));
    let onclick = dispatch.reform(move |_: MouseEvent| {
        // A narrow top bar has this button only while it is off.
        if browser::is_on(".top .all-tools") {
            browser::focus_on(".top .narrow-only");
        }
        Message::AllTools(!is_on)
    });
    html! {
        <button class="btn all-tools" aria-pressed={is_on.to_string()} title={label.clone()} {onclick}>
            <IconView icon={Icon::Panel} /><span>{ label }</span>
        </button>
    }
}

/// The theme that the switch leads to, with its icon and its words.
#[doc(hidden)]
pub fn theme_switch(now: Theme) -> (Theme, Icon, &'static str) {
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
