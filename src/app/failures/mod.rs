//! The Failures panel: injecting faults, and ending them.

pub(crate) mod active;
pub(crate) mod cut_off_write;
pub(crate) mod view;

use crate::protocol::internal::failures::FaultKind;
use crate::sim::history::Operation;

#[derive(Debug, Default)]
pub(crate) struct FailuresPanel {
    /// The fault whose nodes are listed.
    pub(crate) chosen: Option<FaultKind>,
    /// The last write on a master that was cut off.
    pub(crate) written: Option<Operation>,
}
