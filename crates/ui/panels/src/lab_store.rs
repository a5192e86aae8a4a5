//! The button with the open lab's name, and the list of all labs that it opens.
//!
//! The list holds the focus while it is open; Esc and a press beside it close it, and the focus goes back to
//! the button.

use crate::name_field::NameField;
use gloo_timers::callback::Timeout;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::focus::{trap_focus, use_focus};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::manual::ManualPage;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::lab_store::{BuiltInLabRow, LabListing, LabMenu, OwnLabRow};
use yew::prelude::*;

/// Properties of [`LabButton`].
#[derive(Properties, PartialEq)]
pub struct LabButtonProps {
    /// The open lab's name and, while the list is open, all labs.
    pub labs: Shared<LabMenu>,
    /// The language.
    pub lang: Lang,
}

fn send_on_click(dispatch: &Callback<Message>, msg: LabStoreMessage) -> Callback<MouseEvent> {
    dispatch.reform(move |_: MouseEvent| Message::LabStore(msg.clone()))
}

/// The button, and the list while it is open.
#[component]
pub fn LabButton(LabButtonProps { labs: lab_store, lang }: &LabButtonProps) -> Html {
    let dispatch = use_dispatch();
    let label = text(*lang, "lab-open", &[("name", lab_store.name.as_str().into())]);
    let unsaved = lab_store.unsaved.then(|| word(*lang, "storage-unsaved"));
    let label = unsaved.iter().fold(label, |label, unsaved| format!("{label}. {unsaved}"));
    let open = lab_store.list.is_some();
    html! {
        <div class="labs">
            <button class="labs-open" id="labs" aria-haspopup="dialog" aria-expanded={open.to_string()} aria-label={label}
                onclick={send_on_click(&dispatch, LabStoreMessage::List(!open))}>
                <span>{ &lab_store.name }</span>
                if let Some(unsaved) = unsaved { <b class="unsaved">{ unsaved }</b> }
                <IconView icon={Icon::Down} />
            </button>
            if let Some(list) = &lab_store.list {
                <LabList list={list.clone()} lang={*lang} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct LabListProps {
    list: LabListing,
    lang: Lang,
}

#[component]
fn LabList(LabListProps { list, lang }: &LabListProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let first = use_node_ref();
    use_focus(&first);
    // The list restores the focus when it closes, so the dialog opens after that, in a timeout.
    let open = |dialog| {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(Message::LabStore(LabStoreMessage::List(false)));
            let dispatch = dispatch.clone();
            Timeout::new(0, move || {
                dispatch.emit(Message::Page(PageMessage::Dialog(Some(dialog))))
            })
            .forget();
        })
    };
    let dialog_entry = |dialog, title: &str, description: &str| {
        html! {
            <button class="lab" onclick={open(dialog)}><b>{ say(title) }</b><span>{ say(description) }</span></button>
        }
    };
    let take = {
        let dispatch = dispatch.clone();
        Callback::from(move |files: Message| {
            dispatch.emit(Message::LabStore(LabStoreMessage::List(false)));
            dispatch.emit(files);
        })
    };
    let press = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "Escape" => {
                event.prevent_default();
                dispatch.emit(Message::LabStore(LabStoreMessage::List(false)));
            }
            _ => trap_focus(&event),
        })
    };
    html! {
        <>
            <div class="labs-behind" onclick={send_on_click(&dispatch, LabStoreMessage::List(false))} />
            <section class="labs-list" role="dialog" aria-modal="true" aria-label={say("lab-list")} onkeydown={press}>
                <div class="head">
                    <h2>{ say("labs-mine") }</h2>
                    { ManualPage::Playground.link(*lang) }
                    <button class="ib" ref={first} aria-label={say("close")} onclick={send_on_click(&dispatch, LabStoreMessage::List(false))}>
                        <IconView icon={Icon::Cross} />
                    </button>
                </div>
                <ul>{ for list.unreadable.iter().map(|item| unreadable(item, *lang, &dispatch)) }</ul>
                if list.own.is_empty() { <p class="mut">{ say("labs-none") }</p> }
                <ul>{ for list.own.iter().map(|lab| html! {
                    <SavedLabRow key={lab.id.0.to_string()} lab={lab.clone()} lang={*lang} />
                }) }</ul>
                if !list.deleted.is_empty() {
                    <details>
                        <summary>{ say("labs-gone") }</summary>
                        <ul>{ for list.deleted.iter().map(|lab| deleted_lab(lab, *lang, &dispatch)) }</ul>
                    </details>
                }
                { dialog_entry(Dialog::Lessons, "lesson-title", "lesson-entry-says") }
                <ChooseFiles class="lab" folder=true label={say("folder-entry")} description={say("folder-entry-says")} on_upload={take} />
                { dialog_entry(Dialog::Paste, "paste-door", "paste-entry-says") }
                <h2>{ say("labs-ready") }</h2>
                <ul>{ for list.built_in.iter().map(|lab| preset_lab(lab, &dispatch)) }</ul>
                { saved_data(*lang, &dispatch) }
                <p class="mut" id="storage-status" role="status">{ &list.storage }</p>
            </section>
        </>
    }
}

