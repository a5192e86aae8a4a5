//! Slots in hand: a pointer or a finger takes them from the ring and carries them to another master; who has
//! neither presses the arc, and a card asks where they go.

use crate::browser;
use crate::focus::{on_left, use_visit};
use crate::menu::step;
use crate::place::use_place;
use crate::shared::Shared;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::handful::SlotsMsg;
use slotlab_protocol::msg::hashing::HashMsg;
use slotlab_protocol::say::{Lang, text, word};
use slotlab_protocol::shapes::spec::ContainerIx;
use slotlab_protocol::view::curve::Point;
use slotlab_protocol::view::hand::{Grip, MoveCard};
use slotlab_protocol::view::stage::Stage;
use std::rc::Rc;
use web_sys::{Element, KeyboardEvent, PointerEvent};
use yew::prelude::*;

/// A press that moves less than this is a press, in pixels.
const STILL: f64 = 8.0;
/// So far above the pointer stands what it carries: a finger covers what is below it. In pixels.
const ABOVE: f64 = 26.0;

/// What a pointer does on the ring.
#[derive(Clone, PartialEq, Debug, Default)]
enum Grasp {
    #[default]
    Nothing,
    /// It is pressed there.
    Pressed(Point, Grip),
    /// It carries slots.
    Carries(Option<ContainerIx>),
    /// It carried some: the click that follows is none.
    Dropped,
}

/// The stage's own listeners, where the pointer is, and whether a click is one.
pub struct Hands {
    /// The pointer goes down,
    pub down: Callback<PointerEvent>,
    /// moves,
    pub moved: Callback<PointerEvent>,
    /// goes up,
    pub up: Callback<PointerEvent>,
    /// or is taken away.
    pub cancel: Callback<PointerEvent>,
    /// A press on the ring: at a pointer's place if it has one, else on what has the focus.
    pub press: Callback<(Option<MouseEvent>, Grip)>,
    /// Where it carries slots, in pixels of the stage.
    pub at: Point,
}

/// Lets a pointer take slots from the ring of `layer`, and carry them.
#[hook]
pub fn use_hands(layer: &NodeRef, stage: &Shared<Stage>, on_msg: &Callback<Msg>) -> Hands {
    let grasp = use_mut_ref(Grasp::default);
    let at = use_state_eq(Point::default);
    let place = {
        let (layer, width) = (layer.clone(), stage.width);
        Rc::new(move |x: i32, y: i32| browser::point_on(&layer, width, x, y))
    };
    let down = {
        let (grasp, place, stage) = (grasp.clone(), place.clone(), stage.clone());
        Callback::from(move |event: PointerEvent| {
            let point = place(event.client_x(), event.client_y());
            let free = event.is_primary() && event.button() == 0 && !stage.drawing;
            let grip = free.then(|| stage.grip_at(point)).flatten();
            *grasp.borrow_mut() = grip.map_or(Grasp::Nothing, |grip| Grasp::Pressed(point, grip));
        })
    };
    let moved = {
        let (grasp, place, stage) = (grasp.clone(), place.clone(), stage.clone());
        let (layer, at, on_msg) = (layer.clone(), at.clone(), on_msg.clone());
        Callback::from(move |event: PointerEvent| {
            let point = place(event.client_x(), event.client_y());
            let now = grasp.borrow().clone();
            let over = match now {
                Grasp::Pressed(from, grip) if STILL < from.distance(point) => {
                    if let Some(element) = layer.cast::<Element>() {
                        // Without it what is carried is lost at the stage's edge.
                        let _ = element.set_pointer_capture(event.pointer_id());
                    }
                    on_msg.emit(grip.take(true));
                    None
                }
                Grasp::Carries(over) => over,
                Grasp::Nothing | Grasp::Pressed(..) | Grasp::Dropped => return,
            };
            at.set(point);
            let under = stage.under(point);
            if under != over {
                on_msg.emit(Msg::Slots(SlotsMsg::Over(under)));
            }
            *grasp.borrow_mut() = Grasp::Carries(under);
        })
    };
    let end = |step: SlotsMsg| {
        let (grasp, on_msg) = (grasp.clone(), on_msg.clone());
        Callback::from(move |_: PointerEvent| {
            let carried = matches!(&*grasp.borrow(), Grasp::Carries(_));
            *grasp.borrow_mut() = if carried { Grasp::Dropped } else { Grasp::Nothing };
            if carried {
                on_msg.emit(Msg::Slots(step.clone()));
            }
        })
    };
    let (up, cancel) = (end(SlotsMsg::Drop), end(SlotsMsg::Leave));
    // One for as long as the stage is the same: what lies below the packets is not drawn with every frame.
    let press = use_callback(
        (stage.clone(), on_msg.clone()),
        move |(event, grip): (Option<MouseEvent>, Grip), (stage, on_msg)| {
            if std::mem::take(&mut *grasp.borrow_mut()) == Grasp::Dropped {
                return;
            }
            // A press that no pointer made has no place.
            let event = event.filter(|event| event.detail() != 0);
            let there = event.map(|event| place(event.client_x(), event.client_y()));
            let grip = there.and_then(|point| stage.grip_at(point)).unwrap_or(grip);
            on_msg.emit(grip.take(false));
        },
    );
    Hands { down, moved, up, cancel, press, at: *at }
}

