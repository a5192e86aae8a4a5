//! Input handling for the timeline's track: a press seeks, a drag scrubs, and the wheel or a pinch zooms.
//!
//! Positions on the track are percentages of its width, so that everything stays inside it when the device rotates.

use crate::branches::BranchView;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::input::filter_messages;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::zoom::Zoom;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::action_marks::ActionMark;
use slotlab_ui_protocol::view::branches::CURRENT_BRANCH_Y;
use slotlab_ui_protocol::view::timeline::TimelineView;
use slotlab_ui_protocol::view::writes::FlaggedWrites;
use std::collections::BTreeMap;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, PointerEvent, WheelEvent};
use yew::prelude::*;

/// Properties of [`Track`].
#[derive(Properties, PartialEq)]
pub(crate) struct TrackProps {
    /// The track's time range, marks and branches.
    pub(crate) timeline: Shared<TimelineView>,
    /// The playhead in pixels.
    pub(crate) playhead: f64,
    /// The clock at the playhead.
    pub(crate) clock: AttrValue,
    /// The marks for added keys and changes of the traffic.
    pub(crate) action_marks: Shared<Vec<ActionMark>>,
    /// The writes that are flagged, such as those applied twice.
    pub(crate) flagged: Shared<FlaggedWrites>,
    /// The language.
    pub(crate) lang: Lang,
    /// A reference to the track's element, whose width is measured.
    pub(crate) track: NodeRef,
}

/// The pointers that are down on the track: their x positions in pixels, by pointer id.
#[derive(Default)]
struct ActivePointers {
    down: BTreeMap<i32, f64>,
    /// Whether a touch has yet to seek. It seeks only when it moves or ends, because it may be the start of a pinch.
    is_seek_pending: bool,
    /// Whether this gesture was a pinch, so that the remaining finger must not seek.
    pinched: bool,
}

/// The track.
#[component]
pub(crate) fn Track(props: &TrackProps) -> Html {
    let TrackProps { timeline, playhead, clock, action_marks, flagged, lang, track } = props;
    let dispatch = use_dispatch();
    let pointers = use_mut_ref(ActivePointers::default);
    use_wheel(track, timeline, &dispatch);
    let handle_pointer = {
        let (timeline, track, dispatch) = (timeline.clone(), track.clone(), dispatch.clone());
        let pointers = pointers.clone();
        move |event: &PointerEvent, down: bool| {
            let Some(x) = pointer_x(&track, f64::from(event.client_x())) else { return };
            let mut pointers = pointers.borrow_mut();
            let before = pointers.down.clone();
            if !down && !before.contains_key(&event.pointer_id()) {
                return;
            }
            pointers.down.insert(event.pointer_id(), x);
            if let Some(zoom) = pinch(&before, &pointers.down, &timeline) {
                (pointers.is_seek_pending, pointers.pinched) = (false, true);
                dispatch.emit(Message::Playback(PlaybackMessage::Zoom(zoom)));
            } else if pointers.down.len() == 1 && !pointers.pinched {
                pointers.is_seek_pending = down && event.pointer_type() == "touch";
                if !pointers.is_seek_pending {
                    dispatch.emit(Message::Playback(PlaybackMessage::Seek(timeline.time_at(x))));
                }
            }
        }
    };
    let onpointerdown = {
        let (handle_pointer, track) = (handle_pointer.clone(), track.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some(element) = track.cast::<Element>() {
                // Keep scrubbing when the pointer leaves the track. If the capture fails, scrubbing stops at the edge.
                let _ = element.set_pointer_capture(event.pointer_id());
            }
            handle_pointer(&event, true);
        })
    };
    let onpointermove = Callback::from(move |event: PointerEvent| handle_pointer(&event, false));
    let up = {
        let (timeline, dispatch) = (timeline.clone(), dispatch.clone());
        Callback::from(move |event: PointerEvent| {
            let mut pointers = pointers.borrow_mut();
            let x = pointers.down.remove(&event.pointer_id());
            pointers.pinched &= !pointers.down.is_empty();
            if let Some(x) = x.filter(|_| pointers.is_seek_pending && event.type_() == "pointerup")
            {
                pointers.is_seek_pending = false;
                dispatch.emit(Message::Playback(PlaybackMessage::Seek(timeline.time_at(x))));
            }
        })
    };
    html! {
        <div class="track" ref={track.clone()} {onpointerdown} {onpointermove} onpointerup={up.clone()}
            onpointercancel={up}>
            <BranchView {timeline} {action_marks} {flagged} />
            <Playhead {timeline} {playhead} {clock} lang={*lang} />
        </div>
    }
}

/// Where a pointer is on the track, in pixels.
fn pointer_x(track: &NodeRef, client_x: f64) -> Option<f64> {
    Some(client_x - track.cast::<Element>()?.get_bounding_client_rect().left())
}

