//! How a lab and a run of it are named.

pub use slotlab_seam::msg::shelf::{LabId, Spot};
