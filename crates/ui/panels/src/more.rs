//! The menu More: the lab's panels and settings, the topics, sharing, help, theme and language.

use crate::dialog::DialogFrame;
use crate::focus::use_focus;
use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::builder::{BuildMsg, CreateStepsMsg};
use slotlab_protocol::msg::course::CourseMsg;
use slotlab_protocol::page::{ConsoleTab, Dialog, Panel, Theme, Topic};
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::navigation::NavigationView;
use slotlab_protocol::view::partition::Choice;
use slotlab_ui_kit::choice::ChoiceSelect;
use slotlab_ui_kit::internal::{ControlIcon, ShowCommands};
use yew::prelude::*;

/// Properties of [`More`].
#[derive(Properties, PartialEq)]
pub struct MoreProps {
    /// Whether the page stands in an article.
    #[prop_or_default]
    pub framed: bool,
    /// The server versions, among the rest of the navigation.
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
    let topic = |icon: Icon, topic: Topic| row(icon, topic.label(), Msg::Topic(topic));
    let dialog = |icon: Icon, id: &str, dialog: Dialog| row(icon, id, Msg::Dialog(Some(dialog)));
    // The style sheet hides it where the header has room for its own button.
    let also_in_header = |icon: Icon, id: &str, dialog: Dialog| {
        html! {
            <button class="btn in-header" onclick={leave(on_msg, Msg::Dialog(Some(dialog)))}>
                <IconView {icon} />{ word(*lang, id) }
            </button>
        }
    };
    let has_topics = navigation.iter().any(|it| it.has_topics);
    let create_steps = Msg::Build(BuildMsg::Steps(CreateStepsMsg::OfLab(String::new())));
    html! {
        <DialogFrame name="more" title={word(*lang, "more-title")} lang={*lang} {close} {on_msg}>
            <h3>{ word(*lang, "more-lab") }</h3>
            <div class="more-group panels">
                { row(Icon::File, "files", Msg::Show(Panel::Files)) }
                { row(Icon::Layers, "console-log", Msg::Console(ConsoleTab::Log)) }
                <button class="btn to-console" onclick={leave(on_msg, Msg::Console(ConsoleTab::Cli))}><IconView icon={Icon::Play} />{ word(*lang, "more-console") }</button>
                { row(Icon::Eye, "more-node", Msg::Panel(Panel::Node)) }
                { also_in_header(Icon::Share, "share", Dialog::Share) }
                { for navigation.iter().map(|it| server(&it.servers, *lang, on_msg)) }
            </div>
            <h3>{ word(*lang, "more-explore") }</h3>
            <div class="more-group">
                if !*framed { { row(Icon::Play, "more-tour", Msg::Steps(true)) } }
                if !*framed || has_topics {
                    { topic(Icon::Lens, Topic::Hash) }
                    { row(Icon::Next, "more-create-steps", create_steps) }
                }
                // New… and What if… lead there too, but an embed may lack their tabs.
                if *framed && has_topics {
                    { topic(Icon::Plus, Topic::Build) }
                    { topic(Icon::Warning, Topic::WhatIf) }
                }
                { also_in_header(Icon::Book, "lesson-title", Dialog::Lessons) }
                if !*framed {
                    <button class="btn" onclick={leave(on_msg, CourseMsg::Challenges.into())}>{ ControlIcon::Star.view() }{ word(*lang, "challenges-title") }</button>
                    { dialog(Icon::Board, "desk-open", Dialog::Desk) }
                }
            </div>
            <div class="more-group">
                { dialog(Icon::Help, "help-title", Dialog::Help) }
                { row(icon, id, Msg::Theme(other)) }
                if !*framed { <ShowCommands lang={*lang} class="btn" /> }
                <Languages lang={*lang} {on_msg} />
            </div>
        </DialogFrame>
    }
}

/// Which version runs, and the way to another.
pub(crate) fn server(choices: &[Choice], lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let label = word(lang, "server-version");
    match choices {
        [] => html! {},
        [only] => html! { <p class="server" title={label}>{ &only.label }</p> },
        _ => html! {
            <div class="server" title={word(lang, "server-version.hint")}>
                <ChoiceSelect {label} choices={choices.to_vec()} {on_msg} />
            </div>
        },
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
