//! The project's files as tabs, and the toolbar that creates, uploads, renames and deletes files.

use crate::name_field::NameField;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::view::files_panel::{FileTab, FilesPanelView};
use yew::prelude::*;

/// Properties of [`FileTabs`] and [`FileTools`].
#[derive(Properties, PartialEq)]
pub(crate) struct FilesProps {
    /// The state of the files panel, including the list of files.
    pub(crate) panel: Shared<FilesPanelView>,
    /// The language.
    pub(crate) lang: Lang,
}

/// The purpose of the path field: closed, naming a new file, or renaming the open file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PathFieldMode {
    Closed,
    New,
    Rename,
}

/// The tabs.
#[component]
pub(crate) fn FileTabs(FilesProps { panel: rail, lang }: &FilesProps) -> Html {
    let dispatch = use_dispatch();
    let list = use_node_ref();
    use_effect_with((list.clone(), rail.open.clone()), |(list, _)| scroll_to_selected(list));
    html! {
        <div class="files" ref={list} role="tablist" aria-label={word(*lang, "files")}>
            { for rail.files.iter().map(|file| tab(file, *lang, &dispatch)) }
        </div>
    }
}

/// Brings the open file's tab into view, without scrolling the page.
fn scroll_to_selected(list: &NodeRef) {
    let Some(list) = list.cast::<web_sys::Element>() else { return };
    let Ok(Some(tab)) = list.query_selector("[aria-selected=true]") else { return };
    let tab = tab.get_bounding_client_rect();
    let list_rect = list.get_bounding_client_rect();
    let dy = (tab.bottom() - list_rect.bottom()).max(0.0) + (tab.top() - list_rect.top()).min(0.0);
    let dx = (tab.right() - list_rect.right()).max(0.0) + (tab.left() - list_rect.left()).min(0.0);
    list.scroll_by_with_x_and_y(dx, dy);
}

/// The toolbar that creates, uploads, renames and deletes files.
#[component]
pub(crate) fn FileTools(FilesProps { panel: rail, lang }: &FilesProps) -> Html {
    let dispatch = use_dispatch();
    let naming = use_state(|| PathFieldMode::Closed);
    let begin = |what: PathFieldMode| {
        let naming = naming.clone();
        Callback::from(move |_: MouseEvent| naming.set(what))
    };
    let done = {
        let (naming, dispatch, from) = (naming.clone(), dispatch.clone(), rail.open.clone());
        Callback::from(move |path: Option<String>| {
            let is_new = *naming == PathFieldMode::New;
            naming.set(PathFieldMode::Closed);
            if let Some(path) = path {
                let rename = |to| FileChange::Rename { from: from.clone(), to };
                let change = if is_new { FileChange::New(path) } else { rename(path) };
                dispatch.emit(Message::Project(ProjectMessage::Files(change)));
            }
        })
    };
    let name = if *naming == PathFieldMode::Rename { rail.open.clone() } else { String::new() };
    let open = rail.open.clone();
    let delete = dispatch.reform(move |_: MouseEvent| {
        Message::Project(ProjectMessage::Files(FileChange::Delete(open.clone())))
    });
    let on = |id: &str| text(*lang, id, &[("name", rail.open.as_str().into())]);
    html! {
        <div class="file-tools">
            if *naming == PathFieldMode::Closed {
                { tool(Icon::Plus, word(*lang, "file-new"), begin(PathFieldMode::New)) }
                <ChooseFiles label={word(*lang, "file-add")} multiple=true />
                if !rail.open.is_empty() {
                    { tool(Icon::Edit, on("file-rename"), begin(PathFieldMode::Rename)) }
                    { tool(Icon::Trash, on("file-delete"), delete) }
                }
            } else {
                <NameField label={word(*lang, "file-path")} {name} on_done={done} />
            }
        </div>
    }
}

fn tool(icon: Icon, label: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button class="ib" aria-label={label.clone()} title={label} {onclick}><IconView {icon} /></button> }
}

fn tab(file: &FileTab, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let path = file.path.clone();
    let onclick = dispatch
        .reform(move |_: MouseEvent| Message::Project(ProjectMessage::OpenFile(path.clone())));
    html! {
        <button role="tab" key={file.path.clone()} aria-selected={file.open.to_string()} {onclick}>
            <IconView icon={Icon::File} />
            <code>{ &file.path }</code>
            if let Some((count, severity)) = file.diagnostics {
                <span class={classes!("count", severity_style(severity).1)}>
                    <IconView icon={severity_style(severity).0} />{ text(lang, "file-remarks", &[("count", count.into())]) }
                </span>
            }
        </button>
    }
}

/// The icon and the CSS class for a diagnostic's severity.
pub(super) fn severity_style(severity: &str) -> (Icon, &'static str) {
    match severity {
        "error" => (Icon::Stop, "bad"),
        "warning" => (Icon::Warning, "wrn"),
        _ => (Icon::Info, "mut"),
    }
}
