//! The engine as a wasm program of its own: bytes in, bytes out. `www/engine.js` runs it, in a worker where it can.
//!
//! Unlike the page it does without wasm-bindgen, which reads and writes a whole program after each change: a fifth of
//! the wait, for four calls that take bytes. Their other side is `glue.js`. Natively there is nobody to call them.

#[cfg(any(target_arch = "wasm32", clippy))]
mod calls;
#[cfg(any(target_arch = "wasm32", clippy))]
mod host;

fn main() {
    #[cfg(any(target_arch = "wasm32", clippy))]
    host::connect();
}
