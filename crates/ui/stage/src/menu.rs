//! The card of a node: what can be done to it. Arrow keys go through it, the node's own keys work in it, and
//! Escape or a press elsewhere closes it. The focus goes back to the node.

use crate::actions::Rows;
use crate::browser;
use crate::controls::RingControls;
use crate::focus::on_left;
use crate::place::use_place;
use crate::shared::Shared;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::Panel;
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::actions;
use slotlab_protocol::view::menu::Menu;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::prelude::*;

/// Properties of [`NodeMenu`].
#[derive(Properties, PartialEq)]
pub struct NodeMenuProps {
    /// The card, if it is open.
    pub menu: Shared<Option<Menu>>,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The card, if it is open.
#[component]
pub fn NodeMenu(NodeMenuProps { menu, lang, on_msg }: &NodeMenuProps) -> Html {
    match &**menu {
        Some(open) => {
            html! { <Open key={open.node.0} menu={open.clone()} lang={*lang} {on_msg} /> }
        }
        None => html! {},
    }
}

#[derive(Properties, PartialEq)]
struct OpenProps {
    menu: Menu,
    lang: Lang,
    on_msg: Callback<Msg>,
}

#[component]
fn Open(OpenProps { menu, lang, on_msg }: &OpenProps) -> Html {
    let frame = use_node_ref();
    let more = use_state(|| false);
    let is_lesson = use_context::<RingControls>().is_some();
    use_place(&frame, menu.at);
    use_visit(&frame, &menu.title);
    let say = |id: &str| word(*lang, id);
    // What is done closes the card first, so that time goes on as it did.
    let act = {
        let on_msg = on_msg.clone();
        Callback::from(move |msg: Msg| {
            on_msg.emit(Msg::CloseMenu);
            on_msg.emit(msg);
        })
    };
    let ix = menu.node;
    let toggle = {
        let (more, frame) = (more.clone(), frame.clone());
        // The button goes, and would take the focus with it.
        Callback::from(move |_: MouseEvent| {
            take_focus(&frame);
            more.set(!*more);
        })
    };
    html! {
        <div class="menu" role="dialog" tabindex="-1" aria-labelledby="menu-title" ref={frame.clone()}
            onkeydown={keys(&frame, menu, on_msg, &act)} onfocusout={on_left(&frame, on_msg.reform(|()| Msg::CloseMenu))}>
            <header>
                <h2 id="menu-title">{ &menu.title }</h2>
                <p>{ &menu.sub }</p>
            </header>
            if *more {
                <button class="deed step back" onclick={toggle}><b>{ say("deeds-back") }</b></button>
                <Rows deeds={menu.deeds.more.clone()} on_msg={&act} />
            } else {
                <Rows deeds={menu.deeds.join.clone()} on_msg={&act} />
                <Rows deeds={menu.deeds.first.clone()} on_msg={&act} />
                <button class="deed step" aria-expanded="false" onclick={toggle}><b>{ say("deeds-more") }</b></button>
            }
            // A lesson keeps the first page short.
            if *more == is_lesson {
                <div class="elsewhere">
                    <button class="btn" onclick={act.reform(move |_: MouseEvent| Msg::OpenTerminal(ix))}>
                        { say("act-terminal") }</button>
                    <button class="btn" onclick={act.reform(|_: MouseEvent| Msg::Show(Panel::Node))}>
                        { say("deeds-details") }</button>
                </div>
            }
        </div>
    }
}

/// The card takes the focus, none of its buttons: a key that is pressed by habit does no harm. When it
/// closes, the node has the focus again, unless something else was chosen.
#[hook]
fn use_visit(frame: &NodeRef, name: &str) {
    let (frame, name) = (frame.clone(), name.to_owned());
    use_effect_with((), move |()| {
        take_focus(&frame);
        move || browser::focus_node(&name)
    });
}

fn take_focus(frame: &NodeRef) {
    if let Some(card) = frame.cast::<HtmlElement>() {
        // Without the focus its buttons can still be pressed.
        let _ = card.focus();
    }
}

fn keys(
    frame: &NodeRef,
    menu: &Menu,
    on_msg: &Callback<Msg>,
    act: &Callback<Msg>,
) -> Callback<KeyboardEvent> {
    let (frame, actions) = (frame.clone(), menu.deeds.clone());
    let (on_msg, act) = (on_msg.clone(), act.clone());
    Callback::from(move |event: KeyboardEvent| {
        match event.key().as_str() {
            // Nothing is chosen yet: the first press chooses, the second one does it.
            "Enter" | " " if is_target(&event, &frame) => step(&frame, 1),
            "ArrowDown" => step(&frame, 1),
            "ArrowUp" => step(&frame, -1),
            "Escape" => on_msg.emit(Msg::CloseMenu),
            key => match actions::by_key(&actions, key) {
                Some(msg) if !event.ctrl_key() && !event.meta_key() => act.emit(msg),
                _ => return,
            },
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

/// Whether the card itself has the focus, and none of its buttons.
fn is_target(event: &KeyboardEvent, frame: &NodeRef) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok());
    target.is_some() && target == frame.cast()
}

/// The focus goes so many buttons on.
pub(super) fn step(frame: &NodeRef, by: i32) {
    let buttons =
        frame.cast::<HtmlElement>().and_then(|card| card.query_selector_all("button").ok());
    let Some(buttons) = buttons else { return };
    let active = web_sys::window().and_then(|window| window.document()?.active_element());
    let count = buttons.length() as i32;
    let has_it = |nth: &i32| {
        let button = buttons.item(nth.unsigned_abs());
        button.is_some_and(|button| active.as_ref().is_some_and(|active| **active == button))
    };
    let next = match (0..count).find(has_it) {
        Some(nth) => (nth + by).rem_euclid(count),
        None if 0 < by => 0,
        None => count - 1,
    };
    let button = buttons.item(next.unsigned_abs());
    if let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok()) {
        // What cannot be focused is gone, and the card with it.
        let _ = button.focus();
    }
}
