//! The engine as a separate wasm program that exchanges bytes with the page. `www/engine.js` runs it, in a Web Worker
//! where possible.
//!
//! Unlike the page it does not use wasm-bindgen, which rewrites the whole program after each change. That would take a
//! fifth of the rebuild time, for a few calls that only pass bytes. `glue.js` is the JavaScript side of those calls. A
//! native build does nothing.

#[cfg(any(target_arch = "wasm32", clippy))]
mod calls;
#[cfg(any(target_arch = "wasm32", clippy))]
mod host;

fn main() {
    #[cfg(any(target_arch = "wasm32", clippy))]
    host::connect();
}
