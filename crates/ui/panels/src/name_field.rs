//! An inline text field for naming or renaming something.
//!
//! Enter or losing the focus accepts the name, and Esc cancels. Only the first of these events counts.

use slotlab_ui_kit::focus::use_focus;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Properties of [`NameField`].
#[derive(Properties, PartialEq)]
pub(crate) struct NameFieldProps {
    /// The field's label for screen readers.
    pub(crate) label: String,
    /// The current name.
    pub(crate) name: String,
    /// Receives the new name, or `None` if it was cancelled, empty or unchanged.
    pub(crate) on_done: Callback<Option<String>>,
}

/// The field. It takes the focus when it is mounted.
#[component]
pub(crate) fn NameField(NameFieldProps { label, name, on_done: done }: &NameFieldProps) -> Html {
    let field = use_node_ref();
    use_focus(&field);
    let told = use_mut_ref(|| false);
    let tell = {
        let (field, done, before) = (field.clone(), done.clone(), name.clone());
        move |take: bool| {
            if !std::mem::replace(&mut *told.borrow_mut(), true) {
                let name = field.cast::<HtmlInputElement>().map(|field| field.value());
                let name = name.map(|name| name.trim().to_owned());
                done.emit(name.filter(|name| take && !name.is_empty() && *name != before));
            }
        }
    };
    let leave = {
        let tell = tell.clone();
        Callback::from(move |_: FocusEvent| tell(true))
    };
    let press = Callback::from(move |event: KeyboardEvent| {
        let take = event.key() == "Enter";
        // While Hangul is composed, Enter belongs to the composition.
        if (take || event.key() == "Escape") && !event.is_composing() {
            event.prevent_default();
            event.stop_propagation();
            tell(take);
        }
    });
    // Select the text on focus: a rename usually replaces the whole name.
    let select = Callback::from(|event: FocusEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
            field.select();
        }
    });
    html! {
        <input class="field" ref={field} onfocus={select} value={name.clone()} aria-label={label.clone()} maxlength="120"
            spellcheck="false" autocomplete="off" autocapitalize="off" onblur={leave} onkeydown={press} />
    }
}
