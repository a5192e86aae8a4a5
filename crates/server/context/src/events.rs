//! Lets a server report a [`LogEvent`] through its outbox.

use crate::io::Outbox;
use crate::model::Fact;
pub use slotlab_common::model::event::LogEvent;

/// The methods of an [`Outbox`] that are no part of the API.
pub trait OutboxExt {
    /// Creates an outbox for the simulated world, which takes the events after each event loop iteration.
    fn for_world() -> Self;
    /// Reports an event. The caller writes the lines that Redis logs for it.
    fn emit(&mut self, event: LogEvent);
    /// Takes the events, each with the number of facts that precede it.
    fn take_events(&mut self) -> Vec<(usize, LogEvent)>;
}

impl OutboxExt for Outbox {
    fn for_world() -> Outbox {
        let mut out = Outbox::default();
        out.scratch.events = Some(Vec::new());
        out
    }

    fn emit(&mut self, event: LogEvent) {
        // The world collects events only if `stirred` is set, so iterations without any cost nothing.
        self.stirred = true;
        match &mut self.scratch.events {
            Some(events) => events.push((self.facts.len(), event)),
            None => self.facts.extend(released_fact(&event)),
        }
    }

    fn take_events(&mut self) -> Vec<(usize, LogEvent)> {
        self.scratch.events.as_mut().map(std::mem::take).unwrap_or_default()
    }
}

/// The fact that users of the released API get for an event, if any.
pub fn released_fact(event: &LogEvent) -> Option<Fact> {
    match event {
        LogEvent::DataFileUnreadable { text } => Some(Fact::Refused { text: text.clone() }),
        LogEvent::PowerLost | LogEvent::NewAddressAssigned { .. } | LogEvent::KeysAdded { .. } => {
            None
        }
    }
}
