//! Draws hosts, nodes and replication links. Positions are percentages, so nothing has to be measured.

use super::gestures::{Gestures, item_id};
use slotlab_common::i18n::{Lang, text};
use slotlab_ui_protocol::view::design::{
    Board, BoardHost, BoardNode, Editing, Item, LabelSide, Target,
};
use yew::prelude::*;

/// A board that cannot be edited.
pub fn picture(board: &Board) -> Html {
    let host = |it: &BoardHost| html! { <div class={host_class(it)}>{ heading(it) }</div> };
    let node = |it: &BoardNode| {
        html! { <g class={it.class.clone()} role="img" aria-label={aria_label(board, it)}>{ positioned(it, disc(board, it)) }</g> }
    };
    layers(board, board.hosts.iter().map(host).collect(), board.nodes.iter().map(node).collect())
}

pub(super) fn editable(board: &Board, gestures: &Gestures, lang: Lang) -> Html {
    if board.editing == Editing::Nothing {
        return picture(board);
    }
    let held_node = gestures.held().and_then(|item| board.node(item));
    let host = |(index, host): (usize, &BoardHost)| {
        let (target, id) =
            (Target::Host(index), held_node.map_or("board-add-to", |_| "board-move-to"));
        html! {
            <div key={index} class={host_class(host)} data-host={index.to_string()} onclick={gestures.on(move |it, _| it.drop_on(target))}>
                { heading(host) }
                if gestures.accepts(target) {
                    <button class={classes!("design-drop", held_node.map(|it| it.class.clone()), gestures.class(target))}>
                        { text(lang, id, &[("host", host.name.as_str().into())]) }
                    </button>
                }
            </div>
        }
    };
    let nodes = board.nodes.iter().map(|it| node_button(board, it, gestures, lang));
    layers(board, board.hosts.iter().enumerate().map(host).collect(), nodes.collect())
}

/// The item under the pointer.
pub(super) fn dragged(board: &Board, gestures: &Gestures) -> Html {
    let Some((item, at)) = gestures.dragged() else { return Html::from("") };
    let is_master = item == Item::NewMaster;
    let class = if is_master { "sh-none is-master" } else { "sh-none" }.to_owned();
    let new_node = BoardNode { is_master, class, ..BoardNode::default() };
    let node = board.node(item).unwrap_or(&new_node);
    html! {
        <svg class="design-dragged" aria-hidden="true"><g class={node.class.clone()} transform={at.translate()}>{ disc(board, node) }</g></svg>
    }
}

fn layers(board: &Board, hosts: Html, nodes: Html) -> Html {
    let link = |(path, is_broken): &(String, bool)| {
        html! { <g class={classes!("design-link", is_broken.then_some("is-broken"))}><path d={path.clone()} /><path d={path.clone()} /></g> }
    };
    html! {
        <div class={classes!("design-board", board.is_compact.then_some("is-compact"))}>
            <svg class="design-spacer" width={board.min_size.0.to_string()} height={board.min_size.1.to_string()} aria-hidden="true" />
            <div class="design-hosts">{ hosts }</div>
            <svg class="design-nodes" role="group">
                <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">{ for board.links.iter().map(link) }</svg>
                <g aria-hidden="true">{ for board.nodes.iter().map(|it| positioned(it, label(board, it))) }</g>
                <g>{ nodes }</g>
            </svg>
        </div>
    }
}

fn host_class(host: &BoardHost) -> Classes {
    classes!("design-host", host.is_down.then_some("is-down"))
}

fn heading(host: &BoardHost) -> Html {
    html! { <p><b>{ &host.name }</b>{ " " }<span>{ &host.note }</span></p> }
}

fn node_button(board: &Board, node: &BoardNode, gestures: &Gestures, lang: Lang) -> Html {
    let (item, target) = (Item::Node(node.id), Target::Master(node.id));
    let onkeydown = gestures.on(move |it, event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            it.press(item, true);
        }
    });
    let name = if gestures.accepts(target) {
        text(lang, "board-copy", &[("node", aria_label(board, node).into())])
    } else {
        aria_label(board, node)
    };
    let is_tab_stop = gestures.accepts(target) || board.nodes[0].id == node.id;
    let ring = html! { <circle class="design-ring" r={(radius(board, node) + 4).to_string()} /> };
    html! {
        <g key={node.id} id={item_id(item)} class={classes!("design-node", node.class.clone(), gestures.class(target))}
            role="button" tabindex={if is_tab_stop { "0" } else { "-1" }} aria-label={name} data-port={node.id.to_string()}
            aria-pressed={(gestures.held() == Some(item)).to_string()} {onkeydown}
            onpointerdown={gestures.on(move |it, event| it.grab(item, &event))}
            onclick={gestures.on(move |it, event: MouseEvent| it.press(item, event.detail() == 0))}>
            { positioned(node, html! { <>{ ring }{ disc(board, node) }</> }) }
        </g>
    }
}

fn aria_label(board: &Board, node: &BoardNode) -> String {
    let details = [&node.role, &node.note, &board.hosts[node.host].name].map(String::as_str);
    let details: Vec<&str> = details.into_iter().filter(|it| !it.is_empty()).collect();
    format!("{}: {}", node.name, details.join(", "))
}

fn positioned(node: &BoardNode, content: Html) -> Html {
    html! { <svg x={format!("{:.2}%", node.at.x)} y={format!("{:.2}%", node.at.y)}>{ content }</svg> }
}

fn radius(board: &Board, node: &BoardNode) -> usize {
    if node.is_master { board.radii.1 } else { board.radii.0 }
}

fn disc(board: &Board, node: &BoardNode) -> Html {
    html! { <><circle class="design-disc" r={radius(board, node).to_string()} /><text class="design-name" y="4.5">{ &node.name }</text></> }
}

fn label(board: &Board, node: &BoardNode) -> Html {
    let gap = radius(board, node) + 10;
    let (anchor, x) = match node.label {
        LabelSide::Hidden => return Html::from(""),
        LabelSide::Below => {
            let line =
                if node.is_master && !node.note.is_empty() { &node.note } else { &node.role };
            return html! { <text class="design-note" text-anchor="middle" y={(gap + 5).to_string()}>{ line }</text> };
        }
        LabelSide::Left => ("end", format!("-{gap}")),
        LabelSide::Right => ("start", gap.to_string()),
    };
    html! {
        <g text-anchor={anchor}>
            <text class="design-role" x={x.clone()} y={if node.note.is_empty() { "5" } else { "-3" }}>{ &node.role }</text>
            <text class="design-note" {x} y="15">{ &node.note }</text>
        </g>
    }
}
