//! Renders glossary terms in text: each is a button with a dotted underline that opens a card with its definition.
//!
//! Hovering opens the card after a delay; a tap, Enter or keyboard focus opens it at once. It stays open while the
//! pointer is on it. It closes on Esc, which returns the focus to the term, or when the user interacts with something
//! else. The session decides which card is open and what it says, so that time can pause meanwhile and only one card is
//! ever open.

use crate::dispatch::use_dispatch;
use crate::non_empty::non_empty;
use crate::shared::Shared;
use crate::term_card::TermCardView;
use gloo_timers::callback::Timeout;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::OpenTerm;
use slotlab_ui_protocol::view::rich::{Rich, RichPiece};
use slotlab_ui_protocol::view::terms;
use slotlab_ui_protocol::view::terms::TermCard;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, HtmlElement, Node};
use yew::prelude::*;

/// The data that every term needs. It is a context, so that a term can be used anywhere.
#[derive(Clone, PartialEq, Debug)]
pub struct Glossary {
    /// The language.
    pub lang: Lang,
    /// The card that is open.
    pub card: Shared<Option<TermCard>>,
}

/// Properties of [`Term`].
#[derive(Properties, PartialEq)]
pub struct TermProps {
    /// Its id in `terms.ftl`, without `term-`.
    pub id: &'static str,
    /// The text to show; empty for the term's own name.
    #[prop_or_default]
    pub text: AttrValue,
}

/// How long the pointer must hover over a term before its card opens, in milliseconds.
const OPEN_DELAY_MS: u32 = 400;
/// How long the pointer may take to move from the term to its card, in milliseconds.
const CLOSE_DELAY_MS: u32 = 260;

/// The interaction state of a term between events. It does not affect rendering.
#[derive(Default)]
struct HoverState {
    /// The pending timer that opens or closes the card.
    timer: Option<Timeout>,
    /// Whether the card was opened deliberately, so that it stays open when the pointer leaves.
    is_pinned: bool,
    /// Whether the focus is returning to the term from its card, which must not open the card again.
    is_focus_returning: bool,
}

/// A glossary term, with its card while that is open.
#[component]
pub fn Term(TermProps { id, text }: &TermProps) -> Html {
    let dispatch = use_dispatch();
    let glossary = use_context::<Glossary>();
    let place = *use_memo((), |()| next_occurrence());
    let button = use_node_ref();
    let hover = use_mut_ref(HoverState::default);
    let Some(Glossary { lang, card }) = glossary else { return html! { text } };
    let of = OpenTerm { term: id, occurrence: place };
    let card = card.as_ref().filter(|card| card.occurrence == of);
    let word = TermHandlers {
        occurrence: of,
        is_open: card.is_some(),
        hover,
        button: button.clone(),
        dispatch,
    };
    let name = if text.is_empty() {
        terms::find(id).map(|term| term.name(lang)).unwrap_or_default().into()
    } else {
        text.clone()
    };
    html! {
        <span class="word" onpointerover={word.on(TermHandlers::on_pointer_enter)} onpointermove={word.on(TermHandlers::on_pointer_move)}
            onpointerout={word.on(TermHandlers::on_pointer_leave)} onfocusin={word.on(TermHandlers::on_focus)}
            onfocusout={word.on(TermHandlers::on_blur)} onkeydown={word.on(TermHandlers::on_key)}>
            <button type="button" class="term" ref={&button} aria-expanded={word.is_open.to_string()}
                onclick={word.on(TermHandlers::on_press)}>{ name }</button>
            if let Some(card) = card {
                <TermCardView card={card.clone()} word={button} {lang} close={word.on(|word, ()| word.close())}
                    close_and_refocus={word.on(|word, ()| word.close_and_refocus())} />
            }
        </span>
    }
}

/// A snapshot of a term's state, with its event handlers.
#[derive(Clone)]
struct TermHandlers {
    occurrence: OpenTerm,
    is_open: bool,
    hover: Rc<RefCell<HoverState>>,
    button: NodeRef,
    dispatch: Callback<Message>,
}

