//! Draws the timeline's track: this run with its chapter marks, and below it the other branches of its history.

use crate::phase_icon::symbol;
use crate::writes;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::action_marks::ActionMark;
use slotlab_ui_protocol::view::branches::{CURRENT_BRANCH_Y, OtherBranch};
use slotlab_ui_protocol::view::marks::{DisruptionKind, DisruptionSpan, TrackMark};
use slotlab_ui_protocol::view::timeline::TimelineView;
use slotlab_ui_protocol::view::writes::FlaggedWrites;
use web_sys::PointerEvent;
use yew::prelude::*;

/// Properties of [`BranchView`].
#[derive(Properties, PartialEq)]
pub(crate) struct BranchProps {
    /// The marks, outages and branches on the track.
    pub(crate) timeline: Shared<TimelineView>,
    /// The marks for added keys and changes of the traffic.
    pub(crate) action_marks: Shared<Vec<ActionMark>>,
    /// The writes that are flagged, such as those applied twice.
    pub(crate) flagged: Shared<FlaggedWrites>,
}

/// The height that each other branch adds to the track, in pixels.
const BRANCH_HEIGHT: f64 = 26.0;

/// The parts of the track that do not change on every frame.
#[component]
pub(crate) fn BranchView(BranchProps { timeline, action_marks, flagged }: &BranchProps) -> Html {
    let dispatch = use_dispatch();
    let at = |x: f64| track_percent(x, timeline.width);
    let line = CURRENT_BRANCH_Y.to_string();
    let height = (72.0 + BRANCH_HEIGHT * timeline.branches.len() as f64).to_string();
    html! {
        <svg class="lane" width="100%" {height} role="group">
            <defs>
                <pattern id="loose" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <path class="loose" d="M0 0V9" />
                </pattern>
                <pattern id="dense" width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <path class="dense" d="M0 0V4" />
                </pattern>
                <pattern id="wall" width="6" height="24" patternUnits="userSpaceOnUse">
                    <path class="tl-wall" d="M1 8v8" />
                </pattern>
            </defs>
            { for timeline.ticks.iter().map(|(x, label)| html! {
                <text class={classes!("tick", (12.0 < *x).then_some("mid"))} x={at(*x)} y="14">{ label }</text>
            }) }
            <line class="tl-line" x2="100%" y1={line.clone()} y2={line.clone()} />
            { for timeline.disruptions.iter().map(|window| disruption_view(window, timeline.width, CURRENT_BRANCH_Y, 22.0)) }
            <line class="tl-past" x2={at(timeline.latest_x)} y1={line.clone()} y2={line} />
            if !timeline.placeholder.is_empty() {
                <text class="mid empty halo" x="50%" y={(CURRENT_BRANCH_Y + 4.0).to_string()}>{ &timeline.placeholder }</text>
            }
            { writes::ticks(&timeline.writes, timeline.width) }
            <writes::FlaggedTicks {flagged} width={timeline.width} />
            { for timeline.branches.iter().map(|branch| html! {
                <OtherBranchView key={branch.id.0} branch={branch.clone()} width={timeline.width} />
            }) }
            <ActionMarks marks={action_marks} width={timeline.width} />
            { for timeline.marks.iter().map(|mark| mark_view(mark, timeline.width, &dispatch)) }
        </svg>
    }
}

/// A position on the track, as a percentage of its width.
fn track_percent(x: f64, width: f64) -> String {
    format!("{:.3}%", x / width.max(1.0) * 100.0)
}

/// Click and key handlers that make an SVG element send `msg` like a button.
fn press_handlers(
    dispatch: &Callback<Message>,
    msg: Message,
) -> (Callback<MouseEvent>, Callback<KeyboardEvent>) {
    let (click_dispatch, key_dispatch) = (dispatch.clone(), dispatch.clone());
    let (click_msg, key_msg) = (msg.clone(), msg);
    (
        Callback::from(move |_: MouseEvent| click_dispatch.emit(click_msg.clone())),
        Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                key_dispatch.emit(key_msg.clone());
            }
        }),
    )
}

#[derive(Properties, PartialEq)]
struct ActionMarksProps {
    marks: Shared<Vec<ActionMark>>,
    width: f64,
}

