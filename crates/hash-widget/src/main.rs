//! The numbers of the standalone hashing widget (`embed/hash/`) and of the first screens, from the engine's own functions.
//!
//! The linker drops the rest of the engine. The program has no imports, and only integers cross its boundary.

#[cfg(any(target_arch = "wasm32", clippy))]
mod exports;
#[cfg(any(target_arch = "wasm32", clippy))]
mod key_set;
#[cfg(any(target_arch = "wasm32", clippy))]
mod ring;

fn main() {}
