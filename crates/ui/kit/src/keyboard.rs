//! Turns key events into requests for the engine, for the shortcuts that work everywhere on the page.
//!
//! They work only while no text field has the focus. Letters and brackets need Alt, so that text which is typed outside
//! the prompt never injects a fault or opens an editor. `view::keymap` decides what each key currently
//! does.

use crate::browser;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, Request, UndoMessage};
use slotlab_ui_protocol::view::actions;
use slotlab_ui_protocol::view::keymap::Keymap;
use web_sys::KeyboardEvent;

/// The shortcuts that the help lists: the keys, and the message ID of their description.
pub const SHORTCUTS: &[(&[&str], &str)] = &[
    (&["Space"], "key-play"),
    (&[",", "."], "key-step"),
    (&["<", ">"], "key-event"),
    (&["Home"], "key-start"),
    (&["End"], "key-now"),
    (&["Alt B"], "key-lane"),
    (&["-", "="], "key-speed"),
    (&["1–6"], "key-views"),
    (&["Tab"], "key-tab"),
    (&["←", "→"], "key-arrows"),
    (&["Enter"], "key-select"),
    (&["Menu"], "key-menu"),
    (&["Alt K"], "key-kill"),
    (&["Alt P"], "key-pause-node"),
    (&["Alt R"], "key-restart"),
    (&["Alt I"], "key-isolate"),
    (&["Alt [", "Alt ]"], "key-panels"),
    (&["/"], "key-find"),
    (&["`"], "key-console"),
    (&["A–Z"], "key-command"),
    (&["Alt L"], "key-line"),
    (&["Alt H"], "key-heal"),
    (&["?"], "key-help"),
    (&["Esc"], "key-close"),
    (&["PgDn", "PgUp"], "key-present"),
    (&["Ctrl Z", "Ctrl Y"], "key-undo"),
];

/// The request for a key press, if any. A text field keeps its keys, and a button keeps Space and Enter.
pub fn request_for_key(event: &KeyboardEvent, keymap: &Keymap) -> Option<Request> {
    // AltGr, which types a character, arrives as Ctrl and Alt.
    if event.default_prevented() || event.alt_key() && (event.ctrl_key() || event.meta_key()) {
        return None;
    }
    if event.ctrl_key() || event.meta_key() {
        // A text field with text in it has an undo of its own.
        return undo(event).filter(|_| !browser::has_typed_text()).map(Request::Message);
    }
    let key = name(event);
    if needs_alt(&key) != event.alt_key() {
        return None;
    }
    // A presenter's remote control works wherever the focus is.
    let is_for_field = browser::is_typing() && !matches!(&*key, "Escape" | "PageDown" | "PageUp");
    // A button handles these keys itself, except that Enter on the partition tool's button finishes the line.
    let presses_button = key == " " || (key == "Enter" && !browser::focus_matches(".line-tool"));
    if is_for_field
        || (browser::is_button_focused() && presses_button)
        || (key == "Enter" && browser::focus_matches("a[href]"))
    {
        return None;
    }
    if key == "`" {
        return Some(Request::Message(Message::Console(ConsoleMessage::FocusPrompt)));
    }
    // A node's shortcut acts only on the focused node.
    let node = browser::node_in_focus().filter(|_| actions::is_node_shortcut(&key));
    keymap.get(&key).map(Request::Message).or_else(|| Some(Request::NodeKey { node: node?, key }))
}

fn needs_alt(key: &str) -> bool {
    is_letter(key) || key == "[" || key == "]"
}

fn is_letter(key: &str) -> bool {
    matches!(key.as_bytes(), [letter] if letter.is_ascii_alphabetic())
}

/// Whether an otherwise unbound key is the first letter of a command. Users start typing without focusing the prompt,
/// and the rest of their line would otherwise trigger shortcuts that pause time or open a card.
pub fn begins_a_command(event: &KeyboardEvent) -> bool {
    let is_plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
    let is_taken = event.default_prevented()
        || browser::is_typing()
        || browser::focus_matches("[aria-modal=true], [aria-modal=true] *");
    is_letter(&name(event)) && is_plain && !is_taken
}

/// The name of the pressed key. If it types no ASCII character, as with a Korean or Cyrillic layout or with Option on a
/// Mac, this is the character at its position on a US keyboard.
pub fn name(event: &KeyboardEvent) -> String {
    let (key, code) = (event.key(), event.code());
    if key.is_ascii() && !matches!(&*key, "Process" | "Dead") {
        return key;
    }
    match (&*code, event.shift_key()) {
        ("BracketLeft", _) => "[",
        ("BracketRight", _) => "]",
        ("Backquote", _) => "`",
        ("Comma", false) => ",",
        ("Comma", true) => "<",
        ("Period", false) => ".",
        ("Period", true) => ">",
        _ => code.trim_start_matches("Key"),
    }
    .to_ascii_lowercase()
}

/// The message for Ctrl or ⌘ plus this key: undo or redo.
pub fn undo(event: &KeyboardEvent) -> Option<Message> {
    match (name(event).to_ascii_lowercase().as_str(), event.shift_key()) {
        ("z", false) => Some(Message::Undo(UndoMessage::Undo)),
        ("z", true) | ("y", false) => Some(Message::Undo(UndoMessage::Redo)),
        _ => None,
    }
}
