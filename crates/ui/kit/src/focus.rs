//! Focus management for dialogs, panels and the stage.
//!
//! The focus moves into a dialog when it opens, stays inside, and returns to where it was when the dialog closes.

use crate::browser;
use slotlab_ui_protocol::effect::Effect;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusEvent, HtmlElement, KeyboardEvent, Node};
use yew::prelude::*;

/// Focuses `element` when the component mounts, and restores the previous focus when it unmounts.
#[hook]
pub fn use_focus(element: &NodeRef) {
    use_field_focus(element, element);
}

/// Like `use_focus`, for an optional text field. On a touch screen it focuses `other` instead, because the on-screen
/// keyboard would cover the rest.
#[hook]
pub fn use_field_focus(field: &NodeRef, other: &NodeRef) {
    let (field, other) = (field.clone(), other.clone());
    use_effect_with((), move |()| {
        let before = active_element();
        focus_element(if browser::matches_media("(pointer: coarse)") {
            other.cast()
        } else {
            field.cast()
        });
        move || focus_element(before)
    });
}

/// The selector for focusable elements. A file chooser is reached through the input inside its label.
const FOCUSABLE: &str =
    "button:not([disabled]), input, select, textarea, summary, a[href], [tabindex='0']";

/// A dialog's `keydown` handler that wraps Tab around between its last and first elements.
pub fn trap_focus(event: &KeyboardEvent) {
    if event.key() != "Tab" {
        return;
    }
    // Yew attaches its listeners at the root of the page, so `currentTarget` is of no use.
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let dialog = target.and_then(|target| target.closest("[aria-modal=true]").ok()?);
    let Some(focusable) = dialog.and_then(|dialog| dialog.query_selector_all(FOCUSABLE).ok())
    else {
        return;
    };
    let reachable_at = |index: u32| {
        let element = focusable.item(index)?.dyn_into::<HtmlElement>().ok()?;
        let closed_details = element.closest("details:not([open]) > :not(summary)").ok()?;
        closed_details.is_none().then_some(element)
    };
    let (first, last) = (reachable_at(0), (0..focusable.length()).rev().find_map(reachable_at));
    let (edge, next) = if event.shift_key() { (first, last) } else { (last, first) };
    if active_element() == edge {
        event.prevent_default();
        focus_element(next);
    }
}

/// Focuses `element` when the component mounts. On unmount, restores the previous focus unless it has moved elsewhere.
#[hook]
pub fn use_temporary_focus(element: &NodeRef) {
    let element = element.clone();
    use_effect_with((), move |()| {
        let before = active_element();
        focus_element(element.cast());
        move || {
            let is_focus_free = active_element().is_none_or(|active| {
                active.tag_name() == "BODY"
                    || active.closest(".menu").is_ok_and(|menu| menu.is_some())
            });
            focus_element(before.filter(|_| is_focus_free));
        }
    });
}

/// Focuses a panel when it opens over the text, as in a narrow window, where it hides the focused element. A panel that
/// opens beside the stage, or is open from the start, leaves the focus alone.
#[hook]
pub fn use_overlay_focus(panel: &NodeRef, open: bool) {
    let panel = panel.clone();
    use_effect_with(open, move |&open| {
        let before = active_element().filter(|active| active.tag_name() != "BODY");
        let before = before.filter(|_| open && panel_covers_text());
        if before.is_some() {
            focus_element(panel.cast());
        }
        move || {
            // The panel is hidden now, but may still contain the focus.
            let is_in_panel = |active: &HtmlElement| {
                panel.cast::<Node>().is_some_and(|panel| panel.contains(Some(active)))
            };
            let is_focus_lost = active_element()
                .is_none_or(|active| active.tag_name() == "BODY" || is_in_panel(&active));
            match before {
                Some(before) if is_focus_lost && before.is_connected() => {
                    focus_element(Some(before))
                }
                // The previous element was a button of a card that is gone, so return to that card's node.
                Some(_) if is_focus_lost => browser::apply_focus_effect(&Effect::FocusNode),
                _ => {}
            }
        }
    });
}

/// When `page` changes, scrolls the panel to the top and focuses it if the focused element has disappeared.
#[hook]
pub fn use_refocus_on_change<T: PartialEq + 'static>(panel: &NodeRef, open: bool, page: T) {
    let (panel, is_first_render) = (panel.clone(), use_mut_ref(|| true));
    use_effect_with(page, move |_| {
        let Some(element) = panel.cast::<HtmlElement>().filter(|_| !is_first_render.replace(false))
        else {
            return;
        };
        element.set_scroll_top(0);
        if open && active_element().is_none_or(|active| active.tag_name() == "BODY") {
            focus_element(Some(element));
        }
    });
}

/// Whether a panel takes the text's place (see `narrow.css`).
fn panel_covers_text() -> bool {
    browser::matches_media("(max-width: 899px)")
}

