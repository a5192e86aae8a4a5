//! Dragging on the ring: slots or a replica onto a master, or a slot boundary along the ring. A press on an arc opens a
//! card that offers the same moves.

use crate::boundary::use_boundaries;
use crate::node_menu::step;
use crate::place::use_place;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::{on_focus_leave, use_temporary_focus};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::view::data::{Boundary, DataView};
use slotlab_ui_protocol::view::nodes_panel::{NodeDragView, NodesMessage};
use slotlab_ui_protocol::view::point::{Point, angle_of};
use slotlab_ui_protocol::view::slot_selection::{MoveCard, SlotHandle};
use slotlab_ui_protocol::view::stage::Stage;
use std::rc::Rc;
use web_sys::{Element, KeyboardEvent, PointerEvent};
use yew::prelude::*;

/// The distance in pixels that a pointer must move for a press to become a drag.
const MIN_DRAG: f64 = 8.0;
/// The height of the drag label above the pointer, in pixels, so that a finger does not cover it.
const LABEL_OFFSET: f64 = 26.0;
/// A dragged boundary moves in steps of this many slots.
const BOUNDARY_STEP: i16 = 50;

/// The state of a pointer gesture on the ring.
#[derive(Clone, PartialEq, Debug, Default)]
enum DragState {
    #[default]
    Nothing,
    /// Pressed on slots at this point, but not yet dragging.
    Pressed(Point, SlotHandle),
    /// Dragging slots, with the node under the pointer if there is one.
    DragsSlots(Option<ContainerIx>),
    /// A drag has just ended, so the click event that follows it is ignored.
    Dropped,
    PressedReplica(Point, ContainerIx),
    DragsReplica,
    /// Pressed on the boundary before this slot, but not yet dragging.
    PressedBoundary(Point, u16),
    /// Dragging the boundary before this slot, with its offset in slots.
    DragsBoundary(u16, i16),
}

/// The number of slots from `slot` to the angle of a point, clockwise. It takes the way nearer to `last_offset`.
fn slots_to(stage: &Stage, slot: u16, at: Point, last_offset: i16) -> i16 {
    let (center, last_offset) = (stage.ring.center, f64::from(last_offset) * angle_of(1));
    let angle = (at.x - center.x).atan2(center.y - at.y).to_degrees() - angle_of(slot);
    ((last_offset + (angle - last_offset + 180.0).rem_euclid(360.0) - 180.0) / angle_of(1)) as i16
}

/// Whether a point of the band is on a boundary. The middle third of a short arc still drags that arc.
fn is_on_boundary(stage: &Stage, boundary: &Boundary, at: Point) -> bool {
    /// The maximum distance from the boundary, in pixels.
    const REACH: f64 = 14.0;
    let offset = slots_to(stage, boundary.slot, at, 0);
    angle_of(offset.unsigned_abs()).to_radians() * stage.ring.radius < REACH
        && (boundary.limits.0 / 3..=boundary.limits.1 / 3).contains(&offset)
}

impl DragState {
    fn pressed(
        stage: &Stage,
        replicas: &[ContainerIx],
        boundaries: &[Boundary],
        at: Point,
    ) -> DragState {
        let replica =
            stage.disc_at(at).filter(|it| it.count.is_none() && replicas.contains(&it.ix));
        match (stage.slot_handle_at(at), replica) {
            (Some(handle), _) => match boundaries.iter().find(|it| is_on_boundary(stage, it, at)) {
                Some(boundary) if handle.key.is_none() => {
                    DragState::PressedBoundary(at, boundary.slot)
                }
                _ => DragState::Pressed(at, handle),
            },
            (None, Some(disc)) => DragState::PressedReplica(at, disc.ix),
            (None, None) => DragState::Nothing,
        }
    }

    fn is_dragging(&self) -> bool {
        matches!(
            self,
            DragState::DragsSlots(_) | DragState::DragsReplica | DragState::DragsBoundary(..)
        )
    }

