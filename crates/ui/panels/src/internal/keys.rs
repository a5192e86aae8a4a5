//! The panel Keys: adding, finding and traffic.

use crate::browser;
use crate::input::value;
use crate::shared::Shared;
use slotlab_protocol::internal::Message;
use slotlab_protocol::internal::bar::{Section, Sections};
use slotlab_protocol::internal::button::Button;
use slotlab_protocol::internal::keys::{
    AddKeysView, FindKeyView, KeyView, KeysMessage, KeysPanelView, TrafficView,
};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::{Lang, word};
use slotlab_ui_kit::internal::{ActionButton, ControlIcon, use_dispatch};
use yew::prelude::*;

/// Properties of [`KeysPanel`].
#[derive(Properties, PartialEq)]
pub struct KeysPanelProps {
    pub view: Shared<Option<KeysPanelView>>,
    #[prop_or_default]
    pub sections: Sections,
    pub lang: Lang,
    pub on_msg: Callback<Msg>,
}

/// The panel.
#[component]
pub fn KeysPanel(KeysPanelProps { view, sections, lang, on_msg }: &KeysPanelProps) -> Html {
    let send = use_dispatch(on_msg).reform(Message::Keys);
    let Some(view) = &**view else { return Html::from("") };
    let panel = Panel { lang: *lang, sections: *sections, on_msg, send };
    let has_traffic = sections.has(Section::Traffic) || sections.has(Section::ReplicaReads);
    html! {
        <div class="control-panel keys-panel">
            if sections.has(Section::AddKeys) || sections.has(Section::Samples) { { panel.add(&view.add) } }
            if let Some(find) = view.find.as_ref().filter(|_| sections.has(Section::FindKey)) { { panel.find(find) } }
            if let Some(traffic) = view.traffic.as_ref().filter(|_| has_traffic) { { panel.traffic(traffic) } }
            if sections.has(Section::Links) { { panel.button(&view.hashing, "key-link hashing-steps") } }
        </div>
    }
}

struct Panel<'a> {
    lang: Lang,
    sections: Sections,
    on_msg: &'a Callback<Msg>,
    send: Callback<KeysMessage>,
}

