//! Stores the pins of the labs that were used last, so that a return to the page finds them.

use super::{Pins, Scope};
use crate::effects::Effects;
use crate::formats::part_view::MAX_PINS;
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lab_store::LabId;

const STORAGE_KEY: &str = "pins";
const MAX_LABS: usize = 20;

/// The pinned keys of each lab that has some, the latest last.
pub(super) type SavedPins = Vec<(LabId, Vec<Vec<u8>>)>;

impl Pins {
    pub(crate) fn restore(browser: &BrowserState) -> Pins {
        browser.local_storage.get(STORAGE_KEY).map(|it| Pins::read(it)).unwrap_or_default()
    }

    #[inline(never)]
    fn read(text: &str) -> Pins {
        let mut saved: SavedPins = from_json(text).unwrap_or_default();
        saved.retain(|(_, keys)| keys.len() <= MAX_PINS);
        let scope = |lab: &LabId| Scope { lab: Some(*lab), ..Scope::default() };
        let earlier = saved.iter().map(|(lab, keys)| (scope(lab), keys.clone())).collect();
        Pins { earlier, saved, ..Pins::default() }
    }

    /// Stores the pins if they have changed. Those of a lesson's part come from its file.
    pub(crate) fn save(&mut self, effects: &mut Effects) {
        let Scope { lab: Some(lab), part: None, .. } = self.scope else { return };
        if self.saved.iter().find(|it| it.0 == lab).map_or(&[][..], |it| &it.1) == self.keys {
            return;
        }
        self.saved.retain(|it| it.0 != lab);
        self.saved.extend((!self.keys.is_empty()).then(|| (lab, self.keys.clone())));
        self.saved.drain(..self.saved.len().saturating_sub(MAX_LABS));
        effects.persist(STORAGE_KEY, serde_json::to_string(&self.saved).unwrap_or_default());
    }
}
