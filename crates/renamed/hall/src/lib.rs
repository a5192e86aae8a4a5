//! The released name of `slotlab-context`.

pub use slotlab_context::*;
