//! The panel with a list of keys: how they are distributed, and how many move when a master joins.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::value;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::view::hashing::{
    FullSlot, Growth, KeyListView, MasterShare, MasterTag, MovedKeys,
};
use yew::prelude::*;

/// Properties of [`KeyListPanel`].
#[derive(Properties, PartialEq)]
pub struct KeyListProps {
    /// The keys and their distribution over the masters.
    pub list: KeyListView,
    /// The language.
    pub lang: Lang,
}

/// The panel.
#[component]
pub fn KeyListPanel(KeyListProps { list, lang }: &KeyListProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let send = |msg: HashMessage| dispatch.reform(move |_: MouseEvent| Message::Hash(msg.clone()));
    let oninput =
        dispatch.reform(|event: InputEvent| Message::Hash(HashMessage::List(value(&event))));
    html! {
        <aside class="key-list" id="key-list" tabindex="-1" aria-labelledby="key-list-title">
            <header>
                <h2 id="key-list-title">{ say("key-list-title") }</h2><p role="status">{ &list.count }</p>
                <button class="ib" aria-label={say("close")} onclick={send(HashMessage::OpenList(false))}><IconView icon={Icon::Cross} /></button>
            </header>
            if let Some(text) = &list.text {
                <textarea class="field mono" rows="3" value={text.clone()} {oninput} spellcheck="false" autocapitalize="off" wrap="off"
                    aria-label={say("key-list-text")} placeholder={say("key-list-empty")} />
            }
            <p class="row-of">
                <ChooseFiles label={say("key-list-file")} multiple=true />
                if list.masters.is_empty() {
                    <button class="btn" onclick={send(HashMessage::Sample)}>{ say("key-list-sample") }</button>
                } else {
                    <button class="btn" onclick={send(HashMessage::List(String::new()))}>{ say("key-list-clear") }</button>
                }
            </p>
            <div role="status">{ for list.notes.iter().map(|note| html! { <p class="wrn">{ note }</p> }) }</div>
            if !list.masters.is_empty() {
                <table class="shares">
                    <caption>{ say("key-list-masters") }{ " " }<small>{ say("key-list-equal") }</small></caption>
                    <tbody>{ for list.masters.iter().map(|row| share(row, list.equal_share)) }</tbody>
                </table>
                if !list.fullest.is_empty() {
                    <table class="fullest">
                        <caption>{ say("key-list-fullest") }</caption>
                        <tbody>{ for list.fullest.iter().map(|row| full_slot(row, &dispatch)) }</tbody>
                    </table>
                }
                <p class="sec">{ &list.fullest_note }</p>
            }
            { for list.growth.iter().map(|it| growth(it, *lang)) }
            if let Some(label) = &list.write {
                <button class="btn write-keys" onclick={send(HashMessage::Write)}>{ label }</button>
                <p class="sec">{ say("key-list-write-note") }</p>
            }
        </aside>
    }
}

fn percent(part: f64) -> String {
    format!("{:.2}%", part * 100.0)
}

fn rect(class: &'static str, from: f64, length: f64) -> Html {
    html! { <rect {class} x={percent(from)} width={percent(length)} height="100%" /> }
}

fn share(row: &MasterShare, equal: f64) -> Html {
    html! {
        <tr>
            <th scope="row">{ &row.master.name }</th>
            <td><svg class="bar" aria-hidden="true">
                { rect(row.master.hue, 0.0, row.length) }
                <line x1={percent(equal)} x2={percent(equal)} y2="100%" />
            </svg></td>
            <td><b>{ &row.keys }</b></td>
            <td>{ &row.percent }</td>
        </tr>
    }
}

fn full_slot(row: &FullSlot, dispatch: &Callback<Message>) -> Html {
    html! {
        <tr>
            <th scope="row">{ row.slot }</th>
            <td>if let Some(key) = row.key.clone() {
                <button class="link" onclick={dispatch.reform(move |_: MouseEvent| Message::Hash(HashMessage::Show(key.clone())))}>{ &row.label }</button>
            } else {
                { &row.label }
            }</td>
            <td><span class={classes!("tag", row.master.hue)}>{ &row.master.name }</span></td>
            <td><b>{ &row.keys }</b></td>
        </tr>
    }
}

fn growth(growth: &Growth, lang: Lang) -> Html {
    let say = |id: &str| word(lang, id);
    let scheme = |MovedKeys { name, moved, parts: (to_new, between) }: &MovedKeys| {
        html! {
            <>
                <p class="scheme"><span>{ name }</span>{ " " }<b>{ moved }</b></p>
                <svg class="bar whole" aria-hidden="true">{ rect("sh-new", 0.0, *to_new) }{ rect("sh-none", *to_new, *between) }</svg>
            </>
        }
    };
    html! {
        <section class="growth">
            <h3>{ &growth.title }</h3>
            <div class="ranges" aria-hidden="true">
                <span>{ say("key-list-before") }</span>{ ranges(&growth.ranges[0]) }
                <span>{ say("key-list-after") }</span>{ ranges(&growth.ranges[1]) }
            </div>
            <p class="sec">{ &growth.slots_note }</p>
            { for growth.schemes.iter().map(scheme) }
            <p class="swatches" aria-hidden="true">
                <span class="sh-new">{ say("key-list-to-new") }</span><span class="sh-none">{ say("key-list-between") }</span>
            </p>
            <p class="sec">{ &growth.even_note }</p>
        </section>
    }
}

/// Draws a bar of all slots from left to right, coloured by owner.
fn ranges(ranges: &[(MasterTag, f64)]) -> Html {
    /// The smallest share of the bar that has room for a master's name.
    const MIN_LABELLED_SHARE: f64 = 0.12;
    let mut end = 0.0;
    let range = |(master, part): &(MasterTag, f64)| {
        let from = end;
        end += part;
        html! {
            <>
                { rect(master.hue, from, *part) }
                if MIN_LABELLED_SHARE <= *part { <text x={percent(from + part / 2.0)} y="70%">{ &master.name }</text> }
            </>
        }
    };
    html! { <svg class="bar">{ for ranges.iter().map(range) }</svg> }
}
