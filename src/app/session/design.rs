//! The messages of the design editor.

use crate::app::Session;
use crate::protocol::internal::design::DesignMessage;

pub(super) fn update(_session: &mut Session, message: DesignMessage) {
    match message {}
}

/// Runs after every message.
pub(super) fn follow(_session: &mut Session) {}
