//! How a lab and a run of it are named: in the session, and in the keys of a browser's storage.

pub use slotlab_seam::msg::shelf::{LabId, Spot};

/// Stands before the number of a lab in its key.
pub(super) const LAB: &str = "lab.";

/// The key of a lab, with what stands before its number.
pub(super) fn key(kind: &str, lab: LabId) -> String {
    format!("{kind}{:x}", lab.0)
}

/// The lab whose key that is, if it is one of this kind.
pub(super) fn numbered(kind: &str, key: &str) -> Option<LabId> {
    u64::from_str_radix(key.strip_prefix(kind)?, 16).ok().map(LabId)
}

/// The lab that is kept under a key.
pub(super) fn lab_of(key: &str) -> Option<LabId> {
    numbered(LAB, key)
}
