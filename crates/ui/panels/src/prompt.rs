//! The console's prompt row: the command input, with the last reply above it.
//!
//! Keys typed here do not reach the page's shortcuts, except those that leave the field. `messages::console::edit`
//! implements the terminal's editing keys; this file calls it, because only the browser's field knows the cursor
//! position.

use crate::lines::text;
use crate::why;
use gloo_timers::callback::Timeout;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::command_preview::{CommandPreview, CommandPreviewState};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::value;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::transfer;
use slotlab_ui_protocol::messages::console::{PromptKey, edit};
use slotlab_ui_protocol::messages::why::error_of;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, ProjectMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, Panel};
use slotlab_ui_protocol::view::console::{Console, PromptSuggestion, PromptView};
use slotlab_ui_protocol::view::tip::TIP_CLASS;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Properties of [`Prompt`].
#[derive(Properties, PartialEq)]
pub(crate) struct PromptProps {
    /// The console's state, including the prompt and the typed line.
    pub(crate) console: Shared<Console>,
    /// The language.
    pub(crate) lang: Lang,
}

/// The prompt row.
#[component]
pub(crate) fn Prompt(PromptProps { console, lang }: &PromptProps) -> Html {
    let dispatch = use_dispatch();
    let entry = &console.prompt;
    let say = |id: &str| word(*lang, id);
    let shown = console.open && console.tab == ConsoleTab::Cli;
    let toggle = if shown {
        Message::Page(PageMessage::TogglePanel(Panel::Console))
    } else {
        Message::Console(ConsoleMessage::ShowTab(ConsoleTab::Cli))
    };
    let more =
        dispatch.reform(|_: MouseEvent| Message::Console(ConsoleMessage::ShowTab(ConsoleTab::Cli)));
    let error = entry
        .last_output
        .iter()
        .rfind(|line| line.class == TIP_CLASS || error_of(&line.text()).is_some());
    html! {
        <div class={classes!("prompt-row", shown.then_some("below-output"))}>
            <CommandPreview lang={*lang} />
            // The reply's space is always reserved, so that a reply does not move the stage.
            <div class="answer">
                <div role="log">{ for entry.last_output.iter().map(|line| html! { <p>{ text(line) }</p> }) }</div>
                { for error.filter(|_| !shown).map(why::button_for_line) }
                if entry.has_more_output && !shown { <button class="btn" onclick={more}>{ say("shell-more") }</button> }
            </div>
            <div class="type">
                <Field console={console.clone()} lang={*lang} />
                <span class="keys-in">{ for entry.focused_hints.iter().map(hint) }</span>
                <span class="keys-out">{ for entry.unfocused_hints.iter().map(hint) }</span>
                <button class="ib" aria-expanded={shown.to_string()} aria-label={say("shell-open")} title={say("shell-open")}
                    onclick={dispatch.reform(move |_| toggle.clone())}>
                    <IconView icon={if shown { Icon::Down } else { Icon::Up }} />
                </button>
            </div>
            // Displayed above the field, but after it in the DOM, so that the field comes first in the tab order.
            if let Some(choice) = &entry.suggestion { { unreachable_choices(choice, &dispatch) } }
            <TouchKeys lang={*lang} command_summary={entry.command_summary.clone()} playing={entry.playing} />
        </div>
    }
}

/// The choices when a node does not reply: continue without it, or open a shell inside it.
fn unreachable_choices(choice: &PromptSuggestion, dispatch: &Callback<Message>) -> Html {
    let on_continue = if choice.resumes_playback {
        play(dispatch)
    } else {
        dispatch.reform(|_| Message::Console(ConsoleMessage::Press(PromptKey::AcceptSuggestion)))
    };
    html! {
        <div class="choice">
            <span>{ &choice.reason }</span>
            if let Some((name, line)) = choice.container_access.clone() {
                <button class="btn" title={line.clone()} onclick={enter_container(dispatch, line)}>
                    { name }
                </button>
            }
            <button class="btn pri" onclick={on_continue}>{ &choice.label }</button>
        </div>
    }
}

