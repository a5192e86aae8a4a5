//! What the page and the engine both speak of: quantities with types, plain data, sentences.
//!
//! It lies below both programs, so a change here compiles everything again. Absent: whatever a node, a world or a
//! learner does.

pub mod say;
pub mod shapes;
pub mod words;

#[doc(hidden)]
pub mod internal;
