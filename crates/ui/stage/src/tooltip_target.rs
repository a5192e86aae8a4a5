//! Tooltips for the stage: tracks which drawn item is hovered or focused, and shows its description.

use crate::tip::Tip;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::term::has_moved;
use slotlab_ui_protocol::view::packets::Packets;
use slotlab_ui_protocol::view::stage::Stage;
use yew::prelude::*;

/// The hovered or focused item. A `usize` is an index into the stage's list of that kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TooltipTarget {
    /// A node.
    Node(ContainerIx),
    /// The packet with this id.
    Packet(u64),
    /// A range of slots.
    Arc(usize),
    /// Slots that are being migrated.
    Migration(usize),
    /// A key.
    Key(usize),
    /// A replication link.
    ReplicationLine(usize),
    /// The line that represents a network rule, such as a partition.
    PartitionLine(usize),
    /// The client.
    Client,
}

/// The event that opened a tooltip.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TipTrigger {
    /// The pointer is on it.
    Pointer,
    /// It has the focus.
    Focus,
}

/// The hovered or focused item and the trigger, or `None` when the pointer or focus leaves.
pub(crate) type ActiveTarget = Option<(TooltipTarget, TipTrigger)>;

/// Properties of [`WithTooltip`].
#[derive(Properties, PartialEq)]
pub(crate) struct WithTooltipProps {
    /// The item that this element draws.
    pub(crate) target: TooltipTarget,
    /// The item's description for screen readers.
    pub(crate) aria_label: String,
    /// Receives changes of the item's hover and focus state.
    pub(crate) on_hover: Callback<ActiveTarget>,
    /// Called on a press, with the mouse event, or with `None` for a key press.
    #[prop_or_default]
    pub(crate) on_press: Option<Callback<Option<MouseEvent>>>,
    /// Whether it can also be dragged.
    #[prop_or_default]
    pub(crate) is_draggable: bool,
    /// Whether it is the tab stop. The arrow keys move on to the other items.
    #[prop_or_default]
    pub(crate) is_tab_stop: bool,
    /// Whether it ignores focus and presses, because the user is drawing a partition line across it.
    pub(crate) covered: bool,
    /// Its drawing.
    pub(crate) children: Html,
}

/// Wraps a part of the drawing so that it shows a tooltip when hovered, tapped or focused.
#[component]
pub(crate) fn WithTooltip(props: &WithTooltipProps) -> Html {
    let WithTooltipProps {
        target,
        aria_label,
        on_hover,
        on_press,
        is_draggable,
        is_tab_stop,
        covered,
        children,
    } = props;
    let target = *target;
    let start_hover = |by: TipTrigger| on_hover.reform(move |()| Some((target, by)));
    let end_hover = on_hover.reform(|()| None);
    let (over, focus) = (start_hover(TipTrigger::Pointer), start_hover(TipTrigger::Focus));
    let (out, blur) = (end_hover.clone(), end_hover);
    let press = on_press.clone().filter(|_| !covered);
    let click = press.clone().map(|press| press.reform(Some));
    let role = if press.is_some() { "button" } else { "img" };
    let on_key = Callback::from(move |event: KeyboardEvent| {
        let Some(press) = press.as_ref().filter(|_| matches!(event.key().as_str(), "Enter" | " "))
        else {
            return step_among(&event, ".explained", false);
        };
        event.prevent_default();
        event.stop_propagation();
        press.emit(None);
    });
    let tab_index = if *is_tab_stop { "0" } else { "-1" };
    html! {
        <g class={classes!("explained", is_draggable.then_some("grip"))} {role} tabindex={(!covered).then_some(tab_index)} aria-label={aria_label.clone()} onclick={click} onkeydown={on_key}
            onpointermove={move |event: PointerEvent| if has_moved(&event) { over.emit(()) }} onpointerleave={move |_: PointerEvent| out.emit(())}
            onfocus={move |_: FocusEvent| focus.emit(())} onblur={move |_: FocusEvent| blur.emit(())}>
            { children.clone() }
        </g>
    }
}

