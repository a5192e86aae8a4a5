//! Draws the stage, the page's main SVG picture: the slot ring, its nodes, the client and the packets between them.

use crate::boundary::{Boundaries, FocusedBoundary};
use crate::data::{KeyLabels, KeyLayer};
use crate::disc::DiscView;
use crate::drag::{DragLabel, ReplicaHint, ReplicaTargets, SlotCard, use_ring_drag};
use crate::label::label;
use crate::packet_menu::PacketMenu;
use crate::packets::{PacketPaths, PacketShapes};
use crate::tooltip_target::{ActiveTarget, TooltipTarget, WithTooltip, use_tip};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::partition::LineLayer;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, SelectionMessage};
use slotlab_ui_protocol::view::client::ClientSign;
use slotlab_ui_protocol::view::connectors::{ReplicationLine, SlotConnector};
use slotlab_ui_protocol::view::data::DataView;
use slotlab_ui_protocol::view::nodes_panel::NodeDragView;
use slotlab_ui_protocol::view::packets::Packets;
use slotlab_ui_protocol::view::partition_line::PartitionLine;
use slotlab_ui_protocol::view::ring::{Arc, ArcService, CurvedText, KeyTick};
use slotlab_ui_protocol::view::slot_selection::SlotHandle;
use slotlab_ui_protocol::view::stage::Stage;
use yew::prelude::*;

/// Properties of [`StageView`].
#[derive(Properties, PartialEq)]
pub struct StageViewProps {
    /// The parts of the picture that do not change on every frame.
    pub stage: Shared<Stage>,
    /// The packets.
    pub packets: Shared<Packets>,
    /// The Redis keys on the ring, and what the client sends.
    pub data: Shared<DataView>,
    /// The replicas that can be dragged, and the one that is.
    pub node_drag: Shared<NodeDragView>,
    /// Whether pressing the keys looks them up.
    pub can_find_key: bool,
    /// The number of user actions so far. A change hides the tooltip.
    pub action_count: u64,
    /// The language.
    pub lang: Lang,
}