    /// Handles a pointer move, and returns the messages to send.
    fn moved(&mut self, stage: &Stage, to: Point) -> Vec<Message> {
        let mut messages = Vec::new();
        match self.clone() {
            DragState::Pressed(from, handle) if MIN_DRAG < from.distance(to) => {
                messages.push(handle.select_message(true));
                *self = DragState::DragsSlots(None);
            }
            DragState::PressedReplica(from, replica) if MIN_DRAG < from.distance(to) => {
                messages
                    .push(Message::Nodes(NodesMessage::HoldReplica { replica, is_dragged: true }));
                *self = DragState::DragsReplica;
            }
            DragState::PressedBoundary(from, slot) if MIN_DRAG < from.distance(to) => {
                messages.push(SlotHandle { slot, key: None }.select_message(true));
                *self = DragState::DragsBoundary(slot, 0);
            }
            _ => {}
        }
        if let DragState::DragsBoundary(slot, offset) = self {
            *offset = slots_to(stage, *slot, to, *offset) / BOUNDARY_STEP * BOUNDARY_STEP;
            messages.push(Message::Nodes(NodesMessage::ShiftBoundary(*offset)));
        }
        if let DragState::DragsSlots(over) = self
            && *over != stage.drop_target_at(to)
        {
            *over = stage.drop_target_at(to);
            messages.push(Message::Slots(SlotsMessage::DragOver(*over)));
        }
        messages
    }

    /// Ends the gesture: released at `at`, or cancelled if that is `None`.
    fn released(&mut self, stage: &Stage, at: Option<Point>) -> Option<Message> {
        let message = match (&self, at) {
            (DragState::DragsSlots(_) | DragState::DragsBoundary(..), Some(_)) => {
                Some(Message::Slots(SlotsMessage::Drop))
            }
            (DragState::DragsSlots(_) | DragState::DragsBoundary(..), None) => {
                Some(Message::Slots(SlotsMessage::Cancel))
            }
            (DragState::DragsReplica, _) => Some(Message::Nodes(NodesMessage::DropReplica(
                at.and_then(|at| stage.drop_target_at(at)),
            ))),
            _ => None,
        };
        *self = if message.is_some() { DragState::Dropped } else { DragState::Nothing };
        message
    }
}

/// The stage's pointer handlers for dragging, and the position of the drag.
pub(crate) struct DragHandlers {
    /// The `pointerdown` handler.
    pub(crate) down: Callback<PointerEvent>,
    /// The `pointermove` handler.
    pub(crate) on_move: Callback<PointerEvent>,
    /// The `pointerup` handler.
    pub(crate) up: Callback<PointerEvent>,
    /// The `pointercancel` handler.
    pub(crate) cancel: Callback<PointerEvent>,
    /// Handles a press on the ring: on the slots under the pointer, or on the given `SlotHandle` for a key press.
    pub(crate) press: Callback<(Option<MouseEvent>, SlotHandle)>,
    /// The pointer's position during a drag, in stage pixels.
    pub(crate) at: Point,
}

