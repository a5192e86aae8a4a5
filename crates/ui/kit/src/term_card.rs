//! The popover card with a glossary term's definition. It is placed beside the term and kept inside the window.

use crate::dispatch::use_dispatch;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::view::popup_position::{ScreenRect, popup_position};
use slotlab_ui_protocol::view::terms::TermCard;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, Node, window};
use yew::prelude::*;

/// Properties of [`TermCardView`].
#[derive(Properties, PartialEq)]
pub(super) struct TermCardViewProps {
    /// The card's content.
    pub card: TermCard,
    /// The term's element.
    pub word: NodeRef,
    /// The language.
    pub lang: Lang,
    /// Closes it.
    pub close: Callback<()>,
    /// Closes it and gives the focus back to the word.
    pub close_and_refocus: Callback<()>,
}

/// The card. It is mounted for as long as it is open.
#[component]
pub(super) fn TermCardView(props: &TermCardViewProps) -> Html {
    let TermCardViewProps { card, word, lang, close, close_and_refocus } = props;
    let dispatch = use_dispatch();
    let element = use_node_ref();
    let backdrop = use_node_ref();
    {
        let (element, word, close) = (element.clone(), word.clone(), close.clone());
        let backdrop = backdrop.clone();
        use_effect_with((), move |()| {
            if let Some(backdrop) = backdrop.cast::<HtmlElement>() {
                // Without this backdrop, a tap beside the card would also press what lies there.
                let _ = backdrop.show_popover();
            }
            if let Some(card) = element.cast::<HtmlElement>() {
                // In a browser without popovers, the card is still shown in its position.
                let _ = card.show_popover();
            }
            let listeners = WindowListeners::listen(element, word, close.clone());
            move || {
                drop(listeners);
                close.emit(());
            }
        });
    }
    {
        let (element, word) = (element.clone(), word.clone());
        use_effect_with((card.clone(), *lang), move |_| position_card(&element, &word));
    }
    let on_backdrop = close.reform(|event: MouseEvent| event.stop_propagation());
    html! {
        <>
        <span class="veil" popover="manual" aria-hidden="true" ref={backdrop} onclick={on_backdrop}></span>
        <span class="term-card" popover="manual" role="group" aria-label={card.name.clone()} ref={element}>
            <strong>{ &card.name }</strong>
            <span class="says" role="status">{ &card.definition }</span>
            if let Some((label, msg)) = &card.demo {
                <button type="button" class="link" onclick={on_demo_click(msg, close_and_refocus, &dispatch)}>{ label }</button>
            }
        </span>
        </>
    }
}

fn on_demo_click(
    msg: &Message,
    close_and_refocus: &Callback<()>,
    dispatch: &Callback<Message>,
) -> Callback<MouseEvent> {
    let (msg, close_and_refocus, dispatch) =
        (msg.clone(), close_and_refocus.clone(), dispatch.clone());
    Callback::from(move |_| {
        close_and_refocus.emit(());
        // Close any dialog, so that the effect of the message is visible.
        dispatch.emit(Message::Page(PageMessage::Dialog(None)));
        dispatch.emit(msg.clone());
    })
}

/// Puts the card beside its word.
fn position_card(card: &NodeRef, word: &NodeRef) {
    let (Some(card), Some(word)) = (card.cast::<HtmlElement>(), word.cast::<Element>()) else {
        return;
    };
    let Some(window) = window_size() else { return };
    let size = area(&card);
    let position = popup_position(area(&word), (size.width, size.height), window, &nodes());
    for (name, value) in [("left", position.left), ("top", position.top)] {
        // Setting a length cannot fail.
        let _ = card.style().set_property(name, &format!("{value:.0}px"));
    }
}

fn area(element: &Element) -> ScreenRect {
    let rect = element.get_bounding_client_rect();
    ScreenRect { left: rect.left(), top: rect.top(), width: rect.width(), height: rect.height() }
}

fn window_size() -> Option<(f64, f64)> {
    let root = window()?.document()?.document_element()?;
    Some((f64::from(root.client_width()), f64::from(root.client_height())))
}

/// The rectangles of the nodes on the stage, which a card should not cover.
fn nodes() -> Vec<ScreenRect> {
    let found = window()
        .and_then(|window| window.document())
        .and_then(|document| document.query_selector_all(".stage .node").ok());
    let Some(found) = found else { return Vec::new() };
    let element = |at: u32| found.item(at)?.dyn_into::<Element>().ok();
    (0..found.length()).filter_map(element).map(|node| area(&node)).collect()
}

/// The window listeners of an open card: a press elsewhere closes it, and scrolling or resizing repositions it.
struct WindowListeners {
    on_press: Closure<dyn FnMut(web_sys::Event)>,
    on_move: Closure<dyn FnMut()>,
}

impl WindowListeners {
    fn listen(card: NodeRef, word: NodeRef, close: Callback<()>) -> WindowListeners {
        let wrapper = word.cast::<Element>().and_then(|word| word.closest(".word").ok()?);
        let on_press = Closure::<dyn FnMut(web_sys::Event)>::new(move |event: web_sys::Event| {
            let pressed_node = event.target().and_then(|target| target.dyn_into::<Node>().ok());
            if wrapper.as_ref().is_none_or(|wrapper| !wrapper.contains(pressed_node.as_ref())) {
                close.emit(());
            }
        });
        let on_move = Closure::<dyn FnMut()>::new(move || position_card(&card, &word));
        let listeners = WindowListeners { on_press, on_move };
        if let Some(window) = window() {
            for (event, callback) in listeners.all() {
                // The window outlives the card.
                let _ = window.add_event_listener_with_callback_and_bool(
                    event,
                    callback.unchecked_ref(),
                    true,
                );
            }
        }
        listeners
    }

    fn all(&self) -> [(&'static str, &JsValue); 3] {
        let (pressed, moved) = (self.on_press.as_ref(), self.on_move.as_ref());
        [("pointerdown", pressed), ("scroll", moved), ("resize", moved)]
    }
}

impl Drop for WindowListeners {
    fn drop(&mut self) {
        let Some(window) = window() else { return };
        for (event, callback) in self.all() {
            let _ = window.remove_event_listener_with_callback_and_bool(
                event,
                callback.unchecked_ref(),
                true,
            );
        }
    }
}