/// The zoom for a two-finger pinch; moving the fingers apart zooms in.
fn pinch(
    before: &BTreeMap<i32, f64>,
    after: &BTreeMap<i32, f64>,
    timeline: &TimelineView,
) -> Option<Zoom> {
    let gap_and_middle = |pointers: &BTreeMap<i32, f64>| {
        let mut positions = pointers.values();
        let (a, b) = (*positions.next()?, *positions.next()?);
        Some(((a - b).abs().max(24.0), (a + b) / 2.0))
    };
    let ((old_gap, _), (new_gap, middle)) = (gap_and_middle(before)?, gap_and_middle(after)?);
    Some(Zoom::By(old_gap / new_gap, timeline.time_at(middle)))
}

/// The wheel zooms, and pans if it scrolls sideways or Shift is held. It needs its own listener, because Yew's could
/// not stop the browser from zooming the page.
#[hook]
fn use_wheel(track: &NodeRef, timeline: &Shared<TimelineView>, dispatch: &Callback<Message>) {
    let deps = (timeline.clone(), dispatch.clone());
    let track = track.clone();
    use_effect_with(deps, move |(timeline, dispatch)| {
        let (timeline, dispatch, track_ref) = (timeline.clone(), dispatch.clone(), track.clone());
        let on_wheel = Closure::<dyn FnMut(WheelEvent)>::new(move |event: WheelEvent| {
            // In an embed, the wheel scrolls the article unless Ctrl or Shift is held.
            let is_embedded =
                track_ref.cast::<Element>().is_some_and(|it| it.matches(".framed *") == Ok(true));
            if is_embedded && !event.ctrl_key() && !event.shift_key() {
                return;
            }
            event.prevent_default();
            let (dx, dy) = (event.delta_x(), event.delta_y());
            let Some(x) = pointer_x(&track_ref, f64::from(event.client_x())) else { return };
            let time_per_pixel = timeline.span as f64 / timeline.width.max(1.0);
            let zoom = if event.shift_key() || dy.abs() < dx.abs() {
                Zoom::Pan(((dx + if event.shift_key() { dy } else { 0.0 }) * time_per_pixel) as i64)
            } else {
                Zoom::By((dy * 0.002).clamp(-0.5, 0.5).exp(), timeline.time_at(x))
            };
            dispatch.emit(Message::Playback(PlaybackMessage::Zoom(zoom)));
        });
        let element = track.cast::<Element>();
        if let Some(element) = &element {
            // Adding a listener does not fail.
            let _ = element
                .add_event_listener_with_callback("wheel", on_wheel.as_ref().unchecked_ref());
        }
        move || {
            if let Some(element) = element {
                // Removing a listener does not fail.
                let _ = element.remove_event_listener_with_callback(
                    "wheel",
                    on_wheel.as_ref().unchecked_ref(),
                );
            }
        }
    });
}

#[derive(Properties, PartialEq)]
struct PlayheadProps {
    timeline: Shared<TimelineView>,
    playhead: f64,
    clock: AttrValue,
    lang: Lang,
}

/// The playhead: arrow keys scrub, with Shift by a millisecond; plus and minus zoom.
#[component]
fn Playhead(PlayheadProps { timeline, playhead: head, clock, lang }: &PlayheadProps) -> Html {
    let dispatch = use_dispatch();
    const MILLISECOND: i64 = 1_000;
    let share = head / timeline.width.max(1.0);
    let press = {
        let (step, now) = (timeline.span as i64 / 100, timeline.time_at(*head));
        filter_messages(&dispatch, move |event: KeyboardEvent| {
            let step = if event.shift_key() { MILLISECOND } else { step };
            let msg = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => Message::Playback(PlaybackMessage::SeekBy(-step)),
                "ArrowRight" | "ArrowUp" => Message::Playback(PlaybackMessage::SeekBy(step)),
                "PageDown" => Message::Playback(PlaybackMessage::SeekBy(-10 * step)),
                "PageUp" => Message::Playback(PlaybackMessage::SeekBy(10 * step)),
                "+" | "=" => Message::Playback(PlaybackMessage::Zoom(Zoom::By(0.5, now))),
                "-" => Message::Playback(PlaybackMessage::Zoom(Zoom::By(2.0, now))),
                "0" => Message::Playback(PlaybackMessage::Zoom(Zoom::Toggle)),
                _ => return None,
            };
            event.prevent_default();
            event.stop_propagation();
            Some(msg)
        })
    };
    let x = format!("{:.3}%", share * 100.0);
    html! {
        <svg class="heads" width="100%" height="72">
            <svg {x} class="head" overflow="visible" role="slider" tabindex="0" aria-label={word(*lang, "scrubber")}
                aria-valuemin="0" aria-valuemax="100" aria-valuenow={format!("{:.0}", share * 100.0)}
                aria-valuetext={clock.clone()} onkeydown={press}>
                <rect class="hit" x="-10" y={(CURRENT_BRANCH_Y - 22.0).to_string()} width="20" height="44" rx="6" />
                <path class="tl-now" d={format!("M0 {}V{}", CURRENT_BRANCH_Y - 19.0, CURRENT_BRANCH_Y + 19.0)} />
            </svg>
        </svg>
    }
}
