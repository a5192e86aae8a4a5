//! The bars and the table of the Nodes panel. Lengths are SVG attributes, because the page allows no inline style.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::nodes_panel::{
    Column, Comparison, MasterRow, MastersView, NodesMessage,
};
use yew::prelude::*;

const COLUMNS: [(Column, &str); 4] = [
    (Column::Name, "nodes-master"),
    (Column::Slots, "nodes-column-slots"),
    (Column::Keys, "nodes-column-keys"),
    (Column::Replicas, "nodes-column-replicas"),
];
/// The width of a label's letter, in percent of the longest bar.
const LETTER_PERCENT: usize = 3;

fn length(percent: u8) -> String {
    format!("{percent}%")
}

/// Bars that compare how many keys move with hash slots and with hash mod N.
pub fn comparison(view: &Comparison) -> Html {
    html! {
        <section class="move-comparison">
            <div class="panel-heading"><h2>{ &view.title }</h2><small>{ &view.total }</small></div>
            { for view.rows.iter().map(|row| html! {
                <p class={row.hue.clone()}>
                    <span>{ &row.label }</span>
                    <span><b>{ &row.keys }</b>{ format!(" ({})", length(row.percent)) }</span>
                    <svg aria-hidden="true"><rect width={length(row.percent)} height="100%" rx="3" /></svg>
                </p>
            }) }
            if !view.note.is_empty() {
                <div class="panel-note">{ &view.note }</div>
            }
        </section>
    }
}

pub(super) fn masters(view: &MastersView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    html! {
        <section class="master-keys">
            <div class="panel-heading"><h2 id="master-keys-title">{ &view.title }</h2><small>{ &view.subtitle }</small></div>
            if let Some(order) = view.order {
                { table(&view.rows, order, lang, dispatch) }
            } else {
                <ul>{ for view.rows.iter().map(bar) }</ul>
            }
        </section>
    }
}

fn bar(row: &MasterRow) -> Html {
    let rest = row.percent - row.crowded.as_ref().map_or(0, |(_, percent)| *percent);
    html! {
        <li class={row.hue.clone()}>
            <span>{ &row.name }</span>
            <svg>
                <rect width={length(rest)} height="100%" rx="3" />
                <text x={length(row.percent)} dx="8" y="15">{ &row.keys }</text>
                if let Some((label, percent)) = &row.crowded {
                    <rect class="crowded" x={length(rest)} width={length(*percent)} y="0.5" height="19" rx="3"><title>{ label }</title></rect>
                    if label.len() * LETTER_PERCENT < usize::from(*percent) {
                        <text class="crowded" x={length(rest + percent / 2)} y="14" aria-hidden="true">{ label }</text>
                    }
                }
            </svg>
        </li>
    }
}

fn table(
    rows: &[MasterRow],
    (sort_column, is_descending): (Column, bool),
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let order = if is_descending { "descending" } else { "ascending" };
    let header = |(column, label): (Column, &str)| {
        html! {
            <th scope="col" aria-sort={(column == sort_column).then_some(order)}>
                <button onclick={dispatch.reform(move |_| Message::Nodes(NodesMessage::Sort(column)))}>{ word(lang, label) }</button>
            </th>
        }
    };
    let line = |row: &MasterRow| {
        let node = row.node;
        html! {
            <tr key={node.0} class={row.hue.clone()}>
                <th scope="row"><button onclick={dispatch.reform(move |_| Message::Selection(SelectionMessage::Pick(node)))}>{ &row.name }</button></th>
                <td>{ &row.slots }</td><td>{ &row.keys }</td><td>{ row.replicas }</td>
            </tr>
        }
    };
    html! {
        <table aria-labelledby="master-keys-title">
            <thead><tr>{ for COLUMNS.into_iter().map(header) }</tr></thead>
            <tbody>{ for rows.iter().map(line) }</tbody>
        </table>
    }
}
