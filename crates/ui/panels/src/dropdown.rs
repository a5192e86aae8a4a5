//! A dropdown: a button that opens a popup of controls. It closes after a press, on Escape, or when it loses the focus.

use slotlab_ui_kit::browser;
use slotlab_ui_kit::command_preview::CommandPreviewState;
use slotlab_ui_kit::focus::{focus_element, on_focus_leave, step_among};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::popup::place_popup;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The gap between the button and its popup, in pixels.
const GAP: f64 = 4.0;

#[derive(Properties, PartialEq)]
pub(crate) struct DropdownProps {
    pub(crate) label: Html,
    pub(crate) class: &'static str,
    #[prop_or_default]
    pub(crate) id: Option<&'static str>,
    /// Whether it always opens above the button. Otherwise it opens below if the window has room there.
    #[prop_or_default]
    pub(crate) opens_up: bool,
    #[prop_or_default]
    pub(crate) on_open: Callback<()>,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Dropdown(props: &DropdownProps) -> Html {
    let (frame, button, popup) = (use_node_ref(), use_node_ref(), use_node_ref());
    let is_open = use_state_eq(|| false);
    let previews = use_context::<CommandPreviewState>().is_some_and(|it| it.is_on());
    use_effect_with(
        (*is_open, button.clone(), popup.clone(), props.opens_up),
        |(_, button, popup, opens_up)| show(button, popup, *opens_up),
    );
    let set_open = {
        let is_open = is_open.setter();
        Callback::from(move |it| is_open.set(it))
    };
    let close = {
        let button = button.clone();
        set_open.reform(move |()| {
            focus_element(button.cast());
            false
        })
    };
    let (was_open, on_open) = (*is_open, props.on_open.clone());
    let toggle = set_open.reform(move |_| {
        on_open.emit(());
        !was_open
    });
    // While "Show commands" is on, the first tap only previews the command, so a tap keeps the popup open.
    let onclick = close.filter_reform(move |event: MouseEvent| {
        let pressed =
            event.target_dyn_into::<Element>()?.closest("button:not([aria-disabled])").ok()?;
        pressed.filter(|_| !(previews && browser::is_touch(&event))).map(drop)
    });
    let onkeydown = move |event: KeyboardEvent| {
        // A field that has handled Enter calls `prevent_default`, which also closes the popup.
        if was_open && (event.key() == "Escape" || event.default_prevented()) {
            event.stop_propagation();
            close.emit(());
        }
        step_among(&event, ".dropdown-items > button", false);
    };
    html! {
        <div class={classes!("dropdown", props.class)} ref={&frame} {onkeydown} onfocusout={on_focus_leave(&frame, set_open.reform(|()| false))}>
            <button type="button" class="btn" tabindex="0" id={props.id} ref={button} aria-expanded={was_open.to_string()} onclick={toggle}>
                { props.label.clone() }<IconView icon={Icon::Down} />
            </button>
            if was_open {
                <div class={classes!("dropdown-items", props.opens_up.then_some("up"))} tabindex="-1" ref={popup} onclick={move |event| _ = onclick.emit(event)}>
                    { props.children.clone() }
                </div>
            }
        </div>
    }
}

/// Places the open controls, and gives the focus to the first.
fn show(button: &NodeRef, popup: &NodeRef, opens_up: bool) {
    let Some(popup) = popup.cast::<HtmlElement>() else { return };
    if !opens_up {
        let Some(button) = button.cast::<Element>() else { return };
        let anchor = button.get_bounding_client_rect();
        let height = f64::from(popup.offset_height()) + GAP;
        let Some(root) = popup.owner_document().and_then(|it| it.document_element()) else {
            return;
        };
        let window_height = f64::from(root.client_height());
        let fits_below = anchor.bottom() + height < window_height;
        let top = if fits_below { anchor.bottom() + GAP } else { anchor.top() - height };
        place_popup(&popup, (anchor.right() - f64::from(popup.offset_width()), top));
    }
    let Some(first) = popup.first_element_child() else { return };
    focus_element(first.clone().dyn_into().ok());
    if let Some(input) = first.dyn_ref::<HtmlInputElement>() {
        input.select();
    }
}