/// An `onfocusout` handler for `frame` that calls `on_leave` when the focus moves outside it.
pub fn on_focus_leave(frame: &NodeRef, on_leave: Callback<()>) -> Callback<FocusEvent> {
    let frame = frame.clone();
    Callback::from(move |event: FocusEvent| {
        let to = event.related_target().and_then(|to| to.dyn_into::<Node>().ok());
        let is_inside = frame.cast::<Node>().is_some_and(|frame| frame.contains(to.as_ref()));
        if !is_inside {
            on_leave.emit(());
        }
    })
}

/// The focused element. An SVG element is not an `HtmlElement`, but has the same `focus` method.
fn active_element() -> Option<HtmlElement> {
    Some(web_sys::window()?.document()?.active_element()?.unchecked_into())
}

/// Focuses an element, unless the page is in a frame that does not have the focus.
pub fn focus_element(element: Option<HtmlElement>) {
    if let Some(element) = element.filter(|_| !browser::is_unfocused_frame()) {
        // Without focus a dialog still closes with Esc.
        let _ = element.focus();
    }
}

/// Focuses the child of `element` with this index.
pub fn focus_child(element: &NodeRef, index: usize) {
    let child = element.cast::<Element>().and_then(|e| e.children().item(index as u32));
    focus_element(child.and_then(|child| child.dyn_into().ok()));
}

/// For an arrow key: the step in document order (1 or -1), and the direction on the screen.
fn arrow_direction(key: &str) -> Option<(i32, (f64, f64))> {
    Some(match key {
        "ArrowRight" => (1, (1.0, 0.0)),
        "ArrowDown" => (1, (0.0, 1.0)),
        "ArrowLeft" => (-1, (-1.0, 0.0)),
        "ArrowUp" => (-1, (0.0, -1.0)),
        _ => return None,
    })
}

/// Moves the focus with the arrow keys among the sibling elements that match the selector `kind`; Tab reaches only the
/// first of them. If `near` is set, it goes to the nearest one in that direction instead of the next in document order.
pub fn step_among(event: &KeyboardEvent, kind: &str, near: bool) {
    let Some((step, direction)) = arrow_direction(&event.key()) else { return };
    // Yew attaches its listeners at the root of the page, so `currentTarget` is of no use.
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let current = target.and_then(|target| target.closest(kind).ok()?);
    let siblings = current
        .as_ref()
        .and_then(|current| current.parent_element()?.query_selector_all(kind).ok());
    let (Some(current), Some(siblings)) = (current, siblings) else { return };
    let siblings: Vec<Element> =
        (0..siblings.length()).filter_map(|nth| siblings.item(nth)?.dyn_into().ok()).collect();
    let index = siblings.iter().position(|other| *other == current).unwrap_or(0) as i32;
    let in_order = || siblings.get((index + step).rem_euclid(siblings.len() as i32) as usize);
    let next = if near {
        nearest_in_direction(&current, &siblings, direction).or_else(in_order)
    } else {
        in_order()
    };
    if let Some(next) = next {
        event.prevent_default();
        event.stop_propagation();
        focus_element(Some(next.clone().unchecked_into()));
    }
}

/// The nearest element in a direction. Sideways distance counts double, and elements that are mostly to the side come
/// last. After the last element it wraps around to the other end, so that repeating a key never goes back.
fn nearest_in_direction<'a>(
    current: &Element,
    candidates: &'a [Element],
    (x, y): (f64, f64),
) -> Option<&'a Element> {
    /// Farther than any stage is wide, in pixels.
    const FAR: f64 = 100_000.0;
    let middle = |element: &Element| {
        let area = element.get_bounding_client_rect();
        (area.left() + area.width() / 2.0, area.top() + area.height() / 2.0)
    };
    let from = middle(current);
    let offset_of = |element: &Element| {
        let to = middle(element);
        let (right, down) = (to.0 - from.0, to.1 - from.1);
        (right * x + down * y, (right * y + down * x).abs())
    };
    let cost = |element: &&Element| match offset_of(element) {
        (ahead, _) if ahead < 1.0 => f64::INFINITY,
        (ahead, aside) if ahead < aside / 2.0 => FAR + ahead + 2.0 * aside,
        (ahead, aside) => ahead + 2.0 * aside,
    };
    let nearest = candidates.iter().min_by(|a, b| cost(a).total_cmp(&cost(b)));
    let wrap_around = || candidates.iter().min_by(|a, b| offset_of(a).0.total_cmp(&offset_of(b).0));
    nearest.filter(|nearest| cost(nearest).is_finite()).or_else(wrap_around)
}

/// The index of the focused child; 0 if none has the focus.
pub fn focused_child(element: &NodeRef) -> usize {
    let Some(children) = element.cast::<Element>().map(|element| element.children()) else {
        return 0;
    };
    let active = active_element().map(Element::from);
    (0..children.length()).find(|&nth| children.item(nth) == active).unwrap_or(0) as usize
}
