//! Re-exports the identifiers of a lab (`LabId`) and of one of its runs (`RunRef`).

#[doc(hidden)]
pub use slotlab_protocol::msg::lab_store::Spot;
pub use slotlab_protocol::msg::lab_store::{LabId, RunRef};
