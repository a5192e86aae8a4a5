//! The help dialog, with a button for each thing to try.

use crate::help_dialog::HelpDialog;
use crate::shared::Shared;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::help::HelpButton;
use yew::prelude::*;

/// Properties of [`Help`].
#[derive(Properties, PartialEq)]
pub struct HelpProps {
    /// The language.
    pub lang: Lang,
    /// The things to try.
    pub deeds: Shared<Vec<HelpButton>>,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The help dialog. It takes the focus.
#[component]
pub fn Help(HelpProps { lang, deeds: actions, on_msg }: &HelpProps) -> Html {
    html! {
        <HelpDialog lang={*lang} {on_msg}>
            <h3>{ word(*lang, "help-do") }</h3>
            <ul class="offers">{ for actions.iter().map(|action| button(action, on_msg)) }</ul>
        </HelpDialog>
    }
}

fn button(action: &HelpButton, on_msg: &Callback<Msg>) -> Html {
    let (messages, on_msg) = (action.does.clone(), on_msg.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        on_msg.emit(Msg::Dialog(None));
        messages.iter().cloned().for_each(|msg| on_msg.emit(msg));
    });
    html! {
        <li><button class="offer" {onclick}><b>{ &action.title }</b><span>{ &action.says }</span></button></li>
    }
}
