//! The released name of `slotlab-protocol`.

pub use slotlab_protocol::*;
