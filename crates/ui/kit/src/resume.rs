//! What an embed keeps across a reload, through `www/resume.js`.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(raw_module = "../www/resume.js")]
extern "C" {
    /// Keeps an embed's lab for a reload; an empty text removes it. Returns false if the browser refuses.
    #[wasm_bindgen(js_name = rememberLab)]
    pub fn remember_lab(text: &str, is_scripted: bool) -> bool;
    /// The lab from before a reload of the page around the frame.
    #[wasm_bindgen(js_name = savedLab)]
    pub(crate) fn saved_lab() -> Option<String>;
    /// The lab from before the frame reloaded itself.
    #[wasm_bindgen(js_name = resumedLab)]
    pub(crate) fn resumed_lab() -> Option<String>;
    /// Discards an embed's lab, and reloads its frame.
    #[wasm_bindgen(js_name = startOver)]
    pub fn start_over();
    /// Notes whether a reload would lose work that could not be saved.
    #[wasm_bindgen(js_name = noteUnsavedWork)]
    pub fn note_unsaved_work(has_unsaved: bool);
    /// Notes the options that bring a figure back to its present state.
    #[wasm_bindgen(js_name = rememberOptions)]
    pub fn remember_options(query: &str);
    /// Notes that a reload of an embed's frame would lose its work.
    #[wasm_bindgen(js_name = noteUnlinkableWork)]
    pub fn note_unlinkable_work();
}