/// Toggles playback and focuses the prompt, so that Enter can retry after a failover. A touch does not focus it,
/// because a phone's keyboard would hide the failover.
fn play(dispatch: &Callback<Message>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event| {
        dispatch.emit(Message::Playback(PlaybackMessage::TogglePlay));
        if !browser::is_touch(&event) {
            dispatch.emit(Message::Console(ConsoleMessage::FocusPrompt));
        }
    })
}

/// Runs the command that enters a container, and focuses the prompt.
fn enter_container(dispatch: &Callback<Message>, line: String) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.emit(Message::Console(ConsoleMessage::RunLine(line.clone())));
        dispatch.emit(Message::Console(ConsoleMessage::FocusPrompt));
    })
}

fn hint((key, summary): &(&'static str, String)) -> Html {
    html! { <span><kbd>{ *key }</kbd>{ " " }{ summary }</span> }
}

#[component]
fn Field(PromptProps { console, lang }: &PromptProps) -> Html {
    let dispatch = use_dispatch();
    let entry = &console.prompt;
    let previews = use_context::<CommandPreviewState>();
    // Closes the command preview, which covers the field.
    let uncover = Callback::from(move |()| previews.iter().for_each(CommandPreviewState::close));
    use_effect_with(entry.line.clone(), {
        let uncover = uncover.clone();
        move |_| uncover.emit(())
    });
    let press = on_key(console.clone(), dispatch.clone());
    let field = use_node_ref();
    use_effect_with((field.clone(), entry.line.clone()), |(field, line)| {
        // A browser scrolls to the cursor during typing, but not when the value is set by code.
        let Some(field) = field.cast::<HtmlInputElement>().filter(|_| !line.is_empty()) else {
            return;
        };
        if field.selection_start() == Ok(Some(line.encode_utf16().count() as u32)) {
            field.set_scroll_left(field.scroll_width());
        }
    });
    let typed =
        dispatch.reform(|event: InputEvent| Message::Console(ConsoleMessage::Input(value(&event))));
    // A single-line field drops line breaks, so the pasted text (commands, or the output of `CLUSTER NODES`) is sent to
    // the engine directly.
    let paste = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| {
            let Some(text) =
                transfer::pasted_text(&event).filter(|text| !send_lines(&event, text, &dispatch))
            else {
                return;
            };
            let (dispatch, before) =
                (dispatch.clone(), event.target_unchecked_into::<HtmlInputElement>().value());
            // The timeout fires after the browser has inserted the text.
            Timeout::new(0, move || {
                dispatch.emit(Message::Project(ProjectMessage::PasteInPrompt { text, before }))
            })
            .forget();
        })
    };
    use_effect_with((field.clone(), dispatch.clone()), |(field, dispatch)| {
        listen_for_insertions(field, dispatch.clone())
    });
    html! {
        <label class="line">
            if !entry.node.is_empty() { <b>{ &entry.node }</b> }
            <span class="prompt">{ prompt(&entry.prompt) }</span>
            <span class="typed">
                if !entry.hint.is_empty() {
                    <span class="hint" aria-hidden="true"><i>{ &entry.line }</i>{ &entry.hint }</span>
                }
                <input id="cli" ref={field} onfocus={uncover.reform(|_| ())} aria-label={word(*lang, "command-line")} aria-describedby="cli-does" autocomplete="off" autocapitalize="off"
                    autocorrect="off" spellcheck="false" enterkeyhint="send" disabled={!entry.has_server}
                    placeholder={entry.placeholder.clone()} value={entry.line.clone()} oninput={typed} onpaste={paste} onkeydown={press} />
            </span>
            <span class="does" id="cli-does">{ &entry.command_summary }</span>
        </label>
    }
}

