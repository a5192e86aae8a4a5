//! Draws packets as SVG elements while nothing moves; `traffic` paints moving ones on a canvas.
//!
//! Their paths are below the nodes and their shapes above. While the simulation is paused, packets in flight can be
//! focused. A "ghost" is the fading mark of a packet that has arrived.

use crate::label::label;
use crate::tooltip_target::{ActiveTarget, TipTrigger, TooltipTarget};
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::glyph::{GlyphView, LOST};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::view::packets::{ArrivedPacket, Flight, Packets};
use slotlab_ui_protocol::view::point::Point;
use yew::prelude::*;

/// Properties of both layers.
#[derive(Properties, PartialEq)]
pub(crate) struct PacketsProps {
    /// The packets in flight, the ghosts and their labels.
    pub(crate) packets: Shared<Packets>,
    /// Receives changes of the focused packet.
    #[prop_or_default]
    pub(crate) on_hover: Callback<ActiveTarget>,
    /// Receives the id of the packet whose menu should open.
    #[prop_or_default]
    pub(crate) on_open: Callback<u64>,
}

/// The packets' paths: a fading trail for an arrived packet; solid behind and dotted ahead of one in flight.
#[component]
pub(crate) fn PacketPaths(PacketsProps { packets, .. }: &PacketsProps) -> Html {
    html! {
        <g aria-hidden="true">
            { for packets.arrived.iter().map(|ghost| html! {
                <path key={key(ghost)} class={ghost.trail_class} d={ghost.trail.clone()} />
            }) }
            { for packets.flights.iter().map(flight_path) }
        </g>
    }
}

/// The shapes: ghosts below, packets in flight above.
#[component]
pub(crate) fn PacketShapes(
    PacketsProps { packets, on_hover: on_point, on_open }: &PacketsProps,
) -> Html {
    let flights = packets.flights.iter().enumerate().map(|(nth, packet)| {
        if packets.is_paused {
            focusable_packet(packet, nth == 0, on_point, on_open)
        } else {
            html! { <g key={packet.id} class="flight" aria-hidden="true">{ flight(packet) }</g> }
        }
    });
    html! {
        <>
            <g aria-hidden="true">{ for packets.arrived.iter().map(arrived_packet) }</g>
            { for flights }
            <g class="labels" aria-hidden="true">
                { for packets.captions.iter().map(|said| html! {
                    <g key={format!("{:?}", said.key)} class={said.has_arrived.then_some("ghost loud")}>{ label(&said.label) }</g>
                }) }
            </g>
        </>
    }
}

/// A focusable packet that opens its menu when pressed. Only the first one is a tab stop.
fn focusable_packet(
    packet: &Flight,
    is_first: bool,
    on_hover: &Callback<ActiveTarget>,
    on_open: &Callback<u64>,
) -> Html {
    let id = packet.id;
    let focus =
        on_hover.reform(move |_: FocusEvent| Some((TooltipTarget::Packet(id), TipTrigger::Focus)));
    let blur = on_hover.reform(|_: FocusEvent| None);
    let open = on_open.reform(move |_: MouseEvent| id);
    let on_key = {
        let on_open = on_open.clone();
        Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                on_open.emit(id);
            } else {
                step_among(&event, ".resting", false);
            }
        })
    };
    html! {
        <g key={id} class="flight resting" role="button" tabindex={if is_first { "0" } else { "-1" }} aria-label={packet.title.clone()}
            onfocus={focus} onblur={blur} onclick={open} onkeydown={on_key}>{ flight(packet) }</g>
    }
}

fn svg_transform(at: Point, degrees: f64) -> String {
    if degrees == 0.0 { at.translate() } else { format!("{} rotate({degrees:.0})", at.translate()) }
}

fn key(ghost: &ArrivedPacket) -> String {
    format!("{}-{}", ghost.key.0, ghost.key.1)
}

fn flight_path(flight: &Flight) -> Html {
    let tone = if flight.glyph.is_routine() { "quiet" } else { "live" };
    html! {
        <g key={flight.id}>
            <path class={classes!("ch", "ahead", tone)} d={flight.path_ahead.clone()} />
            <path class={classes!("ch", tone)} d={flight.path_behind.clone()} />
            if let Some(tip) = &flight.arrowhead {
                <path class={classes!("ch", tone)} d="M-7-5 0 0-7 5" transform={tip.clone()} />
            }
        </g>
    }
}

fn arrived_packet(ghost: &ArrivedPacket) -> Html {
    let loud = ghost.glyph.is_important().then_some("loud");
    html! {
        <g key={key(ghost)} class={classes!("ghost", loud)} transform={svg_transform(ghost.at, ghost.rotation)}>
            <title>{ &ghost.title }</title>
            <circle class="hit" r="10" />
            <GlyphView glyph={ghost.glyph} />
            if ghost.is_dropped {
                <path class={LOST.0} d={LOST.1} />
            }
        </g>
    }
}

fn flight(flight: &Flight) -> Html {
    html! {
        <g transform={svg_transform(flight.at, flight.rotation)}>
            <title>{ &flight.title }</title>
            <circle class="hit" r="10" />
            <GlyphView glyph={flight.glyph} />
        </g>
    }
}
