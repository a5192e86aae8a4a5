//! A diagram's shapes as SVG. Its targets are pressed, reached with the arrow keys, or dragged to another host.

use super::{DiagramProps, slot_grid};
use slotlab_ui_kit::browser::point_on;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::input::filter_messages;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::builder::HostMessage;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape, Target};
use slotlab_ui_protocol::view::point::Point;
use web_sys::Element;
use yew::prelude::*;

/// The distance in pixels that a pointer must move for a press to become a drag.
const MIN_DRAG: f64 = 8.0;

/// A node under a pressed pointer.
#[derive(Clone, Copy, PartialEq)]
struct Drag {
    node: usize,
    from: Point,
    /// None until the pointer has moved far enough.
    to: Option<Point>,
}

/// The node that is being dragged, and the handlers for it.
struct Dragging {
    drag: Option<Drag>,
    start: Callback<(usize, PointerEvent)>,
    on_move: Callback<PointerEvent>,
    /// Receives None if the pointer was cancelled.
    end: Callback<Option<PointerEvent>>,
    /// Passes on a target's message, except for the click that ends a drag.
    press: Callback<Message>,
}

#[component]
pub(crate) fn Picture(DiagramProps { diagram, lang, .. }: &DiagramProps) -> Html {
    let dispatch = use_dispatch();
    let svg = use_node_ref();
    let empty = Diagram::default();
    let diagram = diagram.as_ref().unwrap_or(&empty);
    let dragging = use_drag(&svg, diagram, &dispatch);
    let (width, height) = (format!("{:.0}", diagram.size.0), format!("{:.0}", diagram.size.1));
    let view_box = format!("0 0 {width} {height}");
    let (pinned, others): (Vec<&Target>, _) =
        diagram.targets.iter().partition(|it| diagram.header.is_some() && it.node.is_some());
    // Tab reaches the selected target of a group, or its first.
    let group = |targets: &[&Target]| {
        let first = targets.iter().position(|it| !is_static(it));
        let tab_stop = targets.iter().position(|it| it.is_pressed).or(first).unwrap_or(0);
        let draw =
            |(index, it): (usize, &&Target)| target(it, index == tab_stop, &dragging, &dispatch);
        // Without keys, Yew matches a list from its end, and a new target would move the focus.
        let keyed = |it: (usize, &&Target)| html! { <key={it.0}>{ draw(it) }</> };
        html! { <g>{ for targets.iter().enumerate().map(keyed) }</g> }
    };
    html! {
        <>
            if let Some((height, shapes)) = &diagram.header {
                <div class="diagram-header">
                    <svg width={width.clone()} height={height.to_string()} viewBox={format!("0 0 {width} {height}")} role="group">{ for shapes.iter().map(shape) }{ group(&pinned) }</svg>
                </div>
            }
            <svg class="diagram-svg" ref={svg.clone()} viewBox={view_box} {width} {height} role="group" aria-label={diagram.title.clone()}
                onpointermove={dragging.on_move.clone()} onpointerup={dragging.end.reform(Some)} onpointercancel={dragging.end.reform(|_| None)}>
                { hatch() }
                <g aria-hidden="true">{ for diagram.shapes.iter().map(shape) }</g>
                { group(&others) }
                { for diagram.slot_grid.map(|grid| slot_grid::view(grid, &svg, diagram.size.0, *lang, &dispatch)) }
            </svg>
        </>
    }
}

fn hatch() -> Html {
    html! {
        <defs>
            <pattern id="diagram-hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                <rect class="hatch-line" width="2" height="7" />
            </pattern>
        </defs>
    }
}

/// The diagram for an exported picture, centred in `room` and reduced if it is larger. Of one that scrolls, it is the
/// header and the end.
pub(crate) fn exported(diagram: &Diagram, room: (f64, f64)) -> Html {
    let (width, full_height) = (diagram.size.0.max(1.0), diagram.size.1.max(1.0));
    let height = if diagram.header.is_some() { full_height.min(room.1) } else { full_height };
    let scale = (room.0 / width).min(room.1 / height).min(1.0);
    let (x, y) = ((room.0 - width * scale) / 2.0, (room.1 - height * scale) / 2.0);
    let (header_targets, others): (Vec<&Target>, _) =
        diagram.targets.iter().partition(|it| diagram.header.is_some() && it.node.is_some());
    let group = |it: &&Target| html! { <g class={it.class.clone()}>{ for it.shapes.iter().map(shape) }</g> };
    html! {
        <svg>
            <g class={classes!("diagram", diagram.steps().map(|_| "requests"))} transform={format!("translate({x:.1} {y:.1}) scale({scale:.3})")}>
                { hatch() }
                <svg width={format!("{width:.0}")} height={format!("{height:.0}")} viewBox={format!("0 {:.0} {width:.0} {height:.0}", full_height - height)}>
                    <>{ for diagram.shapes.iter().map(shape) }</>
                    { for others.iter().map(group) }
                </svg>
                if let Some((height, shapes)) = &diagram.header {
                    <rect class="paper" width={format!("{width:.0}")} height={height.to_string()} />
                    <>{ for shapes.iter().map(shape) }</>
                    { for header_targets.iter().map(group) }
                }
            </g>
        </svg>
    }
}

