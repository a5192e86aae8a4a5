//! A Compose project with all its diagnostics.

pub use crate::compose::diagnostic::{Diagnostic, DiagnosticCode, LoadedProject};