/// The hovered or focused item, the trigger, and the number of user actions at that time.
type TipState = (TooltipTarget, TipTrigger, u64);

/// Returns the callback to which items report hover and focus, and the current item's tooltip. The tooltip is hidden
/// when its item disappears or when `action_count`, the number of user actions, changes.
#[hook]
pub(crate) fn use_tip(
    stage: &Stage,
    packets: &Packets,
    action_count: u64,
) -> (Callback<ActiveTarget>, Html) {
    let active = use_state_eq(|| None::<TipState>);
    let known = use_mut_ref(|| action_count);
    let last_shown = use_mut_ref(|| None::<(TooltipTarget, u64)>);
    let first_position = use_mut_ref(|| None::<(TipState, (f64, f64))>);
    *known.borrow_mut() = action_count;
    let set = active.setter();
    let on_hover = use_callback((), move |next: ActiveTarget, ()| {
        let action_count = *known.borrow();
        if let Some((target, trigger)) = next {
            // Do not show the same tooltip again when the focus returns after an action.
            let is_repeat = last_shown
                .borrow()
                .is_some_and(|(known, count_then)| known == target && count_then != action_count);
            if is_repeat && trigger == TipTrigger::Focus {
                return;
            }
            *last_shown.borrow_mut() = Some((target, action_count));
        }
        set.set(next.map(|(target, trigger)| (target, trigger, action_count)));
    });
    let Some(state) = active.filter(|(_, _, count_then)| *count_then == action_count) else {
        return (on_hover, html! {});
    };
    let Some((text, at)) = tip_content(stage, packets, state.0) else {
        return (on_hover, html! {});
    };
    // An item that changed position under a resting pointer counts as a different one, unless it is a packet or has the
    // focus.
    let before = first_position.borrow().filter(|(known, _)| *known == state);
    let (_, first) = *first_position.borrow_mut().insert(before.unwrap_or((state, at)));
    let is_same_item =
        first == at || matches!(state.0, TooltipTarget::Packet(_)) || state.1 == TipTrigger::Focus;
    let is_pointer = state.1 == TipTrigger::Pointer;
    (
        on_hover,
        if is_same_item {
            html! { <Tip {text} {at} is_hovered={is_pointer} /> }
        } else {
            html! {}
        },
    )
}

/// An item's tooltip text and position, or `None` if the item is gone.
fn tip_content(
    stage: &Stage,
    packets: &Packets,
    target: TooltipTarget,
) -> Option<(String, (f64, f64))> {
    /// The distance from a packet's centre to its tooltip, in pixels.
    const PACKET_TIP_OFFSET: f64 = 16.0;
    match target {
        TooltipTarget::Node(ix) => {
            let disc = stage.discs.iter().find(|disc| disc.ix == ix);
            disc.map(|disc| (disc.aria_label.clone(), disc.tip_at))
        }
        TooltipTarget::Packet(id) => {
            let flight = packets.flights.iter().find(|flight| flight.id == id);
            flight.map(|flight| {
                (flight.title.clone(), (flight.at.x, flight.at.y + PACKET_TIP_OFFSET))
            })
        }
        TooltipTarget::Arc(nth) => stage.arcs.get(nth).map(|arc| (arc.tooltip.clone(), arc.tip_at)),
        TooltipTarget::Migration(nth) => {
            stage.migrations.get(nth).map(|migration| (migration.tooltip.clone(), migration.tip_at))
        }
        TooltipTarget::Key(nth) => stage.keys.get(nth).map(|key| (key.tooltip.clone(), key.tip_at)),
        TooltipTarget::ReplicationLine(nth) => {
            stage.replication_lines.get(nth).map(|line| (line.tooltip.clone(), line.tip_at))
        }
        TooltipTarget::PartitionLine(nth) => stage
            .partition_lines
            .get(nth)
            .map(|partition| (partition.tooltip.clone(), partition.tip_at)),
        TooltipTarget::Client => Some((stage.client.tooltip.clone(), stage.client.tip_at)),
    }
}
