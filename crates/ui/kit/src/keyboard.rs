//! Turns key events into requests for the engine, for the shortcuts that work everywhere on the page.
//!
//! Single letters work only while no text field has the focus. `app::view::keymap` decides what each key currently
//! does.

use crate::browser;
use slotlab_protocol::Down;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::actions;
use slotlab_protocol::view::keymap::Keymap;
use web_sys::KeyboardEvent;

/// The shortcuts that the help lists: the keys, and the message ID of their description.
pub const SHORTCUTS: &[(&[&str], &str)] = &[
    (&["Space"], "key-play"),
    (&[",", "."], "key-step"),
    (&["<", ">"], "key-event"),
    (&["Home"], "key-start"),
    (&["End"], "key-now"),
    (&["B"], "key-lane"),
    (&["-", "="], "key-speed"),
    (&["1–6"], "key-views"),
    (&["Tab"], "key-tab"),
    (&["←", "→"], "key-arrows"),
    (&["Enter"], "key-select"),
    (&["Menu"], "key-menu"),
    (&["K"], "key-kill"),
    (&["P"], "key-pause-node"),
    (&["R"], "key-restart"),
    (&["I"], "key-isolate"),
    (&["[", "]"], "key-panels"),
    (&["/"], "key-find"),
    (&["`"], "key-console"),
    (&["A–Z"], "key-command"),
    (&["L"], "key-line"),
    (&["H"], "key-heal"),
    (&["?"], "key-help"),
    (&["Esc"], "key-close"),
    (&["PgDn", "PgUp"], "key-present"),
    (&["Ctrl Z", "Ctrl Y"], "key-undo"),
];

#[doc(hidden)]
pub use self::SHORTCUTS as TABLE;

/// The request for a key press, if any. A text field keeps its keys, and a button keeps Space and Enter.
pub fn pressed(event: &KeyboardEvent, keymap: &Keymap) -> Option<Down> {
    if event.default_prevented() || event.alt_key() {
        return None;
    }
    if event.ctrl_key() || event.meta_key() {
        // A text field with text in it has an undo of its own.
        return undo(event).filter(|_| !browser::is_writing()).map(Down::Msg);
    }
    let key = name(event);
    // A presenter's remote control works wherever the focus is.
    let typing = browser::is_typing() && !matches!(&*key, "Escape" | "PageDown" | "PageUp");
    // A button handles these keys itself, except that Enter on the partition tool's button finishes the line.
    let presses = key == " " || (key == "Enter" && !browser::focus_matches(".line-tool"));
    if typing
        || (browser::on_button() && presses)
        || (key == "Enter" && browser::focus_matches("a[href]"))
    {
        return None;
    }
    if key == "`" {
        return Some(Down::Msg(Msg::Prompt));
    }
    // A node's shortcut acts only on the focused node.
    let node = browser::node_in_focus().filter(|_| actions::is_key(&key));
    keymap.get(&key).map(Down::Msg).or_else(|| Some(Down::NodeKey { node: node?, key }))
}

/// Whether an otherwise unbound key is the first letter of a command. Users start typing without focusing the prompt,
/// and the rest of their line would otherwise trigger shortcuts that pause time, open a card or restart a node.
pub fn begins_a_command(event: &KeyboardEvent) -> bool {
    let key = name(event);
    let is_letter = matches!(key.as_bytes(), [letter] if letter.is_ascii_alphabetic());
    let is_plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
    let is_taken = event.default_prevented()
        || browser::is_typing()
        || browser::focus_matches("[aria-modal=true], [aria-modal=true] *")
        || actions::is_key(&key) && browser::focus_matches(".menu, .menu *");
    is_letter && is_plain && !is_taken
}

/// The name of the pressed key. With a Hangul layout, the physical key determines the Latin letter.
pub fn name(event: &KeyboardEvent) -> String {
    match event.key() {
        key if key.is_ascii() => key,
        _ => event.code().trim_start_matches("Key").to_ascii_lowercase(),
    }
}

/// The message for Ctrl or ⌘ plus this key: undo or redo.
pub fn undo(event: &KeyboardEvent) -> Option<Msg> {
    match (name(event).to_ascii_lowercase().as_str(), event.shift_key()) {
        ("z", false) => Some(Msg::Undo),
        ("z", true) | ("y", false) => Some(Msg::Redo),
        _ => None,
    }
}