/// Properties of [`Carried`].
#[derive(Properties, PartialEq)]
pub struct CarriedProps {
    /// What it is, and where it goes.
    pub says: String,
    /// Where the pointer is, in pixels of the stage.
    pub at: Point,
    /// How wide the stage is, in pixels.
    pub width: f64,
}

/// What a pointer carries: it goes along above it.
#[component]
pub fn Carried(CarriedProps { says, at, width }: &CarriedProps) -> Html {
    /// Half of the widest, in pixels.
    const HALF: f64 = 124.0;
    let element = use_node_ref();
    let x = at.x.min(width - HALF).max(HALF.min(width / 2.0));
    use_place(&element, (x, (at.y - ABOVE).max(48.0)));
    html! { <div class="carried" role="status" ref={element}>{ says }</div> }
}

/// Properties of [`SlotCard`].
#[derive(Properties, PartialEq)]
pub struct SlotCardProps {
    /// What it says.
    pub card: MoveCard,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The card that asks where slots go. It has the focus as long as it is open.
#[component]
pub fn SlotCard(SlotCardProps { card, lang, on_msg }: &SlotCardProps) -> Html {
    let frame = use_node_ref();
    use_place(&frame, card.at);
    use_visit(&frame);
    let give = |msg: &Msg| {
        let (on_msg, msg) = (on_msg.clone(), msg.clone());
        Callback::from(move |_: MouseEvent| {
            on_msg.emit(Msg::Slots(SlotsMsg::Leave));
            on_msg.emit(msg.clone());
        })
    };
    html! {
        <div class="menu slots" role="dialog" tabindex="-1" aria-labelledby="hand-title" ref={frame.clone()}
            onkeydown={keys(&frame, on_msg)} onfocusout={on_left(&frame, on_msg.reform(|()| Msg::Slots(SlotsMsg::Leave)))}>
            <header><h2 id="hand-title">{ &card.title }</h2><p>{ &card.sub }</p></header>
            if !card.much.is_empty() {
                <div class="seg" role="group" aria-label={card.title.clone()}>
                    { for card.much.iter().map(|(label, on, msg)| {
                        let msg = msg.clone();
                        html! { <button aria-pressed={on.to_string()} onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>{ label }</button> }
                    }) }
                </div>
            }
            if let Some(key) = card.key.clone() {
                <button class="btn" onclick={give(&Msg::Hash(HashMsg::Show(key)))}>{ word(*lang, "hash-this-key") }</button>
            }
            <p>{ &card.says }</p>
            if !card.takers.is_empty() {
                <div class="takers" role="group" aria-label={word(*lang, "hand-to")}>
                    { for card.takers.iter().map(|(name, msg)| html! {
                        <button class="btn" onclick={give(msg)}>{ text(*lang, "hand-to-whom", &[("name", name.as_str().into())]) }</button>
                    }) }
                </div>
            }
        </div>
    }
}

fn keys(frame: &NodeRef, on_msg: &Callback<Msg>) -> Callback<KeyboardEvent> {
    let (frame, on_msg) = (frame.clone(), on_msg.clone());
    Callback::from(move |event: KeyboardEvent| {
        match event.key().as_str() {
            "ArrowDown" | "ArrowRight" => step(&frame, 1),
            "ArrowUp" | "ArrowLeft" => step(&frame, -1),
            "Escape" => on_msg.emit(Msg::Slots(SlotsMsg::Leave)),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    })
}