/// Returns the handlers that let a pointer drag slots, boundaries and replicas on the ring in `layer`.
#[hook]
pub(crate) fn use_ring_drag(
    layer: &NodeRef,
    stage: &Shared<Stage>,
    data: &DataView,
    drag: &Shared<NodeDragView>,
    dispatch: &Callback<Message>,
) -> DragHandlers {
    let state = use_mut_ref(DragState::default);
    let (drag, boundaries) = (drag.clone(), use_boundaries(data));
    let at = use_state_eq(Point::default);
    let stage_point = {
        let (layer, width) = (layer.clone(), stage.width);
        Rc::new(move |x: i32, y: i32| browser::point_on(&layer, width, x, y))
    };
    let down = {
        let (state, stage_point, stage) = (state.clone(), stage_point.clone(), stage.clone());
        Callback::from(move |event: PointerEvent| {
            let point = stage_point(event.client_x(), event.client_y());
            let can_drag = event.is_primary() && event.button() == 0 && !stage.drawing;
            let pressed = DragState::pressed(&stage, &drag.replicas, &boundaries, point);
            *state.borrow_mut() = if can_drag { pressed } else { DragState::Nothing };
        })
    };
    let on_move = {
        let (state, stage_point, stage) = (state.clone(), stage_point.clone(), stage.clone());
        let (layer, at, dispatch) = (layer.clone(), at.clone(), dispatch.clone());
        Callback::from(move |event: PointerEvent| {
            let point = stage_point(event.client_x(), event.client_y());
            let messages = state.borrow_mut().moved(&stage, point);
            if let Some(element) = layer.cast::<Element>().filter(|_| state.borrow().is_dragging())
            {
                // Without the capture, the drag would be lost at the stage's edge.
                let _ = element.set_pointer_capture(event.pointer_id());
                at.set(point);
            }
            messages.into_iter().for_each(|message| dispatch.emit(message));
        })
    };
    let [up, cancel] = [true, false].map(|is_drop| {
        let (state, stage_point, stage) = (state.clone(), stage_point.clone(), stage.clone());
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            let point = is_drop.then(|| stage_point(event.client_x(), event.client_y()));
            let message = state.borrow_mut().released(&stage, point);
            message.into_iter().for_each(|message| dispatch.emit(message));
        })
    });
    // Memoised per stage, so that the layer below the packets is not rendered on every frame.
    let press = use_callback(
        (stage.clone(), dispatch.clone()),
        move |(event, handle): (Option<MouseEvent>, SlotHandle), (stage, dispatch)| {
            if std::mem::take(&mut *state.borrow_mut()) == DragState::Dropped {
                return;
            }
            // A click that was not made by a pointer has no position.
            let event = event.filter(|event| event.detail() != 0);
            let click_point = event.map(|event| stage_point(event.client_x(), event.client_y()));
            let handle =
                click_point.and_then(|point| stage.slot_handle_at(point)).unwrap_or(handle);
            dispatch.emit(handle.select_message(false));
        },
    );
    DragHandlers { down, on_move, up, cancel, press, at: *at }
}

/// Properties of [`DragLabel`].
#[derive(Properties, PartialEq)]
pub(crate) struct DragLabelProps {
    /// The text that describes the dragged item and its target.
    pub(crate) text: String,
    /// The pointer's position, in stage pixels.
    pub(crate) at: Point,
    /// The stage's width, in pixels.
    pub(crate) width: f64,
}

