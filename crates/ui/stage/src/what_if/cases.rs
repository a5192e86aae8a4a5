//! Lists the failure cases of a "What if" analysis with their results. The arrow keys select a case, and Enter plays
//! it.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::filter_messages;
use slotlab_ui_kit::result_row::{ResultMark, result_row};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::view::what_if::{CaseGroup, CaseRow};
use yew::prelude::*;

pub(super) fn list(
    group: &CaseGroup,
    is_selectable: bool,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let tab_stop = group.rows.iter().position(|row| row.explanation.is_some()).unwrap_or(0);
    html! {
        <>
            <h3>{ &group.title }</h3>
            <ul class="results cases" aria-label={group.title.clone()}>
                { for group.rows.iter().enumerate().map(|(nth, it)| row(it, nth == tab_stop || !is_selectable, is_selectable, lang, dispatch)) }
            </ul>
            if !group.omitted_note.is_empty() { <p class="mut">{ &group.omitted_note }</p> }
        </>
    }
}

fn row(
    row: &CaseRow,
    is_tab_stop: bool,
    is_selectable: bool,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let (index, is_selected) = (row.index, row.explanation.is_some());
    let select = move || Message::WhatIf(WhatIfMessage::Select(index));
    let onkeyup = filter_messages(dispatch, move |event: KeyboardEvent| {
        event.key().starts_with("Arrow").then(select)
    });
    let tabindex = if is_tab_stop { "0" } else { "-1" };
    html! {
        <li key={index} class={classes!(row.class.clone(), row.fails.then_some("fails"), is_selected.then_some("selected"))}>
            if is_selectable {
                <button class="case" id={is_selected.then_some("what-if-selected")} aria-expanded={is_selected.to_string()} {tabindex}
                    onclick={dispatch.reform(move |_| select())} onkeydown={on_key(row, dispatch)} {onkeyup}>{ result(row, lang) }</button>
            } else {
                <div class="case">{ result(row, lang) }</div>
            }
            if let Some((name, msg)) = row.watch.clone() {
                <button class="btn bare watch" aria-label={name} {tabindex} onclick={dispatch.reform(move |_| msg.clone())}>
                    <IconView icon={Icon::Play} />{ word(lang, "what-if-watch") }
                </button>
            }
            if let Some(text) = row.explanation.as_ref().filter(|it| !it.is_empty()) { <p class="why-row">{ text }</p> }
        </li>
    }
}

fn result(row: &CaseRow, lang: Lang) -> Html {
    let mark = match row.verdict.is_empty() {
        true => ResultMark::Pending,
        false if row.fails => ResultMark::Failing,
        false if row.client_fails || row.loses_writes => ResultMark::Doubtful,
        false => ResultMark::Passing,
    };
    let figure = |class: &'static str, id: &str, value: &str, note: &str| {
        html! { if !value.is_empty() { <span {class}>{ word(lang, id) }{ " " }<b>{ value }</b>{ " " }{ note }{ " " }</span> } }
    };
    let title = html! { <><small>{ &row.scope }</small>{ " " }{ &row.target }{ " " }<small>{ &row.roles }</small></> };
    let details = html! {
        <small>
            if !row.reason.is_empty() { <span class="reason">{ &row.reason }{ " " }</span> }
            { figure("downtime", "what-if-downtime", &row.downtime, &row.slots_down) }
            { figure(if row.client_fails { "of-client unrecovered" } else { "of-client" }, "what-if-client-downtime", &row.client_downtime, &row.client_notes) }
            { figure("lost", "what-if-lost-writes", &row.lost_writes, "") }
        </small>
    };
    result_row(mark, title, &row.verdict, details)
}

fn on_key(row: &CaseRow, dispatch: &Callback<Message>) -> Callback<KeyboardEvent> {
    let watch = row.watch.as_ref().map(|(_, msg)| msg.clone());
    filter_messages(dispatch, move |event: KeyboardEvent| {
        match event.key().as_str() {
            "ArrowUp" => browser::focus_on(".cases li:has(+ li :focus) .case"),
            "ArrowDown" => browser::focus_on(".cases li:focus-within + li .case"),
            "Enter" => {}
            _ => return None,
        }
        event.prevent_default();
        watch.clone().filter(|_| event.key() == "Enter")
    })
}
