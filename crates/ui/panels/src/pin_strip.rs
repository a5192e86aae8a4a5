//! The row that shows the selected pinned key's value on its master and replicas, with buttons to write and read it.

use super::dropdown::Dropdown;
use super::keys_panel::on_enter;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::pins::{
    CopyNode, CopyRow, PinnedKeyView, PinsMessage, PinsView, SELECTED_KEY_ID,
};
use yew::prelude::*;

/// Properties of [`PinStrip`].
#[derive(Properties, PartialEq)]
pub struct PinStripProps {
    /// The pinned keys, if there are any.
    pub pins: Shared<Option<PinsView>>,
    /// The language.
    pub lang: Lang,
}

/// The strip, if a key is pinned.
#[component]
pub fn PinStrip(PinStripProps { pins, lang }: &PinStripProps) -> Html {
    let dispatch = use_dispatch();
    let Some(view) = &**pins else { return Html::from("") };
    let strip = Strip { view, lang: *lang, dispatch };
    html! {
        <section class="pin-strip" aria-label={word(*lang, "pin-title")}>
            <div>
                { for view.keys.iter().filter(|it| it.is_selected).map(|it| strip.key(it)) }
                { strip.actions() }
                <p class="vh" role="status">{ &view.announcement }</p>
            </div>
        </section>
    }
}

struct Strip<'a> {
    view: &'a PinsView,
    lang: Lang,

    dispatch: Callback<Message>,
}

impl Strip<'_> {
    fn key(&self, key: &PinnedKeyView) -> Html {
        let label = html! { <><b>{ &key.name }</b>{ " " }<small>{ &key.slot }</small></> };
        let others = self.view.keys.iter().filter(|it| it.key != key.key);
        let switch = |it: &PinnedKeyView| {
            Button::new(it.name.clone(), Message::Pins(PinsMessage::Switch(it.key.clone())))
        };
        html! {
            <div class="pin-key selected" role="group" aria-label={key.name.clone()}>
                if key.menu.is_empty() && self.view.keys.len() == 1 {
                    <div class="pin-name"><p>{ label }</p></div>
                } else {
                    <Dropdown class="pin-name" id={Some(SELECTED_KEY_ID)} {label} opens_up=true
                        on_open={self.sender(PinsMessage::Select(key.key.clone(), None))}>
                        { for others.map(|it| self.button(&switch(it), "pin-other")) }
                        { for key.menu.iter().map(|it| self.button(it, "")) }
                    </Dropdown>
                }
                <ul>{ for key.rows.iter().map(row) }</ul>
            </div>
        }
    }

    fn actions(&self) -> Html {
        let PinsView { write, read, read_choices, .. } = self.view;
        let form = write.as_ref().map(|button| html! {
            <>
                <input class="panel-field" type="text" value={self.view.value.clone()} maxlength="1000" aria-label={word(self.lang, "keys-value")}
                    autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" onkeydown={on_enter(&self.dispatch, button.message.clone())}
                    oninput={self.dispatch.reform(|event: InputEvent| Message::Pins(PinsMessage::TypeValue(value(&event))))} />
                { self.button(button, "btn") }
                if !button.reason.is_empty() { <small>{ &button.reason }</small> }
            </>
        });
        html! {
            <div class="pin-actions">
                if let Some(button) = write {
                    <Dropdown class="pin-write" label={Html::from(format!("{}…", button.label))} opens_up=true>{ form }</Dropdown>
                }
                if let Some(button) = read.as_ref().filter(|_| read_choices.len() == 1) {
                    { self.button(button, "btn") }
                } else if let Some(button) = read {
                    <Dropdown class="pin-read" label={Html::from(&button.label)} opens_up=true>
                        { for read_choices.iter().map(|it| self.button(it, "")) }
                    </Dropdown>
                }
            </div>
        }
    }

    fn button(&self, button: &Button, class: &'static str) -> Html {
        html! { <ActionButton button={button.clone()} {class} /> }
    }

    fn sender(&self, message: PinsMessage) -> Callback<()> {
        self.dispatch.reform(move |()| Message::Pins(message.clone()))
    }
}

fn row(row: &CopyRow) -> Html {
    let node = |node: &CopyNode| html! { <span class={classes!("pin-node", node.tag.hue)}><b>{ &node.tag.name }</b></span> };
    html! {
        <li class={classes!(row.tone.class(), row.is_replica.then_some("pin-replica"))}>
            { for row.nodes.iter().map(node) }
            <code>{ &row.value }</code>
            if !row.lost_value.is_empty() { <del>{ &row.lost_value }</del> }
            if row.state.is_empty() { <small class="pin-role">{ &row.role }</small> } else { <small>{ &row.state }</small> }
        </li>
    }
}
