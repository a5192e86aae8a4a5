//! The button of the panels and the node menu. It previews its commands, and says why it is disabled.

use super::command_preview::{CommandPreviewState, Preview};
use crate::dispatch::use_dispatch;
use crate::icon::{Icon, IconView};
use crate::transfer;
use slotlab_ui_protocol::view::button::Button;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Properties of [`ActionButton`].
#[derive(Properties, PartialEq)]
pub struct ActionButtonProps {
    /// Its label, message and commands.
    pub button: Button,
    /// Its CSS classes.
    #[prop_or_default]
    pub class: Classes,
    /// The icon before the label.
    #[prop_or_default]
    pub icon: Option<Icon>,
    /// The accessible name, if the label alone is too short.
    #[prop_or_default]
    pub name: Option<AttrValue>,
    /// Whether it reports `is_on` as `aria-pressed`.
    #[prop_or_default]
    pub is_toggle: bool,
    /// Content to show after the label.
    #[prop_or_default]
    pub children: Html,
}

/// The button.
#[component]
pub fn ActionButton(props: &ActionButtonProps) -> Html {
    let dispatch = use_dispatch();
    let button = &props.button;
    // A button that its own press has disabled gives no reason, which would read like a refusal.
    let has_acted = use_state_eq(|| false);
    let pressed_label = use_mut_ref(String::new);
    let is_touched = use_memo((), |()| Cell::new(false));
    let state = use_context::<CommandPreviewState>();
    let previewer = state.filter(|it| it.is_on() && !button.commands.is_empty()).map(|state| {
        let label = props.name.as_deref().unwrap_or(&button.label).to_owned();
        let preview = Preview { label, commands: button.commands.join("\n"), awaits_tap: false };
        Rc::new(Previewer { state, preview, is_touched })
    });
    let onclick = {
        let (message, previewer, has_acted) =
            (button.message.clone(), previewer.clone(), has_acted.clone());
        let label = button.label.clone();
        move |event: MouseEvent| match &message {
            // The first click of a double click may have put another action here.
            _ if 1 < event.detail() && *pressed_label.borrow() != label => {}
            None => has_acted.set(false),
            Some(_) if previewer.as_ref().is_some_and(|it| it.takes_click()) => {
                pressed_label.replace(label.clone());
            }
            Some(message) => {
                pressed_label.replace(label.clone());
                has_acted.set(true);
                dispatch.emit(message.clone());
            }
        }
    };
    let description = match button.message {
        Some(_) => previewer.as_ref().map(|it| it.preview.commands.clone()),
        None => (!*has_acted && !button.reason.is_empty()).then(|| button.reason.clone()),
    };
    html! {
        // Safari focuses a pressed button only if it has a tabindex.
        <button type="button" tabindex="0" class={props.class.clone()} aria-label={props.name.clone()} aria-description={description}
            aria-disabled={button.message.is_none().then_some("true")} aria-pressed={props.is_toggle.then(|| button.is_on.to_string())}
            {onclick} onblur={move |_| has_acted.set(false)}
            onpointerover={previewer.clone().map(|it| Callback::from(move |event| it.on_pointer(&event)))}
            onfocus={previewer.clone().map(|it| Callback::from(move |_: FocusEvent| it.show()))}
            onkeydown={previewer.map(|it| Callback::from(move |event| it.on_key(&event)))}>
            if let Some(icon) = props.icon { <IconView {icon} /> }
            { &button.label }{ props.children.clone() }
        </button>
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
            transfer::copy_text(&self.preview.commands);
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
