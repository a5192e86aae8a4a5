//! The state of the challenge screens (the list, the course's end and a shared challenge): which one is open, and the
//! link that was received.
//!
//! A challenge is an exercise file. Its form, panels and design editor all produce actions, so Undo, hand-ins and
//! shared solutions use the same replay. A verdict is read from the world, never from the editor's draft.

pub(crate) mod received;
mod record;
pub(crate) mod view;

pub(crate) use record::{Revision, current_mistake};

use crate::lessons::course_progress::ChallengeScreen;
use received::Received;
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lab_store::LabId;

#[derive(Debug, Default)]
pub(crate) struct Challenges {
    /// The screen of the Learn page that is open; `None` for the whole page.
    pub(crate) screen: Option<ChallengeScreen>,
    /// Whether the dialog for sharing the open challenge is shown.
    pub(crate) is_sharing: bool,
    pub(crate) includes_solution: bool,
    /// Whether the Learn page was open after the previous message.
    pub(crate) was_open: bool,
    pub(crate) received: Option<Box<Received>>,
    /// The state of the open part whose results were saved last.
    pub(crate) saved_revision: Option<Revision>,
}

impl Challenges {
    pub(crate) fn restore(browser: &BrowserState) -> Challenges {
        let saved = browser.session_storage.get(received::STORAGE_KEY);
        let received = saved.and_then(|it| from_json(it).ok().map(Received::new));
        Challenges { received, ..Challenges::default() }
    }

    /// Whether this lab plays a shared solution.
    pub(crate) fn is_watched(&self, lab: LabId) -> bool {
        self.received.as_ref().is_some_and(|it| it.saved.solution_lab == Some(lab))
    }

    /// Whether a shared solution needs frames to be scored.
    pub(crate) fn is_replaying(&self) -> bool {
        self.screen == Some(ChallengeScreen::Received)
            && self.received.as_ref().is_some_and(|it| it.replay.is_some())
    }
}