/// The marks for added keys and changes of the traffic.
#[component]
fn ActionMarks(ActionMarksProps { marks, width }: &ActionMarksProps) -> Html {
    let dispatch = use_dispatch();
    let view = |mark: &ActionMark| {
        let (onclick, onkeydown) =
            press_handlers(&dispatch, Message::Playback(PlaybackMessage::Seek(mark.at)));
        let onpointerdown = Callback::from(|event: PointerEvent| event.stop_propagation());
        html! {
            <svg class="ev action-mark" x={track_percent(mark.x, *width)} y={CURRENT_BRANCH_Y.to_string()} overflow="visible"
                role="button" tabindex="0" aria-label={mark.text.clone()} {onpointerdown} {onclick} {onkeydown}>
                <title>{ &mark.text }</title>
                <rect class="hit" rx="6" />
                <circle r="4" />
                <text class="tick" x="-4" y={(14.0 - CURRENT_BRANCH_Y).to_string()}>{ &mark.label }</text>
            </svg>
        }
    };
    non_empty(marks.iter().map(view).collect())
}

fn mark_view(mark: &TrackMark, width: f64, dispatch: &Callback<Message>) -> Html {
    let (story, chapter) = mark.chapter;
    let (onclick, onkeydown) =
        press_handlers(dispatch, Message::Playback(PlaybackMessage::Chapter(story, chapter)));
    let onpointerdown = Callback::from(|event: PointerEvent| event.stop_propagation());
    html! {
        <svg class="ev" x={track_percent(mark.x, width)} y={CURRENT_BRANCH_Y.to_string()} overflow="visible" role="button" tabindex="0"
            key={format!("{story}-{chapter}")} aria-label={mark.text.clone()} {onpointerdown} {onclick} {onkeydown}>
            <title>{ &mark.text }</title>
            <rect class="hit" rx="6" />
            { symbol(mark.phase) }
        </svg>
    }
}

/// A hatched interval in which some or all slots were unavailable to clients, or the network was partitioned.
fn disruption_view(span: &DisruptionSpan, width: f64, y: f64, height: f64) -> Html {
    let fill = match span.kind {
        DisruptionKind::PartialOutage => "url(#loose)",
        DisruptionKind::FullOutage => "url(#dense)",
        DisruptionKind::Partition => "url(#wall)",
    };
    let length = (span.to - span.from).max(1.0);
    html! {
        <rect x={track_percent(span.from, width)} y={(y - height / 2.0).to_string()} width={track_percent(length, width)}
            height={height.to_string()} {fill} />
    }
}

#[derive(Properties, PartialEq)]
struct OtherBranchProps {
    branch: OtherBranch,
    width: f64,
}

/// Another branch, drawn as one button with a thin line and small marks.
#[component]
fn OtherBranchView(OtherBranchProps { branch, width }: &OtherBranchProps) -> Html {
    let dispatch = use_dispatch();
    let at = |x: f64| track_percent(x, *width);
    let (onclick, onkeydown) =
        press_handlers(&dispatch, Message::Playback(PlaybackMessage::SwitchBranch(branch.id)));
    let onpointerdown = Callback::from(|event: PointerEvent| event.stop_propagation());
    let ((from, to), y) = (branch.click_range, branch.y.to_string());
    let (begins, ends) = (at(branch.ends.0), at(branch.ends.1));
    html! {
        <g class="fork" role="button" tabindex="0" aria-label={branch.aria_label.clone()} {onpointerdown} {onclick} {onkeydown}>
            <title>{ &branch.aria_label }</title>
            <rect class="hit" x={at(from)} y={(branch.y - 12.0).to_string()} height="24" rx="6" width={at(to - from)} />
            { for branch.disruptions.iter().map(|window| disruption_view(window, *width, branch.y, 14.0)) }
            if branch.is_fork_visible {
                <line class="tl-fork" x1={begins.clone()} x2={begins.clone()} y1={CURRENT_BRANCH_Y.to_string()} y2={y.clone()} />
            }
            <line class="tl-fork" x1={begins} x2={ends} y1={y.clone()} y2={y.clone()} />
            { for branch.marks.iter().map(|mark| html! {
                <svg class="ev" x={at(mark.x)} y={y.clone()} overflow="visible">
                    <g transform="scale(.8)">{ symbol(mark.phase) }</g>
                </svg>
            }) }
            <text class={classes!("halo", branch.anchor)} x={at(branch.name_x)} y={(branch.y + 4.0).to_string()}>
                { &branch.name }
            </text>
        </g>
    }
}
