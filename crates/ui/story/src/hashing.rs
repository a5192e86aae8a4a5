//! Shows step by step how a key maps to a master: hash tag, bytes, CRC16, modulo, slot and owner.

use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::topic_card::TopicCard;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::view::hashing::{HashView, HashedByte};
use yew::prelude::*;

const SLOT_BITS: u32 = Slot::COUNT.ilog2();

#[derive(Properties, PartialEq)]
pub(crate) struct HashStepsProps {
    pub(crate) view: HashView,
    pub(crate) lang: Lang,
}

#[component]
pub(crate) fn HashSteps(HashStepsProps { view, lang }: &HashStepsProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let send = |msg: HashMessage| dispatch.reform(move |_: MouseEvent| Message::Hash(msg.clone()));
    let example = |key: &str| {
        html! { <button class="link mono" onclick={send(HashMessage::Key(view.selected, key.into()))}>{ key }</button> }
    };
    let is_open = use_state(|| false);
    let actions = html! {
        <>
            if view.can_add { <button class="btn" onclick={send(HashMessage::Add)}>{ say("hash-add") }</button> }
            <button class="btn" id="key-list-open" onclick={send(HashMessage::OpenList(true))}>{ &view.list_button }</button>
        </>
    };
    let (label, title) = (Html::from(say("hash-title")), view.aria_label.clone());
    html! {
        <TopicCard class="hashing" {label} title_id="hash-title" {title} is_open={is_open.clone()} {actions} lang={*lang}>
            <div>{ for (0..view.keys.len()).map(|index| field(view, index, *lang, &dispatch)) }</div>
            if let Some((is_allowed, why)) = &view.multi_key_note {
                <p class={classes!("together", (!is_allowed).then_some("bad"))} role="status">{ why }</p>
            }
            { steps(view, *is_open, *lang) }
            <p class="examples"><span>{ say("hash-try") }</span>{ for say("hash-examples").split(' ').map(example) }</p>
        </TopicCard>
    }
}

fn field(view: &HashView, index: usize, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let ((key, slot), is_selected) = (&view.keys[index], index == view.selected);
    let label = text(lang, "hash-key", &[("nth", (index + 1).into())]);
    let oninput = dispatch
        .reform(move |event: InputEvent| Message::Hash(HashMessage::Key(index, value(&event))));
    let onfocus = dispatch.reform(move |_: FocusEvent| Message::Hash(HashMessage::Select(index)));
    let remove = dispatch.reform(move |_: MouseEvent| Message::Hash(HashMessage::Remove(index)));
    html! {
        <p class={classes!("hash-field", is_selected.then_some("selected"))}>
            <input id={is_selected.then_some("hash-key")} value={key.clone()} aria-label={label} {oninput} {onfocus}
                maxlength="1000" autocomplete="off" autocapitalize="off" spellcheck="false" />
            if 1 < view.keys.len() {
                <code>{ text(lang, "hash-slot-number", &[("slot", usize::from(*slot).into())]) }</code>
                <button class="ib" aria-label={text(lang, "hash-remove", &[("nth", (index + 1).into())])} onclick={remove}>
                    <IconView icon={Icon::Cross} />
                </button>
            }
        </p>
    }
}

/// Details adds the bytes and the bits.
fn steps(view: &HashView, has_details: bool, lang: Lang) -> Html {
    let say = |id: &str| word(lang, id);
    let step = |id: &str, note: String, body: Html| html! { <li><b>{ say(id) }</b><small>{ note }</small><div>{ body }</div></li> };
    let [before, hashed, after] = &view.parts;
    let (checksum, slot) = (view.checksum, view.slot);
    let master = html! {
        <p class="master">
            if let Some(master) = &view.master { <b class={classes!("tag", master.hue)}>{ &master.name }</b> }
            { " " }{ &view.master_note }
        </p>
    };
    html! {
        <ol class="hash-steps">
            { step("hash-step-tag", view.tag_note.clone(), html! { <code>{ before }<mark>{ hashed }</mark>{ after }</code> }) }
            if has_details {
                { step("hash-step-bytes", say("hash-step-bytes-note"), html! { <Bytes bytes={view.bytes.clone()} note={view.bytes_note.clone()} {lang} /> }) }
            }
            { step("hash-step-checksum", say("hash-step-checksum-note"), html! {
                <>if has_details { { bits(checksum, u16::BITS) } }<code>{ format!("0x{checksum:04X} = ") }<b>{ checksum }</b></code></>
            }) }
            { step("hash-step-modulo", say("hash-step-modulo-note"), html! {
                <>if has_details { { bits(checksum, SLOT_BITS) } }<code>{ format!("{checksum} mod {} = {slot}", Slot::COUNT) }</code></>
            }) }
            { step("hash-step-slot", say("hash-step-slot-note"), html! { <code><b id="hash-slot">{ slot }</b></code> }) }
            { step("hash-step-master", say("hash-step-master-note"), master) }
        </ol>
    }
}

/// The bits of a number, with all but the lowest `kept_bits` struck out. Screen readers get the formula below instead.
fn bits(number: u16, kept_bits: u32) -> Html {
    let bit = |position: u32| html! { <i class={(kept_bits <= position).then_some("dropped")}>{ number >> position & 1 }</i> };
    html! { <span class="bits" aria-hidden="true">{ for (0..u16::BITS).rev().map(bit) }</span> }
}

#[derive(Properties, PartialEq)]
struct BytesProps {
    bytes: Vec<HashedByte>,
    note: String,
    lang: Lang,
}

/// Selecting a byte shows the checksum up to it.
#[component]
fn Bytes(BytesProps { bytes, note, lang }: &BytesProps) -> Html {
    let selected = use_state_eq(|| None::<usize>);
    let byte = |(index, byte): (usize, &HashedByte)| {
        let (setter, is_selected) = (selected.setter(), *selected == Some(index));
        let onclick = move |_: MouseEvent| setter.set((!is_selected).then_some(index));
        html! {
            <button aria-pressed={is_selected.to_string()} {onclick}>
                <span>{ byte.character.map(String::from).unwrap_or_default() }</span>{ " " }<b>{ format!("{:02X}", byte.value) }</b>
            </button>
        }
    };
    let so_far = selected.and_then(|index| {
        let checksum = format!("0x{:04X}", bytes.get(index)?.checksum);
        Some(text(
            *lang,
            "hash-so-far",
            &[("count", (index + 1).into()), ("checksum", checksum.into())],
        ))
    });
    html! {
        <>
            <span class="bytes">{ for bytes.iter().enumerate().map(byte) }</span>
            <small role="status">{ so_far.unwrap_or_else(|| note.clone()) }</small>
        </>
    }
}
