//! The picture of the cluster: the ring (`stage`), the other diagrams, and which of them is open (`navigation`).

pub(crate) mod diagrams;
pub(crate) mod navigation;
pub mod stage;
