//! A table of a report or a rehearsal. The arrow keys select a case, and Enter watches it.

use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::what_if::WhatIfMsg;
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::what_if::{CaseGroup, CaseRow};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::sometimes;
use yew::prelude::*;

/// With `has_heading` the title stands above the table, where a line of a script has room.
pub(super) fn table(
    group: &CaseGroup,
    has_heading: bool,
    is_selectable: bool,
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let tab_stop = group.rows.iter().position(|row| row.explanation.is_some()).unwrap_or(0);
    let column = |id| html! { <th scope="col">{ word(lang, id) }</th> };
    let has_client = group.rows.iter().any(|row| !row.client_downtime.is_empty());
    // A narrow window changes the table's layout, which would take its roles away.
    html! {
        <>
            if has_heading { <h3>{ &group.title }</h3> }
            <table class={classes!("cases", has_client.then_some("with-client"), (!is_selectable).then_some("static"))} role="table" aria-label={group.title.clone()}>
                <thead><tr>
                    <th scope="col"><span class={classes!(has_heading.then_some("vh"))}>{ &group.title }</span></th>
                    { for ["what-if-result", "what-if-downtime"].map(column) }
                    if has_client { { column("what-if-client-downtime") } }
                    { column("what-if-lost-writes") }
                    <th scope="col"><span class="vh">{ word(lang, "what-if-watch") }</span></th>
                </tr></thead>
                { for group.rows.iter().enumerate().map(|(nth, it)| row(it, nth == tab_stop || !is_selectable, is_selectable, has_client, lang, on_msg)) }
            </table>
            if !group.more.is_empty() { <p class="mut">{ &group.more }</p> }
        </>
    }
}

fn row(
    row: &CaseRow,
    is_tab_stop: bool,
    is_selectable: bool,
    has_client: bool,
    lang: Lang,
    on_msg: &Callback<Msg>,
) -> Html {
    let (index, is_selected) = (row.index, row.explanation.is_some());
    let select = move || Msg::WhatIf(WhatIfMsg::Select(index));
    let onkeydown = on_key(row, on_msg);
    let onkeyup = sometimes(on_msg, move |event: KeyboardEvent| {
        event.key().starts_with("Arrow").then(select)
    });
    let icon = match row.class.as_str() {
        _ if row.fails => Icon::Warning,
        "stays-up" => Icon::Check,
        _ => Icon::Redo,
    };
    let (tabindex, onclick) = (
        if is_tab_stop { "0" } else { "-1" },
        sometimes(on_msg, move |_: MouseEvent| is_selectable.then(select)),
    );
    let name = html! { <><small>{ &row.scope }</small>{ " " }<b>{ &row.target }</b>{ " " }<small>{ &row.roles }</small></> };
    html! {
        <tbody key={index} class={classes!(row.class.clone(), row.fails.then_some("fails"), is_selected.then_some("selected"))}>
            <tr role="row">
                <th scope="row" role="rowheader" onclick={&onclick}>
                    if is_selectable {
                        <button class="case" id={is_selected.then_some("what-if-selected")} aria-expanded={is_selected.to_string()} {tabindex} {onkeydown} {onkeyup}>{ name }</button>
                    } else {
                        <div class="case">{ name }</div>
                    }
                </th>
                <td role="cell" class="verdict" onclick={&onclick}>
                    if !row.verdict.is_empty() { <IconView {icon} /><b>{ &row.verdict }</b>{ " " }<small>{ &row.reason }</small> }
                </td>
                <td role="cell" class="downtime" data-label={word(lang, "what-if-downtime")} onclick={&onclick}>
                    if !row.downtime.is_empty() { { &row.downtime }{ " " }<small>{ &row.slots_down }</small> }
                </td>
                if has_client { { client_cell(row, lang, &onclick) } }
                <td role="cell" class="lost" data-label={word(lang, "what-if-lost-writes")} onclick={&onclick}>{ &row.lost_writes }</td>
                <td role="cell" class="watch">
                    if let Some((name, msg)) = row.watch.clone() {
                        <button class="btn bare" aria-label={name} {tabindex} onclick={on_msg.reform(move |_| msg.clone())}>
                            <IconView icon={Icon::Play} />{ word(lang, "what-if-watch") }
                        </button>
                    }
                </td>
            </tr>
            if let Some(why) = row.explanation.as_ref().filter(|it| !it.is_empty()) { <tr role="row" class="why-row"><td role="cell" colspan={if has_client { "6" } else { "5" }}>{ why }</td></tr> }
        </tbody>
    }
}

fn on_key(row: &CaseRow, on_msg: &Callback<Msg>) -> Callback<KeyboardEvent> {
    let watch = row.watch.as_ref().map(|(_, msg)| msg.clone());
    sometimes(on_msg, move |event: KeyboardEvent| {
        match event.key().as_str() {
            "ArrowUp" => browser::focus_on(".cases tbody:has(+ tbody :focus) .case"),
            "ArrowDown" => browser::focus_on(".cases tbody:focus-within + tbody .case"),
            "Enter" => {}
            _ => return None,
        }
        event.prevent_default();
        watch.clone().filter(|_| event.key() == "Enter")
    })
}

fn client_cell(row: &CaseRow, lang: Lang, onclick: &Callback<MouseEvent>) -> Html {
    html! {
        <td role="cell" class={classes!("downtime", "of-client", row.client_fails.then_some("unrecovered"))}
            data-label={word(lang, "what-if-client-downtime")} {onclick}>
            if !row.client_downtime.is_empty() { { &row.client_downtime }{ " " }<small>{ &row.client_remarks }</small> }
        </td>
    }
}
