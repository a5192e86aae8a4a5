//! The dialog for sharing the current moment of a run, and for opening a recording.

use crate::downloads::Downloads;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::copy_status::{CopyStatus, use_copy_status};
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::transfer;
use slotlab_ui_protocol::messages::author::AuthorMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::share::Share;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Properties of [`ShareDialog`].
#[derive(Properties, PartialEq)]
pub struct ShareDialogProps {
    /// What to show.
    pub share: Share,
    /// The language.
    pub lang: Lang,
}

/// The dialog. The button that copies the link takes the focus.
#[component]
pub fn ShareDialog(ShareDialogProps { share, lang }: &ShareDialogProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let (copy, close) = (use_node_ref(), use_node_ref());
    use_focus(if share.link.is_some() { &copy } else { &close });
    html! {
        <DialogFrame name="share" title={say("share-title")} lang={*lang} {close}>
            <p class="sec">{ say("share-note") }</p>
            <ShareLink share={share.clone()} button={copy} label="share-link" lang={*lang} />
            if share.can_save {
                <h2>{ say("share-article") }</h2>
                <p class="sec">{ say("share-article-says") }</p>
                <p class="row-of">
                    <button class="btn" onclick={dispatch.reform(|_| Message::Page(PageMessage::Dialog(Some(Dialog::Embed))))}>{ say("embed-title") }</button>
                    <button class="btn" onclick={dispatch.reform(|_| Message::Author(AuthorMessage::Open))}>{ say("author-make") }</button>
                </p>
            }
            <h2>{ say("record-title") }</h2>
            <p class="sec" id="record-note">{ say("record-note") }</p>
            <OpenRecording lang={*lang} />
            <Downloads lang={*lang} />
        </DialogFrame>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ShareLinkProps {
    pub(crate) share: Share,
    /// The node ref for the button that copies the link.
    pub(crate) button: NodeRef,
    /// The message ID of the link field's label.
    pub(crate) label: &'static str,
    pub(crate) lang: Lang,
}

/// The link with a note on its length, and the buttons that copy it or save the run.
#[component]
pub(crate) fn ShareLink(ShareLinkProps { share, button, label, lang }: &ShareLinkProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let field = use_node_ref();
    let copied = use_state(|| None::<bool>);
    let told = use_copy_status();
    let copy = {
        let (field, copied, told) = (field.clone(), copied.clone(), told.clone());
        Callback::from(move |_: MouseEvent| {
            told.set(CopyStatus::default());
            let copied = copied.clone();
            if let Some(field) = field.cast::<HtmlInputElement>() {
                transfer::copy(&field, Callback::from(move |done| copied.set(Some(done))));
            }
        })
    };
    let tell = dispatch.reform(|_: MouseEvent| Message::Share(ShareMessage::Transcript));
    let message = match (told.message("export-copied"), *copied) {
        (Some(id), _) => say(id),
        (None, None) => share.note.clone(),
        (None, Some(true)) => say("share-copied"),
        (None, Some(false)) => say("share-select"),
    };
    html! {
        <>
            if let Some(link) = &share.link {
                <input class="field mono" ref={field} readonly=true value={link.clone()} aria-label={say(label)}
                    onfocus={Callback::from(select)} />
            }
            <p class="sec" role="status">{ message }</p>
            if let Some(message) = &share.link_warning {
                <p class="sec">{ message }</p>
            }
            <p class="row-of">
                if share.link.is_some() {
                    <button class="btn pri" ref={button} onclick={copy}>{ say("share-copy") }</button>
                }
                if share.can_save {
                    <button class={classes!("btn", share.link.is_none().then_some("pri"))}
                        onclick={dispatch.reform(|_| Message::Share(ShareMessage::Save))}>{ say("share-save") }</button>
                    <button class="btn" onclick={tell}>{ say("export-copy") }</button>
                }
            </p>
        </>
    }
}

/// Selects all the text of a field when it gets the focus, so that it is copied whole.
pub fn select(event: FocusEvent) {
    if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
        field.select();
    }
}

#[derive(Properties, PartialEq)]
struct OpenRecordingProps {
    lang: Lang,
}

/// The controls that open a recording: a field for a link, and a file chooser.
#[component]
fn OpenRecording(OpenRecordingProps { lang }: &OpenRecordingProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let field = use_node_ref();
    let open = {
        let (field, dispatch) = (field.clone(), dispatch.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                dispatch.emit(Message::Share(ShareMessage::Open(field.value())));
            }
        })
    };
    html! {
        <>
            <textarea class="field mono" ref={field} rows="3" spellcheck="false" autocomplete="off" autocapitalize="off"
                aria-label={say("record-link")} aria-describedby="record-note" placeholder="#run=1.…" />
            <p class="row-of">
                <button class="btn" onclick={open}>{ say("record-open") }</button>
                <ChooseFiles label={say("record-file")} accept=".json,application/json" />
            </p>
        </>
    }
}
