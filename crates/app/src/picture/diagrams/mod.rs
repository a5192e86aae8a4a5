//! The views other than the ring: Hosts, Slots, Beliefs and Sequence. `navigation` holds what is selected in them.

pub(crate) mod part_picture;
pub(crate) mod view;