impl Panel<'_> {
    fn add(&self, view: &AddKeysView) -> Html {
        let rows = view.text.split('\n').take(4).count().to_string();
        html! {
            <div class="add-section">
                if self.sections.has(Section::AddKeys) {
                    { self.heading("add-keys-title", "add-keys-hint") }
                    <div class="key-row">
                        <textarea id="add-keys" class="panel-field" {rows} wrap="off" value={view.text.clone()}
                            autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go"
                            aria-label={word(self.lang, "add-keys-title")} aria-describedby="add-keys-status"
                            aria-invalid={view.error.is_some().to_string()}
                            oninput={self.on_input(KeysMessage::Type)} onkeydown={self.on_enter(KeysMessage::Add)} />
                        { self.button(&view.button, "btn") }
                    </div>
                }
                if let Some((done, total)) = view.progress {
                    <progress value={done.to_string()} max={total.to_string()} aria-label={view.note.clone()} />
                }
                <div id="add-keys-status" role="status">
                    if !view.note.is_empty() { <p class="panel-note">{ &view.note }</p> }
                    { for view.error.iter().chain(&view.failures).map(|it| html! { <p class="panel-error">{ it }</p> }) }
                </div>
                if self.sections.has(Section::Samples) {
                    <div class="key-chips" role="group" aria-labelledby="key-samples">
                        <span id="key-samples" class="panel-note">{ word(self.lang, "add-keys-samples") }</span>
                        { for view.samples.iter().map(|it| self.button(it, "chip")) }
                    </div>
                }
            </div>
        }
    }

    fn find(&self, view: &FindKeyView) -> Html {
        let title = word(self.lang, "find-key-title");
        let onkeydown = |event: KeyboardEvent| {
            if event.key() == "Enter" {
                browser::scroll_to("found-key", false);
            }
        };
        html! {
            <div class="find-section">
                { self.heading("find-key-title", "find-key-hint") }
                <div id="found-key" tabindex="-1">
                    <label class="panel-field">
                        { ControlIcon::Search.view() }
                        <input id="find-key" type="text" value={view.text.clone()}
                            autocomplete="off" autocapitalize="off" spellcheck="false" aria-keyshortcuts="/"
                            aria-label={title.clone()} placeholder={title} oninput={self.on_input(KeysMessage::Find)} {onkeydown} />
                    </label>
                    <div aria-live="polite">
                        if let Some(key) = &view.key { { self.key(key) } }
                        if let Some((title, keys)) = &view.sector {
                            <div class="key-card">
                                <p class="panel-note">{ title }</p>
                                <div class="key-chips">{ for keys.iter().map(|it| self.button(it, "chip")) }</div>
                            </div>
                        }
                    </div>
                </div>
            </div>
        }
    }

    fn key(&self, view: &KeyView) -> Html {
        html! {
            <div class="key-card">
                <ol class="key-route">
                    <li>{ &view.checksum }</li>
                    <li>if self.sections.has(Section::Links) { { self.button(&view.slot, "key-link") } } else { { &view.slot.label } }</li>
                    <li>{ word(self.lang, "find-key-master") }<b class={view.master.hue}>{ &view.master.name }</b></li>
                </ol>
                <div class="key-row">
                    <div>
                        if !view.note.is_empty() { <p class="key-state">{ &view.note }</p> }
                        if let Some(text) = &view.value {
                            <label class="key-row">
                                <span class="panel-note">{ word(self.lang, "keys-value") }</span>
                                <input class="panel-field" type="text" value={text.clone()}
                                    autocomplete="off" autocapitalize="off" spellcheck="false"
                                    oninput={self.on_input(KeysMessage::TypeValue)} onkeydown={self.on_enter(KeysMessage::SaveValue)} />
                            </label>
                        }
                    </div>
                    if let Some(button) = &view.button { { self.button(button, "btn") } }
                </div>
            </div>
        }
    }

    fn traffic(&self, view: &TrafficView) -> Html {
        let is_on = view.reads_from_replicas;
        html! {
            <div class="traffic-section">
                { self.heading("traffic-title", "traffic-hint") }
                if self.sections.has(Section::Traffic) {
                    <div class="segmented" role="group" aria-label={word(self.lang, "traffic-title")}>
                        { for view.modes.iter().map(|it| html! { <ActionButton button={it.clone()} is_toggle=true on_msg={self.on_msg} /> }) }
                    </div>
                    if let Some(button) = &view.make_hot { { self.button(button, "key-link") } }
                }
                if self.sections.has(Section::ReplicaReads) {
                    <button class="switch" role="switch" aria-checked={is_on.to_string()}
                        onclick={self.send.reform(move |_| KeysMessage::ReplicaReads(!is_on))}>
                        <span>{ word(self.lang, "traffic-replica-reads") }</span><i />
                    </button>
                }
                if !view.note.is_empty() { <p class="panel-note">{ &view.note }</p> }
            </div>
        }
    }

    fn heading(&self, title: &str, hint: &str) -> Html {
        html! { <div class="panel-heading"><h2>{ word(self.lang, title) }</h2><small>{ word(self.lang, hint) }</small></div> }
    }

    fn button(&self, button: &Button, class: &'static str) -> Html {
        html! { <ActionButton button={button.clone()} {class} on_msg={self.on_msg} /> }
    }

    fn on_input(&self, message: fn(String) -> KeysMessage) -> Callback<InputEvent> {
        self.send.reform(move |event: InputEvent| message(value(&event)))
    }

    fn on_enter(&self, message: KeysMessage) -> Callback<KeyboardEvent> {
        let send = self.send.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.shift_key() && !event.is_composing() {
                event.prevent_default();
                send.emit(message.clone());
            }
        })
    }
}
