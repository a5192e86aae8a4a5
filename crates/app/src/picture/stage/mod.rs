//! The stage: the ring of slots with its nodes, links and packets. It has no state of its own.

pub mod view;
