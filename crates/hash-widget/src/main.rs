//! A small wasm program that computes hash slots and key layouts with the engine's own functions, for the standalone
//! hashing widget (`embed/hash/`) and the prerendered first screens.
//!
//! The linker drops the rest of the engine. The program has no imports, and only numbers cross its boundary.

#[cfg(any(target_arch = "wasm32", clippy))]
mod exports;
#[cfg(any(target_arch = "wasm32", clippy))]
mod key_set;
#[cfg(any(target_arch = "wasm32", clippy))]
mod ring;

fn main() {}
