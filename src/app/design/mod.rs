//! The state of the design editor.

pub(crate) mod view;

#[derive(Debug, Default)]
pub(crate) struct DesignEditor {}
