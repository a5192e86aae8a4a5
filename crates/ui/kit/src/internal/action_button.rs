//! The button of the panels and the node menu. It previews its commands, and says why it is disabled.

use super::command_preview::{CommandPreviewState, Preview};
use super::popup::place_popup;
use super::use_dispatch;
use crate::carry;
use crate::icon::{Icon, IconView};
use slotlab_protocol::internal::button::Button;
use slotlab_protocol::msg::Msg;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ActionButtonProps {
    pub button: Button,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub icon: Option<Icon>,
    /// The accessible name, if the label alone is too short.
    #[prop_or_default]
    pub name: Option<AttrValue>,
    /// Whether it reports `is_on` as `aria-pressed`.
    #[prop_or_default]
    pub is_toggle: bool,
    /// What follows the label.
    #[prop_or_default]
    pub children: Html,
    pub on_msg: Callback<Msg>,
}

#[component]
pub fn ActionButton(props: &ActionButtonProps) -> Html {
    let button = &props.button;
    let dispatch = use_dispatch(&props.on_msg);
    let shows_reason = use_state_eq(|| false);
    let is_touched = use_memo((), |()| Cell::new(false));
    let state = use_context::<CommandPreviewState>();
    let previewer = state.filter(|it| it.is_on() && !button.commands.is_empty()).map(|state| {
        let label = props.name.as_deref().unwrap_or(&button.label).to_owned();
        let preview = Preview { label, commands: button.commands.join("\n"), awaits_tap: false };
        Rc::new(Previewer { state, preview, is_touched })
    });
    let onclick = {
        let (message, previewer, shows_reason) =
            (button.message.clone(), previewer.clone(), shows_reason.clone());
        move |_| match &message {
            None => shows_reason.set(true),
            Some(_) if previewer.as_ref().is_some_and(|it| it.takes_click()) => {}
            Some(message) => dispatch.emit(message.clone()),
        }
    };
    let reason =
        (button.message.is_none() && !button.reason.is_empty()).then(|| button.reason.clone());
    let shown_reason = reason.clone().filter(|_| *shows_reason);
    let description = reason.clone().or_else(|| Some(previewer.as_ref()?.preview.commands.clone()));
    html! {
        <>
            // Safari focuses a pressed button only if it has a tabindex.
            <button type="button" tabindex="0" class={props.class.clone()} aria-label={props.name.clone()} title={reason} aria-description={description}
                aria-disabled={button.message.is_none().then_some("true")} aria-pressed={props.is_toggle.then(|| button.is_on.to_string())}
                {onclick} onblur={move |_| shows_reason.set(false)}
                onpointerover={previewer.clone().map(|it| Callback::from(move |event| it.on_pointer(&event)))}
                onfocus={previewer.clone().map(|it| Callback::from(move |_: FocusEvent| it.show()))}
                onkeydown={previewer.map(|it| Callback::from(move |event| it.on_key(&event)))}>
                if let Some(icon) = props.icon { <IconView {icon} /> }
                { &button.label }{ props.children.clone() }
            </button>
            if let Some(text) = shown_reason { <Reason {text} /> }
        </>
    }
}

/// Handles a button's events while Show commands is on.
struct Previewer {
    state: CommandPreviewState,
    preview: Preview,
    is_touched: Rc<Cell<bool>>,
}

impl Previewer {
    fn show(&self) {
        if !self.is_touched.get() {
            self.state.show.set(Some(self.preview.clone()));
        }
    }

    fn on_pointer(&self, event: &PointerEvent) {
        self.is_touched.set(event.pointer_type() == "touch");
        self.show();
    }

    /// Tabbing to Copy would pass other buttons, which replace the preview.
    fn on_key(&self, event: &KeyboardEvent) {
        self.is_touched.set(false);
        if (event.ctrl_key() || event.meta_key()) && crate::keyboard::name(event) == "c" {
            carry::copy_text(&self.preview.commands);
        }
    }

    /// A finger cannot hover, so its first tap only previews.
    fn takes_click(&self) -> bool {
        if !self.is_touched.take() {
            return false;
        }
        let is_first = !self
            .state
            .shown
            .as_ref()
            .is_some_and(|it| it.awaits_tap && it.commands == self.preview.commands);
        self.state.show.set(is_first.then(|| Preview { awaits_tap: true, ..self.preview.clone() }));
        is_first
    }
}

#[derive(Properties, PartialEq)]
struct ReasonProps {
    text: String,
}

/// Floats below the preceding element, so that no button moves.
#[component]
fn Reason(ReasonProps { text }: &ReasonProps) -> Html {
    let popup = use_node_ref();
    use_effect_with(popup.clone(), |popup| {
        if let Some(popup) = popup.cast::<HtmlElement>()
            && let Some(button) = popup.previous_element_sibling()
        {
            let area = button.get_bounding_client_rect();
            place_popup(&popup, (area.left(), area.bottom() + 4.0));
        }
    });
    html! { <span class="button-reason" role="alert" ref={popup}>{ text }</span> }
}
