//! The numbers of the standalone hashing widget (`embed/hash/`), from the engine's own functions.
//!
//! The linker drops the rest of the engine. The program has no imports, and only integers cross its boundary.

#[cfg(any(target_arch = "wasm32", clippy))]
mod exports;

fn main() {}
