//! Sets up a benchmark that runs as wasm under Node.js: printing, panic messages and localized text.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = console, js_name = log)]
    pub(crate) fn print(line: &str);
}

/// Installs the panic hook and the built-in locale texts. Call it first in `main`.
pub(crate) fn begin() {
    std::panic::set_hook(Box::new(|panic| print(&panic.to_string())));
    slotlab_common::i18n::fetch_with(slotlab_common::i18n::built_in);
}
