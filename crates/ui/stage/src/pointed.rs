//! Tooltips for the stage: tracks which drawn item is hovered or focused, and shows its description.

use crate::tip::Tip;
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::term::has_moved;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::view::packets::Packets;
use slotlab_ui_protocol::view::stage::Stage;
use yew::prelude::*;

/// The hovered or focused item. A `usize` is an index into the stage's list of that kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Pointed {
    /// A node.
    Node(ContainerIx),
    /// The packet with this id.
    Packet(u64),
    /// A range of slots.
    Arc(usize),
    /// Slots that are being migrated.
    Trip(usize),
    /// A key.
    Key(usize),
    /// A replication link.
    Rail(usize),
    /// The wall that represents a network rule, such as a partition.
    Wall(usize),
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
pub(crate) type Pointing = Option<(Pointed, TipTrigger)>;

/// Properties of [`Explained`].
#[derive(Properties, PartialEq)]
pub(crate) struct ExplainedProps {
    /// The item that this element draws.
    pub(crate) what: Pointed,
    /// The item's description for screen readers.
    pub(crate) says: String,
    /// Receives changes of the item's hover and focus state.
    pub(crate) on_point: Callback<Pointing>,
    /// Called on a press, with the mouse event, or with `None` for a key press.
    #[prop_or_default]
    pub(crate) on_press: Option<Callback<Option<MouseEvent>>>,
    /// Whether it can also be dragged.
    #[prop_or_default]
    pub(crate) grip: bool,
    /// Whether it is the tab stop. The arrow keys move on to the other items.
    #[prop_or_default]
    pub(crate) stop: bool,
    /// Whether it ignores focus and presses, because the user is drawing a partition line across it.
    pub(crate) covered: bool,
    /// Its drawing.
    pub(crate) children: Html,
}

/// Wraps a part of the drawing so that it shows a tooltip when hovered, tapped or focused.
#[component]
pub(crate) fn Explained(props: &ExplainedProps) -> Html {
    let ExplainedProps { what, says, on_point, on_press, grip, stop, covered, children } = props;
    let what = *what;
    let on = |by: TipTrigger| on_point.reform(move |()| Some((what, by)));
    let off = on_point.reform(|()| None);
    let (over, focus) = (on(TipTrigger::Pointer), on(TipTrigger::Focus));
    let (out, blur) = (off.clone(), off);
    let press = on_press.clone().filter(|_| !covered);
    let click = press.clone().map(|press| press.reform(Some));
    let role = if press.is_some() { "button" } else { "img" };
    let key = Callback::from(move |event: KeyboardEvent| {
        let Some(press) = press.as_ref().filter(|_| matches!(event.key().as_str(), "Enter" | " "))
        else {
            return step_among(&event, ".explained", false);
        };
        event.prevent_default();
        event.stop_propagation();
        press.emit(None);
    });
    let reached = if *stop { "0" } else { "-1" };
    html! {
        <g class={classes!("explained", grip.then_some("grip"))} {role} tabindex={(!covered).then_some(reached)} aria-label={says.clone()} onclick={click} onkeydown={key}
            onpointermove={move |event: PointerEvent| if has_moved(&event) { over.emit(()) }} onpointerleave={move |_: PointerEvent| out.emit(())}
            onfocus={move |_: FocusEvent| focus.emit(())} onblur={move |_: FocusEvent| blur.emit(())}>
            { children.clone() }
        </g>
    }
}

/// The hovered or focused item, the trigger, and the number of user actions at that time.
type TipState = (Pointed, TipTrigger, u64);

/// Returns the callback to which items report hover and focus, and the current item's tooltip. The tooltip is hidden
/// when its item disappears or when `acts`, the number of user actions, changes.
#[hook]
pub(crate) fn use_tip(stage: &Stage, packets: &Packets, acts: u64) -> (Callback<Pointing>, Html) {
    let pointed = use_state_eq(|| None::<TipState>);
    let known = use_mut_ref(|| acts);
    let told = use_mut_ref(|| None::<(Pointed, u64)>);
    let place = use_mut_ref(|| None::<(TipState, (f64, f64))>);
    *known.borrow_mut() = acts;
    let set = pointed.setter();
    let on_point = use_callback((), move |now: Pointing, ()| {
        let acts = *known.borrow();
        if let Some((what, by)) = now {
            // Do not show the same tooltip again when the focus returns after an action.
            let again = told.borrow().is_some_and(|(known, then)| known == what && then != acts);
            if again && by == TipTrigger::Focus {
                return;
            }
            *told.borrow_mut() = Some((what, acts));
        }
        set.set(now.map(|(what, by)| (what, by, acts)));
    });
    let Some(since) = pointed.filter(|(_, _, then)| *then == acts) else {
        return (on_point, html! {});
    };
    let Some((text, at)) = tip_content(stage, packets, since.0) else {
        return (on_point, html! {});
    };
    // An item that changed position under a resting pointer counts as a different one, unless it is a packet or has the
    // focus.
    let before = place.borrow().filter(|(known, _)| *known == since);
    let (_, first) = *place.borrow_mut().insert(before.unwrap_or((since, at)));
    let same = first == at || matches!(since.0, Pointed::Packet(_)) || since.1 == TipTrigger::Focus;
    let late = since.1 == TipTrigger::Pointer;
    (
        on_point,
        if same {
            html! { <Tip {text} {at} pointed={late} /> }
        } else {
            html! {}
        },
    )
}

/// An item's tooltip text and position, or `None` if the item is gone.
fn tip_content(stage: &Stage, packets: &Packets, pointed: Pointed) -> Option<(String, (f64, f64))> {
    /// The distance from a packet's centre to its tooltip, in pixels.
    const PACKET_TIP_OFFSET: f64 = 16.0;
    match pointed {
        Pointed::Node(ix) => {
            let disc = stage.discs.iter().find(|disc| disc.ix == ix);
            disc.map(|disc| (disc.spoken.clone(), disc.tip_at))
        }
        Pointed::Packet(id) => {
            let flight = packets.flights.iter().find(|flight| flight.id == id);
            flight.map(|flight| {
                (flight.title.clone(), (flight.at.x, flight.at.y + PACKET_TIP_OFFSET))
            })
        }
        Pointed::Arc(nth) => stage.arcs.get(nth).map(|arc| (arc.says.clone(), arc.tip_at)),
        Pointed::Trip(nth) => stage.on_the_way.get(nth).map(|way| (way.says.clone(), way.tip_at)),
        Pointed::Key(nth) => stage.keys.get(nth).map(|key| (key.says.clone(), key.tip_at)),
        Pointed::Rail(nth) => stage.rails.get(nth).map(|rail| (rail.says.clone(), rail.tip_at)),
        Pointed::Wall(nth) => stage.walls.get(nth).map(|wall| (wall.says.clone(), wall.tip_at)),
        Pointed::Client => Some((stage.client.says.clone(), stage.client.tip_at)),
    }
}
