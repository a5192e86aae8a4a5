//! Re-exports the internal diagnostic types of Compose projects for Slotlab's other crates.

pub use crate::compose::diagnostic::{Diagnostic, DiagnosticCode, LoadedProject};