fn on_key(console: Shared<Console>, dispatch: Callback<Message>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if let Some(msg) = key_message(&event, &console.prompt) {
            event.prevent_default();
            event.stop_propagation();
            dispatch.emit(msg);
        }
    })
}

/// Renders a `host:port` prompt so that a narrow page can hide the host. Other text, such as a question, is unchanged.
fn prompt(text: &str) -> Html {
    match text.rsplit_once(':').filter(|(host, _)| !host.contains(' ')) {
        Some((host, port)) => html! { <><span class="host">{ host }{ ":" }</span>{ port }</> },
        None => html! { text },
    }
}

/// The message for a key pressed in the field, or `None` to leave the key to the browser.
fn key_message(event: &KeyboardEvent, prompt_view: &PromptView) -> Option<Message> {
    if event.is_composing() && !event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let field = event.target_dyn_into::<HtmlInputElement>()?;
    let line = field.value();
    if event.ctrl_key() {
        return ctrl_key_message(event, &field, prompt_view);
    }
    Some(match event.key().as_str() {
        "Enter" => {
            // Clear the field at once: the next letter may arrive before the engine's reply.
            field.set_value("");
            Message::Console(ConsoleMessage::Submit)
        }
        "ArrowUp" => Message::Console(ConsoleMessage::Press(PromptKey::Older)),
        "ArrowDown" => Message::Console(ConsoleMessage::Press(PromptKey::Newer)),
        "ArrowRight" if prompt_view.is_searching => {
            Message::Console(ConsoleMessage::Press(PromptKey::AcceptMatch))
        }
        "ArrowRight" if line.is_empty() && !prompt_view.suggested_command.is_empty() => {
            Message::Console(ConsoleMessage::Input(prompt_view.suggested_command.clone()))
        }
        "Tab" if prompt_view.is_searching => {
            Message::Console(ConsoleMessage::Press(PromptKey::AcceptMatch))
        }
        "Tab" if !event.shift_key() && !line.is_empty() => {
            Message::Console(ConsoleMessage::Press(PromptKey::Complete))
        }
        "Escape" if prompt_view.is_searching => {
            Message::Console(ConsoleMessage::Press(PromptKey::CancelSearch))
        }
        "Escape" => {
            event.prevent_default();
            browser::focus("stage");
            return None;
        }
        _ => return None,
    })
}

/// Handles a terminal's Ctrl shortcuts.
fn ctrl_key_message(
    event: &KeyboardEvent,
    field: &HtmlInputElement,
    prompt_view: &PromptView,
) -> Option<Message> {
    let line = field.value();
    let at = |end: Result<Option<u32>, _>| end.ok().flatten().unwrap_or(0) as usize;
    let (from, to) = (at(field.selection_start()), at(field.selection_end()));
    match slotlab_ui_kit::keyboard::name(event).as_str() {
        // With a selection, Ctrl+C copies instead.
        "c" if from == to => Some(Message::Console(ConsoleMessage::Press(PromptKey::Interrupt))),
        // At the start of the line Ctrl+A would do nothing, so let the browser select the line.
        "a" if to == 0 => None,
        "d" if line.is_empty() => {
            Some(Message::Console(ConsoleMessage::Press(PromptKey::EndOfInput)))
        }
        "l" => Some(Message::Console(ConsoleMessage::Press(PromptKey::Clear))),
        // A second Ctrl+R with an empty search is left to the browser, which reloads the page.
        "r" if !(prompt_view.is_searching && line.is_empty()) => {
            Some(Message::Console(ConsoleMessage::Press(PromptKey::Search)))
        }
        key => {
            let key = key.chars().next().filter(|_| key.len() == 1)?;
            let char_count = |units: usize| {
                String::from_utf16_lossy(&line.encode_utf16().take(units).collect::<Vec<u16>>())
                    .chars()
                    .count()
            };
            let (line, cursor) = edit(&line, char_count(to), key)?;
            let units: usize = line.chars().take(cursor).map(char::len_utf16).sum();
            field.set_value(&line);
            // This cannot fail: the offset is within the field's text.
            let _ = field.set_selection_range(units as u32, units as u32);
            Some(Message::Console(ConsoleMessage::Input(line)))
        }
    }
}