pub(crate) fn shape(shape: &Shape) -> Html {
    match shape {
        Shape::Path(class, data) => html! { <path class={class.clone()} d={data.clone()} /> },
        Shape::Text(class, at, text) => {
            html! { <text class={class.clone()} x={format!("{:.1}", at.x)} y={format!("{:.1}", at.y)}>{ text }</text> }
        }
        _ => html! {},
    }
}

/// Whether it is only described to a screen reader, and cannot be pressed.
pub(super) fn is_static(target: &Target) -> bool {
    target.class.split(' ').any(|class| class == "static")
}

fn target(
    target: &Target,
    is_tab_stop: bool,
    dragging: &Dragging,
    dispatch: &Callback<Message>,
) -> Html {
    if is_static(target) {
        return html! {
            <g class={target.class.clone()} role="img" aria-label={target.label.clone()}>{ for target.shapes.iter().map(shape) }</g>
        };
    }
    let msg = target.msg.clone();
    let onclick = dragging.press.reform(move |_: MouseEvent| msg.clone());
    let msg = target.msg.clone();
    let onkeydown = filter_messages(dispatch, move |event: KeyboardEvent| {
        step_among(&event, ".target", true);
        let is_press = matches!(event.key().as_str(), "Enter" | " ");
        is_press.then(|| {
            event.prevent_default();
            msg.clone()
        })
    });
    let onpointerdown = target.drag.map(|node| dragging.start.reform(move |event| (node, event)));
    let drag = dragging.drag.filter(|drag| Some(drag.node) == target.drag);
    let transform = drag.and_then(|Drag { from, to, .. }| {
        to.map(|to| Point { x: to.x - from.x, y: to.y - from.y }.translate())
    });
    html! {
        <g class={classes!("target", target.class.clone(), target.drag.map(|_| "draggable"))} role="button"
            tabindex={if is_tab_stop { "0" } else { "-1" }}
            aria-pressed={target.is_pressed.to_string()} data-node={target.node.clone()} {transform}
            {onclick} {onkeydown} {onpointerdown}>
            // The accessible name, which is also a tooltip with the full text of a shortened label.
            <title>{ &target.label }</title>
            <g aria-hidden="true">{ for target.shapes.iter().map(shape) }</g>
        </g>
    }
}

#[hook]
fn use_drag(svg: &NodeRef, diagram: &Diagram, dispatch: &Callback<Message>) -> Dragging {
    let (drag, has_dragged) = (use_state_eq(|| None::<Drag>), use_mut_ref(|| false));
    let (svg, width) = (svg.clone(), diagram.size.0.round());
    let point =
        move |event: &PointerEvent| point_on(&svg, width, event.client_x(), event.client_y());
    let (state, point_of, dragged_flag) = (drag.clone(), point.clone(), has_dragged.clone());
    let start = Callback::from(move |(node, event): (usize, PointerEvent)| {
        if let Some(element) = event.target_dyn_into::<Element>().filter(|_| event.button() == 0) {
            // Without the capture a drag ends at the picture's edge.
            let _ = element.set_pointer_capture(event.pointer_id());
            dragged_flag.replace(false);
            state.set(Some(Drag { node, from: point_of(&event), to: None }));
        }
    });
    let (state, point_of) = (drag.clone(), point.clone());
    let on_move = Callback::from(move |event: PointerEvent| {
        let Some(drag) = *state else { return };
        let to = Some(point_of(&event))
            .filter(|to| drag.to.is_some() || MIN_DRAG < to.distance(drag.from));
        state.set(Some(Drag { to, ..drag }));
    });
    let (state, dragged_flag, zones) =
        (drag.clone(), has_dragged.clone(), diagram.drop_zones.clone());
    let end = filter_messages(dispatch, move |event: Option<PointerEvent>| {
        let drag = *state;
        state.set(None);
        let (drag, x) = (drag.filter(|drag| drag.to.is_some())?, point(&event?).x);
        dragged_flag.replace(true);
        let zone = |x: f64| zones.iter().find(|(left, right, _)| (*left..*right).contains(&x));
        let (.., host) = zone(x).filter(|to| Some(*to) != zone(drag.from.x))?;
        Some(Message::Host(HostMessage::Move(drag.node, *host)))
    });
    let press = filter_messages(dispatch, move |msg: Message| (!has_dragged.take()).then_some(msg));
    Dragging { drag: *drag, start, on_move, end, press }
}
