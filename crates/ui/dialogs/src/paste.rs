//! The dialog that builds a lab from the pasted output of a real cluster.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::view::paste::Paste;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Properties of [`PasteDialog`].
#[derive(Properties, PartialEq)]
pub struct PasteDialogProps {
    /// What to show.
    pub paste: Paste,
    /// The language.
    pub lang: Lang,
}

/// The dialog. The text field takes the focus. It is uncontrolled, so that megabytes of pasted text are not rendered
/// again.
#[component]
pub fn PasteDialog(PasteDialogProps { paste, lang }: &PasteDialogProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let field = use_node_ref();
    use_focus(&field);
    {
        let field = field.clone();
        use_effect_with(paste.initial_text.clone(), move |given| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>().filter(|_| !given.is_empty()) {
                field.set_value(given);
            }
        });
    }
    let typed = dispatch.reform(|event: InputEvent| {
        let field = event.target_dyn_into::<HtmlTextAreaElement>();
        Message::Project(ProjectMessage::PasteDialog(PasteMessage::Text(
            field.map(|field| field.value()).unwrap_or_default(),
        )))
    });
    let open = dispatch
        .reform(|_: MouseEvent| Message::Project(ProjectMessage::PasteDialog(PasteMessage::Open)));
    html! {
        <DialogFrame name="paste" title={say("paste-title")} lang={*lang}>
            <p class="sec" id="paste-note">{ say("paste-note") }</p>
            <textarea class="field mono" ref={field} rows="8" spellcheck="false" autocomplete="off" autocapitalize="off"
                wrap="off" aria-label={say("paste-field")} aria-describedby="paste-note" oninput={typed}
                placeholder="07c37dfe… 10.0.1.5:6379@16379 master - 0 1426238317239 1 connected 0-5460" />
            <p role="status" id="paste-status"><b>{ &paste.summary }</b></p>
            { sentences(&paste.errors) }
            <p class="row-of">
                <button class="btn pri" disabled={!paste.can_open} aria-describedby="paste-status" onclick={open}>{ say("paste-boot") }</button>
                <ChooseFiles label={say("paste-file")} multiple=true />
            </p>
            if !paste.conflicts.is_empty() {
                <h2>{ say("paste-quarrels") }</h2>
                { sentences(&paste.conflicts) }
            }
            if !paste.differences.is_empty() {
                <h2>{ say("paste-differs") }</h2>
                { sentences(&paste.differences) }
            }
        </DialogFrame>
    }
}

fn sentences(all: &[String]) -> Html {
    if all.is_empty() {
        return html! {};
    }
    html! { <ul class="sec">{ for all.iter().map(|description| html! { <li>{ description }</li> }) }</ul> }
}
