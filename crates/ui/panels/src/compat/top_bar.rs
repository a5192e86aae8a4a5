//! The released `TopBar` component: a wrapper around the page's `Header`.

use crate::icon::{Icon, IconView};
use crate::internal::Header;
use crate::lab_store::LabButton;
use crate::more::server;
use crate::shared::Shared;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::internal::screen::ScreenOptions;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::class::{AssignmentMsg, ClassMsg};
use slotlab_protocol::page::{Panels, Theme};
use slotlab_protocol::view::lab_store::LabMenu;
use slotlab_protocol::view::partition::Choice;
use slotlab_protocol::view::top::Top;
use slotlab_protocol::view::undo::Undo;
use yew::prelude::*;

/// Properties of [`TopBar`].
#[derive(Properties, PartialEq)]
pub struct TopBarProps {
    /// The header's content.
    pub top: Shared<Top>,
    /// The open lab and the list of all labs.
    pub shelf: Shared<LabMenu>,
    /// The actions that can be undone and redone.
    pub undo: Shared<Undo>,
    /// Which panels are open.
    pub open: Panels,
    /// Whether the page is embedded in an article.
    pub framed: bool,
    /// Whether a lesson is on the screen.
    pub learns: bool,
    /// Whether that lesson is an exercise of an assignment.
    #[prop_or_default]
    pub in_assignment: bool,
    /// The server versions, with the one that runs selected.
    #[prop_or_default]
    pub servers: Vec<Choice>,
    /// The language.
    pub lang: Lang,
    /// The theme.
    pub theme: Theme,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The top bar. Everything else is in the menu at its end.
#[component]
pub fn TopBar(props: &TopBarProps) -> Html {
    let TopBarProps { top, shelf, undo, framed, learns, lang, on_msg, .. } = props;
    let options = ScreenOptions { has_site_links: !framed, ..ScreenOptions::new(None) };
    let place = html! {
        <>
            if *learns { { back(props.in_assignment, *lang, on_msg) } } else { <LabButton shelf={shelf.clone()} lang={*lang} {on_msg} /> }
            { server(&props.servers, *lang, on_msg) }
        </>
    };
    html! { <Header {top} {undo} {options} {place} lang={*lang} {on_msg} /> }
}

/// The button that leaves a lesson for its assignment, or for the user's own lab.
fn back(in_assignment: bool, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let (label, msg) = if in_assignment {
        ("assignment-back", ClassMsg::Assignment(AssignmentMsg::List))
    } else {
        ("lesson-back", ClassMsg::Leave)
    };
    html! {
        <button class="btn back" onclick={on_msg.reform(move |_: MouseEvent| Msg::Class(msg.clone()))}>
            <IconView icon={Icon::Left} /><span>{ word(lang, label) }</span>
        </button>
    }
}
