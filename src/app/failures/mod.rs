//! The Failures panel: injecting faults, and ending them.

pub(crate) mod active;
pub(crate) mod cut_off_write;
pub(crate) mod view;

use crate::protocol::internal::failures::FaultKind;

#[derive(Debug, Default)]
pub(crate) struct FailuresPanel {
    /// The fault whose nodes are listed.
    pub(crate) chosen: Option<FaultKind>,
}
