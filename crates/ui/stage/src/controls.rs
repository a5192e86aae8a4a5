//! A context that sets which parts of the ring are interactive. Without a provider, all are.

use yew::prelude::*;

/// Which parts of the ring are interactive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RingControls {
    pub(crate) has_nodes: bool,
    pub(crate) has_slots: bool,
}

impl RingControls {
    /// `has_nodes` enables the nodes' menus, and `has_slots` the dragging of slots.
    pub const fn new(has_nodes: bool, has_slots: bool) -> RingControls {
        RingControls { has_nodes, has_slots }
    }
}

#[hook]
pub(crate) fn use_ring_controls() -> RingControls {
    use_context().unwrap_or(RingControls::new(true, true))
}
