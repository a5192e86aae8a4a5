//! The Failures panel: injecting faults, and ending them.

pub(crate) mod active;
pub(crate) mod view;

#[derive(Debug, Default)]
pub(crate) struct FailuresPanel {
    /// Whether "Fail a node…" is open.
    pub(crate) lists_nodes: bool,
}
