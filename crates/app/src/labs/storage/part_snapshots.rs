//! Saves a snapshot of a lesson's lab whenever a part is left, so that the browser's Back and Forward can restore it.
//!
//! The snapshots are in session storage, which lasts as long as the tab's history. `BrowserState::session_storage` holds its
//! entries, and `Effect::SetTabValue` writes one, or removes it if the value is `None`.

use super::lab_format::Lab;
use crate::effects::Effects;
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use std::collections::BTreeMap;

const KEY_PREFIX: &str = "part.";
/// Leaves most of the session storage to the open lab.
const MAX_BYTES: usize = 1_000_000;

/// Labs as JSON, by storage key.
#[derive(Debug, Default)]
pub(crate) struct PartSnapshots(BTreeMap<String, String>);

impl PartSnapshots {
    pub(crate) fn restore(browser: &BrowserState) -> PartSnapshots {
        let mut snapshots = browser.session_storage.clone();
        snapshots.retain(|key, _| key.starts_with(KEY_PREFIX));
        PartSnapshots(snapshots)
    }

    pub(crate) fn get(&self, lesson: &str, part: usize) -> Option<Lab> {
        from_json(self.0.get(&key(lesson, part))?).ok()
    }

    /// Whether a snapshot has all the work in this lab.
    pub(crate) fn contains(&self, lab: &Lab) -> bool {
        let snapshot = position(lab).and_then(|(lesson, part)| self.get(lesson, part));
        snapshot.is_some_and(|it| it.runs == lab.runs && it.files == lab.files)
    }

    /// Replaces the snapshot of the lab's part, and removes the oldest ones that no longer fit.
    pub(crate) fn save(&mut self, lab: &Lab, effects: &mut Effects) {
        let Some(key) = position(lab).map(|(lesson, part)| key(lesson, part)) else { return };
        let value = serde_json::to_string(lab).ok().filter(|it| it.len() <= MAX_BYTES);
        self.0.remove(&key);
        while MAX_BYTES < self.0.values().chain(&value).map(String::len).sum::<usize>() {
            let date = |text: &str| from_json(text).map_or(0, |lab: Lab| lab.date);
            let Some(oldest) =
                self.0.iter().min_by_key(|(_, text)| date(text)).map(|it| it.0.clone())
            else {
                return;
            };
            self.0.remove(&oldest);
            effects.push(Effect::SetTabValue { key: oldest, value: None });
        }
        self.0.extend(value.clone().map(|text| (key.clone(), text)));
        effects.push(Effect::SetTabValue { key, value });
    }
}

fn key(lesson: &str, part: usize) -> String {
    format!("{KEY_PREFIX}{lesson}.{part}")
}

/// The lab's lesson and part. Only self-study has history entries.
fn position(lab: &Lab) -> Option<(&str, usize)> {
    let visit = lab.lesson.as_ref().filter(|visit| visit.is_self_study())?;
    Some((visit.id.as_str(), visit.bookmark.as_ref()?.active.part))
}
