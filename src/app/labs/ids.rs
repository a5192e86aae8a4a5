//! How a lab and a run of it are named.

pub use slotlab_protocol::msg::shelf::{LabId, Spot};
