//! What may be done with pinned keys. In a lesson they allow no more than its controls do.

use crate::app::Session;
use crate::app::controls::client_side;
use crate::app::pins::cut_off;
use crate::app::pins::request::{Origin, Request, Verb};
use crate::protocol::internal::bar::{ControlTab, Section};
use crate::teach::part_view::Control;

pub(crate) fn can_pin(session: &Session) -> bool {
    session.sections().has(Section::FindKey)
}

/// Whether keys may be read, written and deleted at any time.
pub(crate) fn can_send(session: &Session) -> bool {
    can_pin(session) || session.class.allows(Control::Prompt)
}

/// The Failures panel alone allows a write while a master is cut off.
pub(crate) fn can_write(session: &Session) -> bool {
    can_send(session)
        || session.has_tab(ControlTab::Failures)
            && session.run.as_ref().and_then(cut_off::master).is_some()
}

/// Whether the field's button is Pin: its key is already on the ring, or none may be added.
pub(crate) fn only_pins(session: &Session) -> bool {
    let found = || session.run.as_ref()?.find_key(&session.keys_panel.name()?);
    can_pin(session) && (!session.sections().has(Section::AddKeys) || found().is_some())
}

pub(crate) fn request(session: &Session, key: &[u8], verb: Verb) -> Option<Request> {
    let run = session.run.as_ref()?;
    // If only the cut-off master may be written to, the side of the prompt does not matter.
    let beside = if can_send(session) {
        client_side::node_beside(run, session.foreground())
    } else {
        cut_off::master(run)
    };
    Request::new(run, Origin { beside, prompt: session.asked() }, key, verb, session.pins.value())
}
