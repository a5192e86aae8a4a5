//! The Keys panel: adds and finds keys, and controls the client's traffic.

use super::dropdown::Dropdown;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::bar::{Section, Sections};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::keys_panel::{AddKeysView, KeysMessage, KeysPanelView, TrafficView};
use yew::prelude::*;

/// Properties of [`KeysPanel`].
#[derive(Properties, PartialEq)]
pub struct KeysPanelProps {
    /// The panel's field and buttons, if it is open.
    pub view: Shared<Option<KeysPanelView>>,
    /// The controls that the screen offers.
    pub sections: Sections,
    /// The language.
    pub lang: Lang,
}

/// The panel.
#[component]
pub fn KeysPanel(KeysPanelProps { view, sections, lang }: &KeysPanelProps) -> Html {
    let dispatch = use_dispatch();
    let Some(KeysPanelView { add, traffic, .. }) = &**view else { return Html::from("") };
    let panel = Panel { lang: *lang, dispatch };
    html! {
        <div class="control-panel keys-panel">
            <div class="add-section key-row">
                if sections.has(Section::AddKeys) || sections.has(Section::FindKey) { { panel.field(add) } }
                if [Section::Traffic, Section::ReplicaReads, Section::KeepWriting, Section::Wait, Section::TopologyRefresh].iter().any(|it| sections.has(*it)) { { panel.traffic(traffic) } }
            </div>
            if let Some((done, total)) = add.progress {
                <progress value={done.to_string()} max={total.to_string()} aria-label={word(*lang, "opening-progress")} />
            }
            <div id="add-keys-status" role="status" tabindex="-1">
                if !add.note.is_empty() { <p class="panel-note">{ &add.note }</p> }
                { for add.error.iter().chain(&add.failures).map(|it| html! { <p class="panel-error">{ it }</p> }) }
            </div>
            if !add.samples.is_empty() {
                // A pressed sample disappears, so its result takes the focus.
                <div class="key-chips key-samples" role="group" aria-labelledby="key-samples" onclick={|_| browser::focus("add-keys-status")}>
                    <span id="key-samples" class="panel-note">{ word(*lang, "add-keys-samples") }</span>
                    { for add.samples.iter().map(|it| html! { <span class="key-sample" data-sample={sample_pattern(it)}>{ panel.button(it, "chip") }</span> }) }
                </div>
            }
        </div>
    }
}

struct Panel {
    lang: Lang,

    dispatch: Callback<Message>,
}

impl Panel {
    fn field(&self, view: &AddKeysView) -> Html {
        let rows = view.text.split('\n').take(4).count().to_string();
        let name = word(self.lang, "keys-field");
        html! {
            <>
                <textarea id="add-keys" class="panel-field" {rows} wrap="off" value={view.text.clone()}
                    autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" aria-keyshortcuts="/"
                    aria-label={name.clone()} placeholder={name} aria-describedby="add-keys-status"
                    aria-invalid={view.error.is_some().to_string()} onkeydown={on_enter(&self.dispatch, Some(Message::Keys(KeysMessage::Add)))}
                    oninput={self.dispatch.reform(|event: InputEvent| Message::Keys(KeysMessage::Type(value(&event))))} />
                { self.button(&view.button, "btn") }
            </>
        }
    }

    fn traffic(&self, view: &TrafficView) -> Html {
        let toggle = |it: &Button, class: &'static str| html! { <ActionButton button={it.clone()} {class} is_toggle=true /> };
        html! {
            <Dropdown class="traffic-menu" label={Html::from(&view.label)}>
                { for view.modes.iter().map(|it| toggle(it, "")) }
                { for view.make_hot.iter().map(|it| self.button(it, "")) }
                { for [&view.replica_reads, &view.keep_writing, &view.wait, &view.topology_refresh].into_iter().flatten().map(|it| toggle(it, "separated")) }
                { for view.client_settings.iter().map(|it| self.button(it, "")) }
            </Dropdown>
        }
    }

    fn button(&self, button: &Button, class: &'static str) -> Html {
        html! { <ActionButton button={button.clone()} {class} /> }
    }
}

/// The key pattern that a sample's button adds. The first screen uses it to draw those keys before the engine has
/// loaded.
fn sample_pattern(button: &Button) -> Option<String> {
    match &button.message {
        Some(Message::Keys(KeysMessage::AddPattern(pattern))) => Some(pattern.clone()),
        _ => None,
    }
}

/// The key handler of a field in which Enter sends a message.
pub(crate) fn on_enter(
    dispatch: &Callback<Message>,
    message: Option<Message>,
) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_enter = event.key() == "Enter" && !event.shift_key() && !event.is_composing();
        if let Some(message) = message.as_ref().filter(|_| is_enter) {
            event.prevent_default();
            dispatch.emit(message.clone());
        }
    })
}
