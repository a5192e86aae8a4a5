//! Converts a [`LogEvent`] to the closest variant of the released [`What`] enum, for backward compatibility.

use super::{Life, What};
use crate::cli::{Output, OutputStream};
use crate::model::event::LogEvent;
use slotlab_context::events::released_fact;

/// An event without a released equivalent appears as empty output, which changes no count or text.
pub(super) fn released(event: &LogEvent) -> What {
    let life = match *event {
        LogEvent::PowerLost => Some(Life::Exited(super::POWER_LOSS_EXIT_CODE)),
        LogEvent::NewAddressAssigned { in_ms, .. } => Some(Life::RestartPlanned { in_ms }),
        LogEvent::DataFileUnreadable { .. } | LogEvent::KeysAdded { .. } => None,
    };
    let empty = || What::Output(Output { stream: OutputStream::Stdout, bytes: Default::default() });
    life.map(What::Life).or_else(|| released_fact(event).map(What::Fact)).unwrap_or_else(empty)
}