fn saved_data(lang: Lang, dispatch: &Callback<Message>) -> Html {
    let say = |id: &str| word(lang, id);
    let export = dispatch.reform(|_: MouseEvent| Message::Storage(StorageMessage::Export));
    let download = dispatch.reform(|_: MouseEvent| Message::Share(ShareMessage::Export));
    html! {
        <>
            <h2>{ say("storage-title") }</h2>
            <button class="lab" onclick={download}><b>{ say("export-open") }</b></button>
            <button class="lab" onclick={export}><b>{ say("storage-export") }</b><span>{ say("storage-export-says") }</span></button>
            <ChooseFiles class="lab" accept=".json" label={say("storage-import")} description={say("storage-import-says")} />
        </>
    }
}

/// Saved data that cannot be opened; a press downloads it.
fn unreadable((key, reason): &(String, String), lang: Lang, dispatch: &Callback<Message>) -> Html {
    let label = text(lang, "storage-download", &[("key", key.as_str().into())]);
    let key = key.clone();
    let onclick = dispatch
        .reform(move |_: MouseEvent| Message::Storage(StorageMessage::Download(key.clone())));
    html! { <li><button class="lab unreadable" {onclick}><b>{ label }</b><span>{ reason }</span></button></li> }
}

/// A deleted lab; a press brings it back.
fn deleted_lab(lab: &OwnLabRow, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let label = text(lang, "lab-restore", &[("name", lab.title.as_str().into())]);
    html! {
        <li key={lab.id.0.to_string()}>
            <button class="lab" onclick={send_on_click(dispatch, LabStoreMessage::Restore(lab.id))}><b>{ label }</b><span>{ &lab.description }</span></button>
        </li>
    }
}

fn preset_lab(lab: &BuiltInLabRow, dispatch: &Callback<Message>) -> Html {
    let name = lab.name;
    let onclick = dispatch
        .reform(move |_: MouseEvent| Message::Project(ProjectMessage::OpenLab(name.into())));
    html! {
        <li key={name}><button class="lab" {onclick}><b>{ &lab.title }</b><span>{ &lab.description }</span></button></li>
    }
}

#[derive(Properties, PartialEq)]
struct SavedLabProps {
    lab: OwnLabRow,
    lang: Lang,
}

#[component]
fn SavedLabRow(SavedLabProps { lab, lang }: &SavedLabProps) -> Html {
    let dispatch = use_dispatch();
    let naming = use_state(|| false);
    let named = {
        let (id, dispatch, naming) = (lab.id, dispatch.clone(), naming.clone());
        Callback::from(move |name: Option<String>| {
            naming.set(false);
            name.into_iter().for_each(|name| {
                dispatch.emit(Message::LabStore(LabStoreMessage::Rename(id, name)))
            });
        })
    };
    let on = |id: &str| text(*lang, id, &[("name", lab.title.as_str().into())]);
    let tool = |icon: Icon, id: &str, onclick: Callback<MouseEvent>| {
        let label = on(id);
        html! { <button class="ib" aria-label={label.clone()} title={label} {onclick}><IconView {icon} /></button> }
    };
    let name = {
        let naming = naming.clone();
        Callback::from(move |_: MouseEvent| naming.set(true))
    };
    let earlier = lab.earlier_runs.iter().map(|(run_ref, description)| {
        html! { <li><button class="lab" onclick={send_on_click(&dispatch, LabStoreMessage::OpenRun(*run_ref))}><span>{ description }</span></button></li> }
    });
    html! {
        <li>
            if *naming {
                <NameField label={word(*lang, "lab-name")} name={lab.title.clone()} on_done={named} />
            } else {
                <div class="lab-row">
                    <button class="lab" aria-current={lab.open.then_some("true")} onclick={send_on_click(&dispatch, LabStoreMessage::Open(lab.id))}>
                        <b>{ &lab.title }</b><span>{ &lab.description }</span>
                    </button>
                    { tool(Icon::Edit, "lab-rename", name) }
                    { tool(Icon::Copy, "lab-copy", send_on_click(&dispatch, LabStoreMessage::Copy(lab.id))) }
                    { tool(Icon::Trash, "lab-delete", send_on_click(&dispatch, LabStoreMessage::Delete(lab.id))) }
                </div>
            }
            if !lab.earlier_runs.is_empty() {
                <details><summary>{ word(*lang, "lab-earlier") }</summary><ul>{ for earlier }</ul></details>
            }
        </li>
    }
}
