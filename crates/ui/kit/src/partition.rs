//! The components for drawing a partition: the layer on the stage that takes pointer strokes, and the note beside it.

use crate::action_button::ActionButton;
use crate::browser;
use crate::dispatch::use_dispatch;
use crate::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::partition::PartitionNote;
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Stage;
use slotlab_ui_protocol::view::stroke::nodes_behind;
use std::fmt::Write;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

/// Properties of [`LineLayer`].
#[derive(Properties, PartialEq)]
pub struct LineLayerProps {
    /// The stage that the line is drawn on.
    pub stage: Shared<Stage>,
}

/// A pointer that moves less than this many pixels makes a click, not a stroke.
const DRAG_THRESHOLD: f64 = 8.0;

/// The layer that covers the stage while a partition line is drawn. A stroke puts several nodes behind the line, and a
/// click on a node toggles that one. Keyboard users operate the nodes themselves.
#[component]
pub fn LineLayer(LineLayerProps { stage }: &LineLayerProps) -> Html {
    let dispatch = use_dispatch();
    let line = use_state(Vec::<Point>::new);
    let drawn = use_mut_ref(Vec::<Point>::new);
    let layer = use_node_ref();
    let place = {
        let (layer, width) = (layer.clone(), stage.width);
        move |event: &PointerEvent| {
            browser::point_on(&layer, width, event.client_x(), event.client_y())
        }
    };
    let down = {
        let (drawn, layer, place) = (drawn.clone(), layer.clone(), place.clone());
        Callback::from(move |event: PointerEvent| {
            event.prevent_default();
            if let Some(element) = layer.cast::<Element>() {
                // Without pointer capture, a stroke would end at the stage's edge.
                let _ = element.set_pointer_capture(event.pointer_id());
            }
            *drawn.borrow_mut() = vec![place(&event)];
        })
    };
    let moved = {
        let (drawn, line) = (drawn.clone(), line.clone());
        Callback::from(move |event: PointerEvent| {
            let mut drawn = drawn.borrow_mut();
            let at = place(&event);
            if drawn.last().is_some_and(|last| 4.0 < last.distance(at)) {
                drawn.push(at);
                line.set(drawn.clone());
            }
        })
    };
    let up = {
        let (drawn, line, stage, dispatch) = (drawn, line.clone(), stage.clone(), dispatch.clone());
        Callback::from(move |_: PointerEvent| {
            let drawn = std::mem::take(&mut *drawn.borrow_mut());
            line.set(Vec::new());
            let Some(&first) = drawn.first() else { return };
            let step = if drawn.iter().any(|at| DRAG_THRESHOLD < at.distance(first)) {
                PartitionMessage::MarkEnclosed(nodes_behind(&stage, &drawn))
            } else {
                match stage.disc_at(first) {
                    Some(disc) if disc.count.is_some() => PartitionMessage::MarkShard(disc.ix),
                    Some(disc) => PartitionMessage::Mark(disc.ix),
                    None => return,
                }
            };
            dispatch.emit(Message::Partition(step));
        })
    };
    html! {
        <g class="line-layer" aria-hidden="true">
            <rect ref={layer} width={stage.width.to_string()} height={stage.height.to_string()}
                onpointerdown={down} onpointermove={moved} onpointerup={up.clone()} onpointercancel={up} />
            <path class="stroke" d={path(&line)} />
        </g>
    }
}

fn path(line: &[Point]) -> String {
    let mut path = String::new();
    for (nth, at) in line.iter().enumerate() {
        let _ = write!(path, "{}{}", if nth == 0 { 'M' } else { 'L' }, at.svg());
    }
    path
}

/// Properties of [`PartitionNoteView`].
#[derive(Properties, PartialEq)]
pub struct PartitionNoteProps {
    /// The note's content.
    pub note: PartitionNote,
    /// The commands that its main button previews.
    pub commands: Shared<Vec<String>>,
}

/// The note that explains a partition, with its options and the button that heals it.
#[component]
pub fn PartitionNoteView(PartitionNoteProps { note, commands }: &PartitionNoteProps) -> Html {
    let dispatch = use_dispatch();
    let acts = note.actions.iter().enumerate().map(|(nth, act)| match (nth, act.message.clone()) {
        (0, Some(msg)) if 1 < note.actions.len() => {
            let button =
                Button { commands: commands.to_vec(), ..Button::new(act.label.clone(), msg) };
            html! { <ActionButton {button} class="btn pri" /> }
        }
        (0, None) => choice(act, "btn pri", false, &dispatch),
        _ => choice(act, "btn", false, &dispatch),
    });
    if note.drawing {
        return html! {
            <section class="partition drawing" aria-label={note.title.clone()}>
                <h2>{ &note.title }</h2>
                // The buttons are above the text that changes while nodes are marked, so that they do not move.
                <div class="row-of">{ for acts }</div>
                if !note.past_warning.is_empty() { <p class="why">{ &note.past_warning }</p> }
                { editor(note, &dispatch) }
            </section>
        };
    }
    html! {
        <section class="partition" aria-label={note.title.clone()}>
            <p class="since">{ &note.since }</p>
            <h2>{ &note.title }</h2>
            <p class="why">{ &note.text }</p>
            { choices(note, &dispatch) }
            <div class="row-of">{ for acts }</div>
            { for note.clients.iter().map(|client| html! {
                <div class="beside">
                    <h3>{ &client.title }</h3>
                    <code class={client.is_error.then_some("bad")}>{ &client.answer }</code>
                    if !client.text.is_empty() { <p>{ &client.text }</p> }
                </div>
            }) }
        </section>
    }
}

/// The selected nodes, how to select others, and the kind of fault.
pub fn editor(note: &PartitionNote, dispatch: &Callback<Message>) -> Html {
    html! {
        <>
            <p class="who" role="status" id="partition-who">{ &note.marked_nodes }</p>
            <p class="why">{ &note.text }<span class="keys">{ " " }{ &note.keyboard_help }</span></p>
            { choices(note, dispatch) }
        </>
    }
}

/// The controls for the partition's effect, direction and scope.
fn choices(note: &PartitionNote, dispatch: &Callback<Message>) -> Html {
    html! {
        <>
            <p class="since">{ &note.effect_heading }</p>
            { for note.choices.iter().map(|choices| segments(choices, &note.effect_heading, dispatch)) }
            <p class="way-says">{ &note.direction_description }</p>
        </>
    }
}

fn segments(choices: &[Button], label: &str, dispatch: &Callback<Message>) -> Html {
    html! {
        <div class="seg" role="group" aria-label={label.to_owned()}>
            { for choices.iter().map(|one| choice(one, "", true, dispatch)) }
        </div>
    }
}

fn choice(
    choice: &Button,
    class: &'static str,
    is_segment: bool,
    dispatch: &Callback<Message>,
) -> Html {
    let (dispatch, msg) = (dispatch.clone(), choice.message.clone());
    let is_disabled = msg.is_none();
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(msg) = msg.clone() {
            dispatch.emit(msg);
        }
    });
    html! {
        <button {class} aria-pressed={is_segment.then(|| choice.is_on.to_string())}
            aria-disabled={is_disabled.then_some("true")} aria-describedby={is_disabled.then_some("partition-who")} {onclick}>{ &choice.label }</button>
    }
}
