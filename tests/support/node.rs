//! What a program needs that runs as wasm in Node: a way to print, and words.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = console, js_name = log)]
    pub(crate) fn print(line: &str);
}

/// The first thing in `main`.
pub(crate) fn begin() {
    std::panic::set_hook(Box::new(|panic| print(&panic.to_string())));
    slotlab::say::fetch_with(slotlab::say::built_in);
}
