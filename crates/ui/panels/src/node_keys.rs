//! The Node panel's Keys tab: lists a node's keys and shows the value of the selected one.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::keys::NodeKeysMessage;
use slotlab_ui_protocol::messages::{Message, OperationMessage};
use slotlab_ui_protocol::view::keys::{KeyRow, KeysListing, ValueView};
use yew::prelude::*;

pub(crate) fn view(keys: &KeysListing, lang: Lang, dispatch: &Callback<Message>) -> Html {
    html! {
        <>
            if let Some(open) = &keys.open { { value_view(open, lang, dispatch) } }
            <ul class="keys">{ for keys.rows.iter().map(|row| key_row(row, dispatch)) }</ul>
            if !keys.note.is_empty() { <p class="empty">{ &keys.note }</p> }
        </>
    }
}

fn key_row(row: &KeyRow, dispatch: &Callback<Message>) -> Html {
    let (key, open) = (row.key.clone(), row.open);
    let onclick = dispatch.reform(move |_: MouseEvent| {
        Message::Operation(OperationMessage::Keys(NodeKeysMessage::Open(
            (!open).then(|| key.clone()),
        )))
    });
    html! {
        <li key={row.key.clone()}>
            <button aria-expanded={row.open.to_string()} {onclick}>
                <b>{ &row.key }</b><span>{ &row.kind }</span><code>{ &row.slot }</code>
            </button>
        </li>
    }
}

fn value_view(open: &ValueView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let hash = Message::Hash(HashMessage::Show(open.key.clone()));
    let hash = dispatch.reform(move |_: MouseEvent| hash.clone());
    let key = open.key.clone();
    let delete = dispatch.reform(move |_: MouseEvent| {
        Message::Operation(OperationMessage::Keys(NodeKeysMessage::Delete(key.clone())))
    });
    html! {
        <section class="value" aria-label={open.key.clone()}>
            <h3>{ &open.key }</h3>
            <p>{ &open.summary }</p>
            <ul tabindex="0">
                { for open.lines.iter().map(|(prefix, text)| html! {
                    <li>if !prefix.is_empty() { <code>{ prefix }</code> }<span>{ text }</span></li>
                }) }
            </ul>
            if !open.omitted_note.is_empty() { <p>{ &open.omitted_note }</p> }
            <div class="moves">
                if !open.move_targets.is_empty() { <span>{ say("keys-move") }</span> }
                { for open.move_targets.iter().map(|(name, msg)| {
                    let msg = msg.clone();
                    html! { <button class="btn" onclick={dispatch.reform(move |_: MouseEvent| msg.clone())}>{ name }</button> }
                }) }
                <button class="btn" onclick={hash}>{ say("hash-this-key") }</button>
                <button class="btn danger" onclick={delete}>{ say("keys-delete") }</button>
                <button class="btn" onclick={dispatch.reform(|_: MouseEvent| Message::Operation(OperationMessage::Keys(NodeKeysMessage::Open(None))))}>{ say("close") }</button>
            </div>
        </section>
    }
}
