//! The Node panel: the selected node's values, its view of the cluster, its keys and its log.

use super::node_keys;
use crate::why::WhyButton;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::{use_overlay_focus, use_refocus_on_change};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_kit::topic_card::details_toggle;
use slotlab_ui_protocol::messages::why::Question;
use slotlab_ui_protocol::messages::{Message, PageMessage, SelectionMessage};
use slotlab_ui_protocol::page::{InspectorTab, Panel};
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::inspector::{BeliefRow, Inspector, ServerChoice, TabView};
use yew::prelude::*;

/// The role, the state and the replication link come first. The epochs and the offset are under Details.
const MAIN_VALUES: usize = 3;

/// Properties of [`InspectorPanel`].
#[derive(Properties, PartialEq)]
pub struct InspectorPanelProps {
    /// Whether the panel is open.
    pub open: bool,
    /// The selected node, if there is one.
    pub inspector: Shared<Option<Inspector>>,
    /// The nodes to choose from while none is selected.
    pub nodes: Shared<Vec<ServerChoice>>,
    /// The language.
    pub lang: Lang,
}

/// The panel.
#[component]
pub fn InspectorPanel(props: &InspectorPanelProps) -> Html {
    let InspectorPanelProps { open, inspector, nodes, lang } = props;
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let (frame, has_details) = (use_node_ref(), use_state(|| false));
    use_overlay_focus(&frame, *open);
    use_refocus_on_change(&frame, *open, inspector.as_ref().map(|node| node.title.clone()));
    let close = html! {
        <button class="ib" aria-label={say("close")} title={say("close")}
            onclick={dispatch.reform(|_| Message::Page(PageMessage::TogglePanel(Panel::Node)))}><IconView icon={Icon::Cross} /></button>
    };
    let Some(inspector) = &**inspector else {
        return html! {
            <aside class="insp" tabindex="-1" aria-label={say("inspector")} ref={frame}>
                <div class="insp-head"><p class="empty">{ say("inspector-none") }</p>{ close }</div>
                <ul class="nodes">{ for nodes.iter().map(|node| entry(node, &dispatch)) }</ul>
            </aside>
        };
    };
    html! {
        <aside class="insp" tabindex="-1" aria-label={say("inspector")} ref={frame}>
            <div class="insp-head">
                { inspector.disc.as_ref().map(thumbnail).unwrap_or_default() }
                <div><h2>{ &inspector.title }</h2><p>{ &inspector.subtitle }</p></div>
                <button class="ib" aria-label={say("inspector-all")} title={say("inspector-all")}
                    onclick={dispatch.reform(|_| Message::Selection(SelectionMessage::Deselect))}><IconView icon={Icon::Menu} /></button>
                { close }
            </div>
            <div class="insp-answer">
                <p class="whose">{ &inspector.perspective_note }</p>
                { details_toggle(&has_details, *lang) }
            </div>
            <dl class="values">
                { for inspector.values.iter().take(if *has_details { usize::MAX } else { MAIN_VALUES }).map(|(name, value)| html! {
                    <div><dt><RichText text={name.clone()} /></dt><dd>{ value }</dd></div>
                }) }
            </dl>
            <div class="tabs" role="tablist" aria-label={say("inspector")}>
                { tab(inspector, InspectorTab::Nodes, say("tab-nodes"), "", &dispatch) }
                { tab(inspector, InspectorTab::Keys, say("tab-keys"), &inspector.key_count, &dispatch) }
                { tab(inspector, InspectorTab::Log, say("tab-log"), "", &dispatch) }
            </div>
            <div class="insp-body" role="tabpanel">{ body(&inspector.body, *has_details, *lang, &dispatch) }</div>
        </aside>
    }
}

/// A list entry that selects its node.
fn entry(node: &ServerChoice, dispatch: &Callback<Message>) -> Html {
    let ix = node.node;
    html! {
        <li key={ix.0}>
            <button onclick={dispatch.reform(move |_: MouseEvent| Message::Selection(SelectionMessage::Select(ix)))}>
                { node.disc.as_ref().map(thumbnail).unwrap_or_default() }
                <b>{ &node.name }</b><span>{ &node.description }</span>
            </button>
        </li>
    }
}

/// A small copy of the node's disc on the stage.
fn thumbnail(disc: &Disc) -> Html {
    html! {
        <svg viewBox="-40 -40 80 80" aria-hidden="true">
            <g class={disc.class.clone()}><circle class="disc" r={disc.radius.to_string()} /></g>
        </svg>
    }
}

fn tab(
    inspector: &Inspector,
    tab: InspectorTab,
    label: String,
    count: &str,
    dispatch: &Callback<Message>,
) -> Html {
    let selected = inspector.tab == tab;
    let onclick = dispatch.reform(move |_: MouseEvent| Message::Page(PageMessage::Inspector(tab)));
    html! {
        <button role="tab" aria-selected={selected.to_string()} {onclick}>
            { label }
            if !count.is_empty() { <span class="cnt">{ count }</span> }
        </button>
    }
}

fn body(body: &TabView, has_details: bool, lang: Lang, dispatch: &Callback<Message>) -> Html {
    match body {
        TabView::Empty(why) => html! { <p class="empty">{ why }</p> },
        TabView::Keys(keys) => node_keys::view(keys, lang, dispatch),
        TabView::Log { lines, text } => {
            html! { <>if has_details { { raw("log-raw", "raw tail", text, lang) } }{ list(lines) }</> }
        }
        TabView::Nodes { rows, text } => {
            html! { <>{ table(rows, lang) }if has_details { { raw("nodes-raw", "raw", text, lang) } }</> }
        }
    }
}

/// The node's log, scrolled to its end like the console's.
fn list(lines: &[(String, String)]) -> Html {
    html! {
        <div class="from-end" tabindex="0"><ul class="lines">
            { for lines.iter().map(|(prefix, message)| html! {
                <li><code class="mut">{ prefix }</code><span>{ message }</span></li>
            }) }
        </ul></div>
    }
}

/// A collapsed section with the raw text that Redis would print.
fn raw(label: &'static str, class: &'static str, text: &str, lang: Lang) -> Html {
    html! {
        <details {class}>
            <summary>{ word(lang, label) }</summary>
            <div class="text" tabindex="0"><pre>{ text }</pre></div>
        </details>
    }
}

fn table(rows: &[BeliefRow], lang: Lang) -> Html {
    html! {
        <table class="grid">
            <thead><tr>
                <th scope="col">{ word(lang, "column-node") }</th>
                <th scope="col">{ word(lang, "column-flags") }</th>
                <th scope="col">{ word(lang, "column-of") }</th>
                <th scope="col">{ word(lang, "column-epoch") }</th>
                <th scope="col" class="num">{ word(lang, "column-slots") }</th>
            </tr></thead>
            <tbody>{ for rows.iter().map(row) }</tbody>
        </table>
    }
}

/// One row of the nodes table. Each word is its own element, so that cells wrap between words and cut none.
fn row(row: &BeliefRow) -> Html {
    let flags = if row.class == "me" { "" } else { row.class };
    let words = |words: &[String]| -> Html {
        words.iter().map(|word| html! { <><span>{ word }</span>{ " " }</> }).collect()
    };
    html! {
        <tr class={(row.class == "me").then_some("me")}>
            <th scope="row">{ &row.name }<WhyButton question={Question::Peer(row.name.clone())} /></th>
            <td class={flags}>{ words(&row.flags) }</td>
            <td>{ &row.master }</td>
            <td>{ &row.epoch }</td>
            <td class="num">{ words(&row.slots) }</td>
        </tr>
    }
}