#[derive(Properties, PartialEq)]
struct TouchKeysProps {
    lang: Lang,
    /// A description of the typed command, for which the field has no room.
    command_summary: String,
    playing: bool,
}

/// Buttons for the keys that a phone's keyboard lacks. They appear while the field has the focus and do not take it.
/// They cover the play button, so they include their own: a user who typed while paused in the past could not otherwise
/// resume.
#[component]
fn TouchKeys(TouchKeysProps { lang, command_summary: does, playing }: &TouchKeysProps) -> Html {
    let dispatch = use_dispatch();
    let key = |label: Html, name: &str, msg: Message| {
        let hold = Callback::from(|event: PointerEvent| event.prevent_default());
        let press = dispatch.reform(move |_: MouseEvent| msg.clone());
        html! {
            <button class="btn" aria-label={word(*lang, name)} onpointerdown={hold}
                onmousedown={|event: MouseEvent| event.prevent_default()} onclick={press}>{ label }</button>
        }
    };
    let (icon, play) = if *playing { (Icon::Pause, "go-pause") } else { (Icon::Play, "go-play") };
    html! {
        <div class={classes!("touch-keys", (!playing).then_some("stands"))}>
            if !does.is_empty() { <span class="does" aria-hidden="true">{ does }</span> }
            { key(html! { "Tab" }, "shell-key-tab", Message::Console(ConsoleMessage::Press(PromptKey::Complete))) }
            { key(html! { <IconView icon={Icon::Up} /> }, "shell-key-older", Message::Console(ConsoleMessage::Press(PromptKey::Older))) }
            { key(html! { <IconView icon={Icon::Down} /> }, "shell-key-newer", Message::Console(ConsoleMessage::Press(PromptKey::Newer))) }
            { key(html! { "Ctrl C" }, "shell-key-interrupt", Message::Console(ConsoleMessage::Press(PromptKey::Interrupt))) }
            { key(html! { <IconView {icon} /> }, play, Message::Playback(PlaybackMessage::TogglePlay)) }
        </div>
    }
}

/// Sends a text of several lines in place of putting it into the field; false if it has only one.
fn send_lines(event: &Event, text: &str, dispatch: &Callback<Message>) -> bool {
    let field = event
        .target_dyn_into::<HtmlInputElement>()
        .filter(|_| text.trim_end().contains(['\n', '\r']));
    let Some(field) = field else { return false };
    event.prevent_default();
    let cursor = field.selection_start().ok().flatten().map_or(usize::MAX, |start| start as usize);
    let before =
        String::from_utf16_lossy(&field.value().encode_utf16().take(cursor).collect::<Vec<_>>());
    dispatch
        .emit(Message::Project(ProjectMessage::PasteInPrompt { text: text.to_owned(), before }));
    true
}

/// Listens for `beforeinput`, because a phone's keyboard inserts the clipboard without a paste event. Returns a
/// function that removes the listener.
fn listen_for_insertions(field: &NodeRef, dispatch: Callback<Message>) -> impl FnOnce() + use<> {
    let listener = Closure::<dyn Fn(InputEvent)>::new(move |event: InputEvent| {
        send_lines(&event, &event.data().unwrap_or_default(), &dispatch);
    });
    let field = field.get();
    if let Some(field) = &field {
        _ = field
            .add_event_listener_with_callback("beforeinput", listener.as_ref().unchecked_ref());
    }
    move || {
        if let Some(field) = field {
            _ = field.remove_event_listener_with_callback(
                "beforeinput",
                listener.as_ref().unchecked_ref(),
            );
        }
    }
}