/// The label that follows above the pointer during a drag.
#[component]
pub(crate) fn DragLabel(DragLabelProps { text, at, width }: &DragLabelProps) -> Html {
    /// Half of the label's maximum width, in pixels.
    const HALF_WIDTH: f64 = 124.0;
    let element = use_node_ref();
    let x = at.x.min(width - HALF_WIDTH).max(HALF_WIDTH.min(width / 2.0));
    use_place(&element, (x, (at.y - LABEL_OFFSET).max(48.0)));
    html! { <div class="carried" role="status" ref={element}>{ text }</div> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ReplicaProps {
    pub(crate) stage: Shared<Stage>,
    pub(crate) drag: Shared<NodeDragView>,
    /// The pointer, in pixels of the stage.
    pub(crate) at: Point,
}

/// Marks the masters that a held replica can move to.
#[component]
pub(crate) fn ReplicaTargets(ReplicaProps { stage, drag, at }: &ReplicaProps) -> Html {
    let Some(held) = &drag.held else { return Html::from("") };
    let over = stage.drop_target_at(*at).filter(|_| held.is_dragged);
    let targets =
        stage.discs.iter().filter(|disc| held.targets.iter().any(|(ix, _)| *ix == disc.ix));
    let dragged = stage.discs.iter().find(|disc| held.is_dragged && disc.ix == held.replica);
    html! {
        <g class="replica-targets">
            { for targets.map(|disc| html! {
                <circle class={(over == Some(disc.ix)).then_some("over")} transform={disc.at.translate()} r={(disc.radius + 9.0).to_string()} />
            }) }
            if let Some(disc) = dragged {
                <path d={format!("M{:.0} {:.0}L{:.0} {:.0}", disc.at.x, disc.at.y, at.x, at.y)} />
            }
        </g>
    }
}

/// A hint that names a held replica's target. It is above the pointer during a drag, and otherwise in the ring's
/// centre.
#[component]
pub(crate) fn ReplicaHint(ReplicaProps { stage, drag, at }: &ReplicaProps) -> Html {
    let Some(held) = &drag.held else { return Html::from("") };
    let at = if held.is_dragged { *at } else { stage.ring.center };
    let over = stage.drop_target_at(at);
    let target = held.targets.iter().find(|(ix, _)| Some(*ix) == over);
    let text = target.map_or(&held.hint, |(_, hint)| hint).clone();
    html! { <DragLabel {text} {at} width={stage.width} /> }
}

/// Properties of [`SlotCard`].
#[derive(Properties, PartialEq)]
pub(crate) struct SlotCardProps {
    /// The card's content: the slots and the masters that can take them.
    pub(crate) card: MoveCard,
    /// The state of the key-by-key switch, if it is offered.
    pub(crate) is_key_by_key: Option<bool>,
    /// The language.
    pub(crate) lang: Lang,
}

/// The card that asks which master to move slots to. It has the focus while it is open.
#[component]
pub(crate) fn SlotCard(SlotCardProps { card, is_key_by_key, lang }: &SlotCardProps) -> Html {
    let dispatch = use_dispatch();
    let frame = use_node_ref();
    use_place(&frame, card.at);
    use_temporary_focus(&frame);
    let give = |msg: &Message| {
        let (dispatch, msg) = (dispatch.clone(), msg.clone());
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(Message::Slots(SlotsMessage::Cancel));
            dispatch.emit(msg.clone());
        })
    };
    html! {
        <div class="menu slots" role="dialog" tabindex="-1" aria-labelledby="hand-title" ref={frame.clone()}
            onkeydown={key_handler(&frame, &dispatch)} onfocusout={on_focus_leave(&frame, dispatch.reform(|()| Message::Slots(SlotsMessage::Cancel)))}>
            <header><h2 id="hand-title">{ &card.title }</h2><p>{ &card.subtitle }</p></header>
            if !card.range_choices.is_empty() {
                <div class="seg" role="group" aria-label={card.title.clone()}>
                    { for card.range_choices.iter().map(|(label, on, msg)| {
                        let msg = msg.clone();
                        html! { <button aria-pressed={on.to_string()} onclick={dispatch.reform(move |_: MouseEvent| msg.clone())}>{ label }</button> }
                    }) }
                </div>
            }
            if let Some(key) = card.key.clone() {
                <button class="btn" onclick={give(&Message::Hash(HashMessage::Show(key)))}>{ word(*lang, "hash-this-key") }</button>
            }
            <p>{ &card.description }</p>
            if !card.targets.is_empty() {
                <div class="takers" role="group" aria-label={word(*lang, "hand-to")}>
                    { for card.targets.iter().map(|(name, msg)| html! {
                        <button class="btn" onclick={give(msg)}>{ text(*lang, "hand-to-whom", &[("name", name.as_str().into())]) }</button>
                    }) }
                </div>
                if let Some(is_on) = *is_key_by_key {
                    <button class="switch" role="switch" aria-checked={is_on.to_string()}
                        onclick={dispatch.reform(move |_| Message::Nodes(NodesMessage::SetKeyByKey(!is_on)))}>
                        <span>{ word(*lang, "nodes-key-by-key") }</span><i />
                    </button>
                }
            }
        </div>
    }
}

fn key_handler(frame: &NodeRef, dispatch: &Callback<Message>) -> Callback<KeyboardEvent> {
    let (frame, dispatch) = (frame.clone(), dispatch.clone());
    Callback::from(move |event: KeyboardEvent| {
        match event.key().as_str() {
            "ArrowDown" | "ArrowRight" => step(&frame, 1),
            "ArrowUp" | "ArrowLeft" => step(&frame, -1),
            "Escape" => dispatch.emit(Message::Slots(SlotsMessage::Cancel)),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    })
}