impl TermHandlers {
    /// A callback that runs `handler` on this snapshot.
    fn on<E: 'static>(&self, handler: fn(&TermHandlers, E)) -> Callback<E> {
        let handlers = self.clone();
        Callback::from(move |event| handler(&handlers, event))
    }
    fn open(&self) {
        self.dispatch.emit(Message::Page(PageMessage::OpenTerm(self.occurrence)));
    }
    fn close(&self) {
        self.dispatch.emit(Message::Page(PageMessage::CloseTerm(self.occurrence.occurrence)));
    }
    /// Closes the card and takes the focus back.
    fn close_and_refocus(&self) {
        self.close();
        *self.hover.borrow_mut() = HoverState { is_focus_returning: true, ..HoverState::default() };
        focus(self.button.cast());
        self.hover.borrow_mut().is_focus_returning = false;
    }

    fn on_pointer_enter(&self, event: PointerEvent) {
        if event.pointer_type() == "mouse" {
            let mut hover = self.hover.borrow_mut();
            hover.is_pinned &= self.is_open;
            hover.timer = None;
        }
    }
    /// Starts the hover timer, but only if the pointer itself moved, not if the term moved under a resting pointer.
    fn on_pointer_move(&self, event: PointerEvent) {
        let mut hover = self.hover.borrow_mut();
        if event.pointer_type() == "mouse"
            && has_moved(&event)
            && !self.is_open
            && hover.timer.is_none()
        {
            let handlers = self.clone();
            hover.timer = Some(Timeout::new(OPEN_DELAY_MS, move || handlers.open()));
        }
    }
    fn on_pointer_leave(&self, event: PointerEvent) {
        let handlers = self.clone();
        let mut hover = self.hover.borrow_mut();
        let is_requested = self.is_open || hover.timer.is_some();
        let should_close = is_requested && !hover.is_pinned && event.pointer_type() == "mouse";
        hover.timer = should_close.then(|| Timeout::new(CLOSE_DELAY_MS, move || handlers.close()));
    }
    fn on_press(&self, event: MouseEvent) {
        // A click from Enter or Space has `detail` 0. It moves the focus into an open card.
        let by_key = event.detail() == 0;
        let was_pinned = {
            let mut hover = self.hover.borrow_mut();
            hover.timer = None;
            std::mem::replace(&mut hover.is_pinned, true)
        };
        match self.is_open {
            true if by_key => enter_card(&event),
            true if was_pinned => self.close(),
            true => {}
            false => self.open(),
        }
    }
    fn on_focus(&self, event: FocusEvent) {
        let by_key = element(event.target())
            .is_some_and(|element| element.matches(":focus-visible").unwrap_or(false));
        if by_key && !self.is_open && !self.hover.borrow().is_focus_returning {
            self.hover.borrow_mut().is_pinned = true;
            self.open();
        }
    }
    fn on_blur(&self, event: FocusEvent) {
        // The card may have been requested but not yet sent by the engine.
        let is_requested = self.is_open || self.hover.borrow().is_pinned;
        if is_requested && !focus_stays_within(&event) {
            self.hover.borrow_mut().is_pinned = false;
            self.close();
        }
    }
    fn on_key(&self, event: KeyboardEvent) {
        if self.is_open && event.key() == "Escape" {
            event.prevent_default();
            event.stop_propagation();
            self.close_and_refocus();
        }
    }
}

/// Properties of [`RichText`].
#[derive(Properties, PartialEq)]
pub struct RichTextProps {
    /// The sentence.
    pub text: Rich,
}

/// A sentence with its code spans and glossary terms.
#[component]
pub fn RichText(RichTextProps { text }: &RichTextProps) -> Html {
    // A line may break after a button or code, but a Korean particle belongs to its word.
    let particle = |nth: usize| match text.0.get(nth..nth + 2) {
        Some([RichPiece::Term { .. } | RichPiece::Code(_), RichPiece::Text(after)]) => {
            after.split(|letter: char| letter.is_ascii()).next().unwrap_or_default()
        }
        _ => "",
    };
    let piece = |(nth, piece): (usize, &RichPiece)| match piece {
        RichPiece::Text(text) => html! { &text[nth.checked_sub(1).map_or("", particle).len()..] },
        RichPiece::Code(text) if text.contains(' ') && text.starts_with(char::is_lowercase) => {
            html! { <code class="command">{ text }</code> }
        }
        RichPiece::Code(text) => html! { <code>{ text }</code> },
        RichPiece::Term { id, text } => html! { <Term {id} text={text.clone()} /> },
    };
    let with_particle = |it: (usize, &RichPiece)| match particle(it.0) {
        "" => piece(it),
        particle => html! { <span class="with-particle">{ piece(it) }{ particle }</span> },
    };
    non_empty(text.0.iter().enumerate().map(with_particle).collect())
}

/// Where the pointer was when it last moved.
static LAST_POINTER_POSITION: AtomicU64 = AtomicU64::new(0);

/// Whether the pointer itself has moved, rather than the content under it.
pub fn has_moved(event: &PointerEvent) -> bool {
    LAST_POINTER_POSITION.load(Ordering::Relaxed) != packed_position(event)
}

/// Records the pointer's position. The page calls this after the terms have handled the event.
pub fn record_pointer_position(event: PointerEvent) {
    LAST_POINTER_POSITION.store(packed_position(&event), Ordering::Relaxed);
}

fn packed_position(event: &PointerEvent) -> u64 {
    (u64::from(event.screen_x().cast_unsigned()) << 32)
        | u64::from(event.screen_y().cast_unsigned())
}

/// A unique number for each occurrence of a term, so that each recognises its own card.
fn next_occurrence() -> u32 {
    static PLACES: AtomicU32 = AtomicU32::new(0);
    PLACES.fetch_add(1, Ordering::Relaxed)
}

fn element(target: Option<EventTarget>) -> Option<Element> {
    target?.dyn_into().ok()
}

/// The wrapper element of the term and its card that contains an event's target.
fn term_wrapper(target: Option<EventTarget>) -> Option<Element> {
    element(target)?.closest(".word").ok()?
}

/// Whether the focus moves within the same term and its card.
fn focus_stays_within(event: &FocusEvent) -> bool {
    let to = event.related_target().and_then(|target| target.dyn_into::<Node>().ok());
    term_wrapper(event.target())
        .is_some_and(|wrapper| to.is_some() && wrapper.contains(to.as_ref()))
}

fn enter_card(event: &MouseEvent) {
    let button = term_wrapper(event.target())
        .and_then(|wrapper| wrapper.query_selector(".term-card button").ok()?)
        .and_then(|button| button.dyn_into().ok());
    focus(button);
}

fn focus(element: Option<HtmlElement>) {
    if let Some(element) = element {
        // An element that has left the page cannot be focused, which is harmless.
        let _ = element.focus();
    }
}