/// The stage. From bottom to top: the ring, keys, replication links, partition lines, packet paths, nodes, packets and
/// labels.
#[component]
pub fn StageView(props: &StageViewProps) -> Html {
    let StageViewProps { stage, packets, data, node_drag, can_find_key, action_count, lang } =
        props;
    let dispatch = use_dispatch();
    let (on_hover, tooltip) = use_tip(stage, packets, *action_count);
    let layer = use_node_ref();
    let drag = use_ring_drag(&layer, stage, data, node_drag, &dispatch);
    let collapse_shard =
        dispatch.reform(|_: MouseEvent| Message::Selection(SelectionMessage::ExpandShard(None)));
    let focused = use_state_eq(FocusedBoundary::default);
    let menu_packet_id = use_state_eq(|| None::<u64>);
    let on_open = {
        let menu_packet_id = menu_packet_id.clone();
        Callback::from(move |id| menu_packet_id.set(Some(id)))
    };
    let on_close = {
        let menu_packet_id = menu_packet_id.clone();
        Callback::from(move |()| menu_packet_id.set(None))
    };
    let menu_packet = packets
        .flights
        .iter()
        .find(|flight| packets.is_paused && Some(flight.id) == *menu_packet_id);
    let card = stage.slot_selection.as_ref().and_then(|selection| selection.card.as_ref());
    let dragged_slots = stage.slot_selection.as_ref().filter(|selection| selection.card.is_none());
    html! {
        <>
        <svg class={classes!("stage-svg", dragged_slots.is_some().then_some("carrying"))} ref={layer} role="group"
            width={stage.width.to_string()} height={stage.height.to_string()} aria-label={stage.aria_label.clone()}
            onpointerdown={drag.down} onpointermove={drag.on_move} onpointerup={drag.up}
            onpointercancel={drag.cancel}>
            <rect class="ground" width="100%" height="100%" onclick={collapse_shard} />
            <ArcLayer {stage} on_hover={&on_hover} on_slot_press={&drag.press} />
            <KeyLayer {data} can_find={can_find_key} covered={stage.drawing} />
            <LinkLayer {stage} on_hover={&on_hover} on_slot_press={&drag.press} />
            <Boundaries {data} focused={focused.clone()} on_slot_press={drag.press} />
            <PacketPaths {packets} />
            { for stage.discs.iter().map(|disc| {
                html! { <DiscView key={disc.ix.0} disc={disc.clone()} on_hover={&on_hover} /> }
            }) }
            <ReplicaTargets {stage} drag={node_drag} at={drag.at} />
            <PacketShapes {packets} on_hover={&on_hover} {on_open} />
            // Hidden from screen readers, because tooltips and ARIA labels have the same text.
            <g class="labels" aria-hidden="true"><KeyLabels {data} /><Labels {stage} /></g>
            if stage.drawing {
                <LineLayer {stage} />
            }
        </svg>
        <ReplicaHint {stage} drag={node_drag} at={drag.at} />
        if let Some(flight) = menu_packet {
            <PacketMenu flight={flight.clone()} {on_close} />
        } else if focused.is_some() {
            <DragLabel text={dragged_slots.map_or_else(|| word(*lang, "boundary.keys"), |it| it.drag_label.clone())} at={stage.ring.center} width={stage.width} />
        } else if let Some(selection) = dragged_slots {
            <DragLabel text={selection.drag_label.clone()} at={drag.at} width={stage.width} />
        } else if let Some(card) = card {
            <SlotCard card={card.clone()} is_key_by_key={node_drag.is_key_by_key} lang={*lang} />
        } else {
            { tooltip }
        }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct LayerProps {
    stage: Shared<Stage>,
    on_hover: Callback<ActiveTarget>,
    on_slot_press: Callback<(Option<MouseEvent>, SlotHandle)>,
}

/// The ring's arcs, below the keys. They are rendered again only when the stage changes.
#[component]
fn ArcLayer(LayerProps { stage, on_hover: on_point, on_slot_press: on_grip }: &LayerProps) -> Html {
    let controls = crate::controls::use_ring_controls();
    let (width, covered) = (stage.ring.band_width, stage.drawing || !controls.has_slots);
    html! {
        <>
            <Patterns />
            <path class="band" d={stage.band.clone()} stroke-width={width.to_string()} />
            { for stage.arcs.iter().enumerate().map(|(nth, arc)| html! {
                <WithTooltip target={TooltipTarget::Arc(nth)} aria_label={arc.tooltip.clone()} on_hover={on_point} is_tab_stop={nth == 0} {covered} is_draggable=true on_press={slot_press_handler(on_grip, arc.first, None)}>
                    { arc_view(arc, width) }
                </WithTooltip>
            }) }
        </>
    }
}

/// The links, partition lines and client, between keys and packets. Rendered again only when the stage changes.
#[component]
fn LinkLayer(
    LayerProps { stage, on_hover: on_point, on_slot_press: on_grip }: &LayerProps,
) -> Html {
    let dispatch = use_dispatch();
    let press =
        dispatch.reform(|_: Option<MouseEvent>| Message::Console(ConsoleMessage::FocusPrompt));
    let controls = crate::controls::use_ring_controls();
    let covered = stage.drawing || !controls.has_slots;
    non_empty(html! {
        <>
            { for stage.migrations.iter().enumerate().map(|(nth, way)| html! {
                <WithTooltip target={TooltipTarget::Migration(nth)} aria_label={way.tooltip.clone()} on_hover={on_point} {covered}>
                    <path class={classes!("on-the-way", way.hue)} d={way.path.clone()} />
                </WithTooltip>
            }) }
            { for stage.slot_connectors.iter().map(slot_connector_view) }
            { for stage.keys.iter().enumerate().map(|(nth, key)| html! {
                <WithTooltip target={TooltipTarget::Key(nth)} aria_label={key.tooltip.clone()} on_hover={on_point} {covered} is_draggable=true on_press={slot_press_handler(on_grip, key.slot, Some(key.name.clone()))}>
                    { key_view(key) }
                </WithTooltip>
            }) }
            { for stage.replication_lines.iter().enumerate().map(|(nth, rail)| html! {
                <WithTooltip target={TooltipTarget::ReplicationLine(nth)} aria_label={rail.tooltip.clone()} on_hover={on_point} {covered}>
                    { replication_line_view(rail) }
                </WithTooltip>
            }) }
            { for stage.partition_lines.iter().enumerate().map(|(nth, wall)| html! {
                <WithTooltip target={TooltipTarget::PartitionLine(nth)} aria_label={wall.tooltip.clone()} on_hover={on_point} {covered}>
                    { partition_line_view(wall) }
                </WithTooltip>
            }) }
            if let Some(hand) = &stage.slot_selection {
                <path class="hand" d={hand.path.clone()} />
            }
            if !stage.client.name.is_empty() {
                <WithTooltip target={TooltipTarget::Client} aria_label={stage.client.tooltip.clone()} on_hover={on_point} is_tab_stop=true {covered} on_press={press}>
                    { client_view(&stage.client) }
                </WithTooltip>
            }
        </>
    })
}

fn slot_press_handler(
    on_slot_press: &Callback<(Option<MouseEvent>, SlotHandle)>,
    slot: u16,
    key: Option<String>,
) -> Callback<Option<MouseEvent>> {
    on_slot_press.reform(move |event| (event, SlotHandle { slot, key: key.clone() }))
}

/// Defines one hatch pattern per shard colour, for slots that no node serves and for failed nodes.
#[component]
fn Patterns() -> Html {
    const HUES: [&str; 9] =
        ["sh-a", "sh-b", "sh-c", "sh-d", "sh-e", "sh-f", "sh-g", "sh-h", "sh-none"];
    html! {
        <defs>
            { for HUES.iter().map(|&hue| html! {
                <pattern key={hue} id={format!("hatch-{hue}")} width="7" height="7"
                    patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <rect class={classes!("hatch", hue)} width="2.4" height="7" />
                </pattern>
            }) }
        </defs>
    }
}

fn arc_view(arc: &Arc, width: f64) -> Html {
    let width = width.to_string();
    let [inner, outer] = arc.edges.clone();
    let class = classes!("arc", arc.hue);
    let edge_class = if arc.service == ArcService::Delayed { "held" } else { "refused" };
    match arc.service {
        ArcService::Served => {
            html! { <path {class} d={arc.path.clone()} stroke-width={width} /> }
        }
        ArcService::Refused | ArcService::Delayed => html! {
            <>
                <path {class} d={arc.path.clone()} stroke-width={width} />
                <path class={classes!("arc-edge", edge_class)} d={inner} />
            </>
        },
        ArcService::Silent => html! {
            <>
                <path class={classes!(class, "down")} d={arc.path.clone()} stroke-width={width.clone()} />
                <path class="arc-hatch" d={arc.path.clone()} stroke-width={width}
                    stroke={format!("url(#hatch-{})", arc.hue)} />
                <path class="arc-edge" d={inner} />
                <path class="arc-edge" d={outer} />
            </>
        },
        ArcService::Unowned => html! {
            <>
                <path class="band none" d={inner} />
                <path class="band none" d={outer} />
            </>
        },
    }
}

fn slot_connector_view(connector: &SlotConnector) -> Html {
    html! { <path class={classes!("stem", connector.hue)} d={connector.path.clone()} /> }
}

fn key_view(key: &KeyTick) -> Html {
    html! {
        <>
            <path class="reach" d={key.path.clone()} />
            <path class="keytick" d={key.path.clone()} />
        </>
    }
}

fn replication_line_view(line: &ReplicationLine) -> Html {
    let class = classes!("rails", line.cut_at.map(|_| "cut"));
    html! {
        <>
            { for line.paths.iter().map(|path| html! { <path class="reach" d={path.clone()} /> }) }
            { for line.paths.iter().map(|path| html! { <path class={class.clone()} d={path.clone()} /> }) }
            if let Some(at) = line.cut_at {
                <path class="cross" transform={at.translate()} d="M-5-5 5 5M5-5-5 5" />
            }
        </>
    }
}

fn partition_line_view(line: &PartitionLine) -> Html {
    html! {
        <>
            <path class={line.class} d={line.path.clone()} />
            { for line.arrows.iter().map(|arrow| {
                let class = classes!("way", (!arrow.open).then_some("shut"));
                html! {
                    <>
                        <path class="way-under" d={arrow.path.clone()} />
                        <path class={class.clone()} d={arrow.path.clone()} />
                        if arrow.open {
                            <path {class} transform={arrow.head.clone()} d="M-8-6 0 0-8 6" />
                        }
                    </>
                }
            }) }
            { for line.crosses.iter().map(|at| html! {
                <path class="cross" transform={at.translate()} d="M-6-6 6 6M6-6-6 6" />
            }) }
        </>
    }
}

/// Draws the client as a disc with its name.
fn client_view(client: &ClientSign) -> Html {
    let [x, y, width, height] = client.frame;
    html! {
        <g class={classes!("client", client.unreachable_reason.as_ref().map(|_| "cut"))} transform={format!("translate({x:.1} {y:.1})")}>
            <rect class="card" width={width.to_string()} height={height.to_string()} rx={(height / 2.0).to_string()} />
            <text class="t12 b mid" x={(width / 2.0).to_string()} y={(height / 2.0 + 4.0).to_string()}>{ &client.name }</text>
        </g>
    }
}

#[derive(Properties, PartialEq)]
struct LabelsProps {
    stage: Shared<Stage>,
}

/// All static labels.
#[component]
fn Labels(LabelsProps { stage }: &LabelsProps) -> Html {
    non_empty(stage.ranges.iter().map(curved).chain(stage.labels.iter().map(label)).collect())
}

fn curved(label: &CurvedText) -> Html {
    html! {
        <>
            <path id={label.id.clone()} d={label.path.clone()} fill="none" />
            <text class={label.class}>
                <textPath href={format!("#{}", label.id)} startOffset="50%">{ &label.text }</textPath>
            </text>
        </>
    }
}
