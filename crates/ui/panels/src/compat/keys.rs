//! The Node panel's Keys tab, with a form that shows where a key will be stored before it is sent.

use crate::input::value;
use crate::node_keys;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::keys::KeysMsg;
use slotlab_protocol::view::keys::{FormView, KeysListing};
use yew::prelude::*;

/// Properties of [`KeysTab`].
#[derive(Properties, PartialEq)]
pub struct KeysTabProps {
    /// The node's keys and the form's state.
    pub keys: KeysListing,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The tab.
#[component]
pub fn KeysTab(KeysTabProps { keys, lang, on_msg }: &KeysTabProps) -> Html {
    html! { <>{ form(&keys.form, *lang, on_msg) }{ node_keys::view(keys, *lang, on_msg) }</> }
}

pub(super) fn form(form: &FormView, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let say = |id: &str| word(lang, id);
    let send = on_msg.reform(|event: SubmitEvent| {
        event.prevent_default();
        Msg::Keys(KeysMsg::Send)
    });
    let count = |event: InputEvent| Msg::Keys(KeysMsg::Count(value(&event).parse().unwrap_or(1)));
    html! {
        <form class="write" onsubmit={send}>
            <div class="chips" role="group" aria-label={say("keys-spread")}>
                { for form.spreads.iter().map(|(spread, label, chosen)| {
                    let spread = *spread;
                    html! {
                        <button type="button" class="chip" aria-pressed={chosen.to_string()}
                            onclick={on_msg.reform(move |_: MouseEvent| Msg::Keys(KeysMsg::Spread(spread)))}>{ label }</button>
                    }
                }) }
            </div>
            <div class="fields">
                <label>{ say("keys-name") }
                    <input type="text" autocomplete="off" spellcheck="false" value={form.name.clone()}
                        oninput={on_msg.reform(|event: InputEvent| Msg::Keys(KeysMsg::Name(value(&event))))} />
                </label>
                if let Some(text) = &form.value {
                    <label>{ say("keys-value") }
                        <input type="text" autocomplete="off" spellcheck="false" value={text.clone()}
                            oninput={on_msg.reform(|event: InputEvent| Msg::Keys(KeysMsg::Value(value(&event))))} />
                    </label>
                }
                if let Some(many) = form.count {
                    <label>{ say("keys-count") }
                        <input type="number" min="1" max="1000" value={many.to_string()} oninput={on_msg.reform(count)} />
                    </label>
                }
            </div>
            <p class="goes" aria-live="polite" id="keys-goes">{ &form.goes }</p>
            <button class="btn pri" disabled={!form.ready} aria-describedby="keys-goes">{ &form.send }</button>
        </form>
    }
}
