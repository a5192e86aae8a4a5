//! A Compose project with all its diagnostics.

pub use crate::what_if::secrets::mask_args;
pub use slotlab_engine::internal::diagnostic::*;
