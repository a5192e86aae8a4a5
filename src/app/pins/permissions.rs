//! What may be done with pinned keys. In a lesson they allow no more than its controls do.

use super::cut_off;
use crate::app::Session;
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
