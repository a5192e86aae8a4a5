//! The file editor: a plain `<textarea>` on top of a syntax-highlighted copy of the same lines.
//!
//! The textarea holds the text, so the keyboard, screen readers and undo work as usual; the copy behind it has the
//! colours and the marked lines. Both share one grid cell and one font. Enter and Tab insert indentation (see
//! `indent`), so Esc is the key that leaves the field.

use crate::indent::{self, TextEdit};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{Message, ProjectMessage};
use slotlab_ui_protocol::view::files_panel::{FilesPanelView, SourceLine};
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Properties of [`Editor`].
#[derive(Properties, PartialEq)]
pub(crate) struct EditorProps {
    /// The state of the files panel, including the open file.
    pub(crate) panel: Shared<FilesPanelView>,
    /// The language.
    pub(crate) lang: Lang,
}

/// A line's height in pixels, as in the style sheet.
const LINE_HEIGHT: i32 = 20;

/// The editor.
#[component]
pub(crate) fn Editor(EditorProps { panel: rail, lang }: &EditorProps) -> Html {
    let dispatch = use_dispatch();
    let frame = use_node_ref();
    {
        let frame = frame.clone();
        use_effect_with((rail.open.clone(), rail.line), move |(_, line)| {
            if let Some(frame) = frame.cast::<HtmlElement>() {
                let line = i32::try_from(*line).unwrap_or(0);
                frame.set_scroll_top((line - 4).max(0) * LINE_HEIGHT);
            }
        });
    }
    let edit = {
        let file = rail.open.clone();
        dispatch.reform(move |event: InputEvent| {
            Message::Project(ProjectMessage::Edit { file: file.clone(), text: value(&event) })
        })
    };
    let press = press(rail.open.clone(), dispatch.clone());
    let label = text(*lang, "editor", &[("file", rail.open.as_str().into())]);
    let lines = rail.lines.len().max(1);
    html! {
        <>
        <div class="ed" ref={frame}>
            <ol class="gutter" aria-hidden="true">{ for rail.lines.iter().zip(1..).map(gutter_line) }</ol>
            <div class="sheetlike">
                <pre aria-hidden="true">{ for rail.lines.iter().map(highlighted_line) }</pre>
                <textarea key={rail.open.clone()} id="file-text" class={classes!(rail.lines.is_empty().then_some("plain"))}
                    aria-label={label} aria-describedby="ed-says" onkeydown={press} spellcheck="false" autocapitalize="off" autocomplete="off"
                    wrap="off" rows={lines.to_string()} value={rail.text.clone()} oninput={edit} />
            </div>
        </div>
        <p class="ed-says" id="ed-says">
            if !rail.readers_note.is_empty() { <span>{ &rail.readers_note }</span> }
            <span class="keys">{ word(*lang, "editor-keys") }</span>
        </p>
        if let Some(spread) = &rail.apply_to_others {
            <p class="ed-spread">
                <button class="btn" onclick={dispatch.reform(|_: MouseEvent| Message::Project(ProjectMessage::Files(FileChange::ApplyToOthers)))}>{ &spread.label }</button>
                <code>{ &spread.settings }</code>
            </p>
        }
        </>
    }
}

/// The key handler: Enter and Tab indent, and Esc moves the focus to the diagnostics below the field.
fn press(file: String, dispatch: Callback<Message>) -> Callback<KeyboardEvent> {
    let is_yaml = file.ends_with(".yml") || file.ends_with(".yaml");
    Callback::from(move |event: KeyboardEvent| {
        // Ignore shortcuts, and keys that belong to an IME composition.
        let is_ignored =
            event.ctrl_key() || event.meta_key() || event.alt_key() || event.is_composing();
        let Some(field) = event.target_dyn_into::<HtmlTextAreaElement>().filter(|_| !is_ignored)
        else {
            return;
        };
        let or_zero = |or_zero: Option<u32>| or_zero.unwrap_or_default();
        let selected = (
            or_zero(field.selection_start().ok().flatten()),
            or_zero(field.selection_end().ok().flatten()),
        );
        let edit = match event.key().as_str() {
            "Enter" => Some(indent::enter(&field.value(), selected, is_yaml)),
            "Tab" => indent::tab(&field.value(), selected, event.shift_key()),
            "Escape" => {
                browser::focus("remarks");
                None
            }
            _ => return,
        };
        event.prevent_default();
        // An edit that the browser typed fires an input event; any other must be sent here.
        if edit.is_some_and(|edit| !apply_edit(&field, &edit)) {
            dispatch.emit(Message::Project(ProjectMessage::Edit {
                file: file.clone(),
                text: field.value(),
            }));
        }
    })
}

/// Applies the edit to the field. Returns `true` if the browser typed it, and `false` if it was set directly.
fn apply_edit(field: &HtmlTextAreaElement, edit: &TextEdit) -> bool {
    // These calls cannot fail: the field exists and the offsets come from its own text.
    let _ = field.set_selection_range(edit.from, edit.to);
    let typed = browser::type_text(&edit.text);
    if !typed {
        let _ = field.set_range_text(&edit.text);
    }
    let _ = field.set_selection_range(edit.selected.0, edit.selected.1);
    typed
}

fn gutter_line((line, number): (&SourceLine, usize)) -> Html {
    html! {
        <li class={line.severity}>
            if !line.severity.is_empty() {
                <IconView icon={if line.severity == "hint" { Icon::Info } else { Icon::Warning }} />
            }
            { number }
        </li>
    }
}

fn highlighted_line(line: &SourceLine) -> Html {
    html! {
        <span class={line.severity}>
            { for line.spans.iter().map(|(class, piece)| html! { <span class={*class}>{ piece }</span> }) }
        </span>
    }
}
