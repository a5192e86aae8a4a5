//! How a lab and a run of it are named.

pub use slotlab_protocol::msg::lab_store::{LabId, Spot};
