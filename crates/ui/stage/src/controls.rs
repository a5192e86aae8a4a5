//! Which parts of the ring are controls. The screen provides this as a context; without it, all are.

use yew::prelude::*;

/// What can be pressed on the ring.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct RingControls {
    pub(crate) has_nodes: bool,
    pub(crate) has_slots: bool,
}

impl RingControls {
    /// With the nodes' menus, and with slots that can be dragged.
    pub const fn new(has_nodes: bool, has_slots: bool) -> RingControls {
        RingControls { has_nodes, has_slots }
    }
}

#[hook]
pub(crate) fn use_ring_controls() -> RingControls {
    use_context().unwrap_or(RingControls::new(true, true))
}
