//! Draws one node on the stage as a disc that acts as a button.

use crate::long_press;
use crate::tooltip_target::{ActiveTarget, TipTrigger, TooltipTarget};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::term::has_moved;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, SelectionMessage};
use slotlab_ui_protocol::view::disc::{Disc, DiscMark};
use slotlab_ui_protocol::view::width::{Typeface, width};
use web_sys::{KeyboardEvent, PointerEvent};
use yew::prelude::*;

/// Properties of [`DiscView`].
#[derive(Properties, PartialEq)]
pub(crate) struct DiscViewProps {
    /// The node's position, label and state marks.
    pub(crate) disc: Disc,
    /// Receives changes of the node's hover and focus state.
    pub(crate) on_hover: Callback<ActiveTarget>,
}

/// A node. A click, Enter or Space selects it.
#[component]
pub(crate) fn DiscView(DiscViewProps { disc, on_hover: on_point }: &DiscViewProps) -> Html {
    let dispatch = use_dispatch();
    let (ix, is_control) = (disc.ix, crate::controls::use_ring_controls().has_nodes);
    let dispatch = if is_control { dispatch } else { Callback::noop() };
    // A disc that represents a whole shard expands into its nodes first.
    let folded = disc.count.is_some();
    let pick = if folded {
        Message::Selection(SelectionMessage::ExpandShard(Some(ix)))
    } else {
        Message::Selection(SelectionMessage::Pick(ix))
    };
    let select = {
        let pick = pick.clone();
        dispatch.reform(move |_: MouseEvent| pick.clone())
    };
    let open =
        dispatch.reform(move |_: MouseEvent| Message::Console(ConsoleMessage::OpenTerminal(ix)));
    let menu = dispatch.reform(move |event: MouseEvent| {
        event.prevent_default();
        Message::Selection(SelectionMessage::OpenMenu(ix))
    });
    let hold = {
        let dispatch = dispatch.clone();
        move |event: PointerEvent| {
            long_press::watch(
                &event,
                dispatch.reform(move |()| Message::Selection(SelectionMessage::OpenMenu(ix))),
            )
        }
    };
    let point = |by: TipTrigger| on_point.reform(move |()| Some((TooltipTarget::Node(ix), by)));
    let off = on_point.reform(|()| None);
    let (over, focus) = (point(TipTrigger::Pointer), point(TipTrigger::Focus));
    let (out, blur) = (off.clone(), off);
    let press = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: KeyboardEvent| {
            let msg = match event.key().as_str() {
                " " => pick.clone(),
                "Enter" if folded => Message::Selection(SelectionMessage::EnterShard(ix)),
                "Enter" => Message::Selection(SelectionMessage::Enter(ix)),
                "ContextMenu" => Message::Selection(SelectionMessage::OpenMenu(ix)),
                "F10" if event.shift_key() => Message::Selection(SelectionMessage::OpenMenu(ix)),
                _ => return step_among(&event, ".node", true),
            };
            event.prevent_default();
            event.stop_propagation();
            dispatch.emit(msg);
        })
    };
    let role = if is_control { "button" } else { "img" };
    let failed = disc.marks.iter().any(|mark| matches!(mark, DiscMark::Fail { .. }));
    html! {
        <g class={disc.class.clone()} transform={disc.at.translate()} {role} tabindex={is_control.then_some("0")}
            aria-label={disc.aria_label.clone()} aria-pressed={is_control.then(|| disc.pressed.to_string())}
            data-node={disc.name.clone()} onclick={select} ondblclick={open} onkeydown={press} onpointerdown={hold}
            oncontextmenu={menu} onpointermove={move |event: PointerEvent| if has_moved(&event) { over.emit(()) }} onpointerleave={move |_| out.emit(())}
            onfocus={move |_| focus.emit(())} onblur={move |_| blur.emit(())}>
            <circle class="hit" r={(disc.radius + 8.0).to_string()} />
            if disc.selected {
                <path class="sel" d={brackets(disc.radius + 13.0)} />
            }
            <circle class="cut" r={(disc.radius + 4.0).to_string()} />
            <circle class="disc" r={disc.radius.to_string()} />
            { for disc.marks.iter().map(|mark| mark_view(mark, disc.radius)) }
            if let Some(face) = disc.typeface {
                if failed {
                    <rect class="plate" x={(-name_half_width(&disc.name, face)).to_string()} y="-10" rx="4" height="20"
                        width={(name_half_width(&disc.name, face) * 2.0).to_string()} />
                }
                <text class={classes!("port", face.class())} y="4.5">{ &disc.name }</text>
            }
        </g>
    }
}

/// Half the width of the background behind a node's name.
fn name_half_width(name: &str, face: Typeface) -> f64 {
    width(name, face) / 2.0 + 2.0
}

/// The SVG path of four corner marks around a selected disc, on a square with the half side `r`.
fn brackets(r: f64) -> String {
    let c = r - 9.0;
    format!("M-{r} -{c}V-{r}H-{c}M{c} -{r}H{r}V-{c}M{r} {c}V{r}H{c}M-{c} {r}H-{r}V{c}")
}

fn mark_view(mark: &DiscMark, radius: f64) -> Html {
    match mark {
        DiscMark::Fail { hatch } => {
            let c = radius * std::f64::consts::FRAC_1_SQRT_2;
            html! {
                <>
                    <circle class="hatchdisc" r={radius.to_string()} fill={hatch.clone()} />
                    <path class="x" d={format!("M-{c:.1} -{c:.1}L{c:.1} {c:.1}M{c:.1} -{c:.1}L-{c:.1} {c:.1}")} />
                </>
            }
        }
        DiscMark::Pfail => html! { <circle class="pfail" r={(radius + 5.5).to_string()} /> },
        DiscMark::Frozen => {
            html! { <path class="bars" d={format!("M-5 {0}v6M5 {0}v6", radius * 0.42)} /> }
        }
        DiscMark::Progress(path) => html! { <path class="part" d={path.clone()} /> },
        DiscMark::BehindPartition => {
            html! { <circle class="behind" r={(radius + 9.0).to_string()} /> }
        }
        DiscMark::DropTarget(is_hovered) => {
            html! { <circle class={classes!("takes", is_hovered.then_some("over"))} r={(radius + 9.0).to_string()} /> }
        }
        DiscMark::SecondRing => {
            html! { <circle class="second" r={(radius - 4.0).max(radius / 2.0).to_string()} /> }
        }
        DiscMark::Vote(path, is_counted) => {
            html! { <path class={classes!("vote", is_counted.then_some("counted"))} d={path.clone()} /> }
        }
    }
}
