//! Decides whether the user may pin, read and write keys, and builds the request for a pinned key. In a lesson, pins
//! allow no more than the lesson's controls do.

use crate::Session;
use crate::controls::pins::cut_off;
use crate::controls::pins::request::{KeyOperation, Origin, Request, mapped_master};
use crate::formats::part_view::{Control, Pace};
use crate::simulation::client_side;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::bar::{ControlTab, Section};

impl Session {
    pub(crate) fn can_pin(&self) -> bool {
        self.sections().has(Section::FindKey)
    }

    /// Whether keys may be read, written and deleted at any time.
    pub(crate) fn can_send_to_pin(&self) -> bool {
        self.can_pin() || self.lessons.allows(Control::Prompt) || self.lessons.allows(Control::Pins)
    }

    /// Whether keys may be written. If only the Failures panel is offered, this requires a master that is cut off.
    pub(crate) fn can_write_pin(&self) -> bool {
        self.can_send_to_pin()
            || self.has_tab(ControlTab::Failures)
                && self.run.as_ref().and_then(cut_off::master).is_some()
    }

    /// Whether the field's button is Pin: its key is already on the ring, or none may be added.
    pub(crate) fn is_pin_only(&self) -> bool {
        let existing_key = || self.run.as_ref()?.find_key(&self.controls.keys.name()?);
        self.can_pin() && (!self.sections().has(Section::AddKeys) || existing_key().is_some())
    }

    pub(crate) fn pin_request(&self, key: &[u8], operation: KeyOperation) -> Option<Request> {
        let run = self.run.as_ref()?;
        // If only the cut-off master may be written to, the console's side of the partition does not matter.
        let beside = if self.can_send_to_pin() {
            client_side::node_beside(run, self.foreground())
        } else {
            cut_off::master(run)
        };
        let uses_slot_map = self.lessons.part_view().is_some_and(|it| it.offers(Control::Pins));
        let prompt = if uses_slot_map {
            mapped_master(run, Slot::of(key), self.console_target())
        } else {
            self.console_target()
        };
        let request = Request::new(
            run,
            Origin { beside, prompt },
            key,
            operation,
            self.controls.pins.value(),
        )?;
        let request =
            if self.lessons.pace() == Some(Pace::Wait) { request.paused() } else { request };
        Some(if operation == KeyOperation::Write && self.controls.pins.waits_for_replica {
            request.with_wait()
        } else {
            request
        })
    }
}
