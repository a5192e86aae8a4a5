//! A button that opens the browser's file chooser. Files can also be dropped on the page.

use crate::dispatch::use_dispatch;
use crate::transfer;
use slotlab_ui_protocol::messages::Message;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Properties of [`ChooseFiles`].
#[derive(Properties, PartialEq)]
pub struct ChooseFilesProps {
    /// The button's label.
    pub label: String,
    /// The accepted file types; empty for all.
    #[prop_or_default]
    pub accept: &'static str,
    /// Whether several can be chosen.
    #[prop_or_default]
    pub multiple: bool,
    /// Whether a folder is chosen, with all that is in it.
    #[prop_or_default]
    pub folder: bool,
    /// A CSS class to use instead of the button style.
    #[prop_or_default]
    pub class: Option<&'static str>,
    /// A description shown with the label.
    #[prop_or_default]
    pub description: String,
    /// Receives the message with the chosen files, which otherwise goes straight to the engine.
    #[prop_or_default]
    pub on_upload: Option<Callback<Message>>,
}

/// The button.
#[component]
pub fn ChooseFiles(props: &ChooseFilesProps) -> Html {
    let dispatch = use_dispatch();
    let on_upload = props.on_upload.clone().unwrap_or(dispatch);
    let choose = move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        transfer::upload_chosen(input.files(), on_upload.clone());
        // Otherwise choosing the same file again, after correcting it, fires no event.
        input.set_value("");
    };
    let accept = Some(props.accept).filter(|accept| !accept.is_empty());
    html! {
        <label class={props.class.unwrap_or("btn")}>
            if props.description.is_empty() {
                { &props.label }
            } else {
                <b>{ &props.label }</b><span>{ &props.description }</span>
            }
            <input type="file" multiple={props.multiple} webkitdirectory={props.folder} {accept}
                onchange={choose} />
        </label>
    }
}
