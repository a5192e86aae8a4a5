//! Re-exports the identifiers of a lab (`LabId`) and of one of its runs (`RunRef`).

use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
