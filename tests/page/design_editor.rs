//! design_editor
