//! Re-exports the reading of a Compose project with all its diagnostics, and the masking of secrets.

pub use crate::what_if::secrets::mask_args;
pub use slotlab_engine::internal::diagnostic::*;
