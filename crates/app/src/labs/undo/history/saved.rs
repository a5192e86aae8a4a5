//! Saves and restores each lab's undo history, so that undo and redo are available when the user returns to a lab.
//!
//! An action is undone in the lab in which it was done. Only a lab's first step may lead out of it, to the lab that it
//! was opened from. The parent module, `history`, defines the steps.

use super::{UndoHistory, UndoStep};
use crate::labs::undo::user_action::UserAction;
use slotlab_engine::timeline::link::{pack_version, unpack_version};
use slotlab_ui_protocol::messages::lab_store::LabId;
use std::collections::BTreeMap;

/// The size limit for saved steps, in bytes before packing. The oldest steps are dropped.
const MAX_BYTES: usize = 400_000;

impl UndoHistory {
    /// The newest version of its text that this build reads.
    pub(crate) const VERSION: u32 = 1;

    /// The history as packed text for saving; empty if there are no steps.
    pub(crate) fn to_text(&self) -> String {
        let mut bytes_left = MAX_BYTES;
        let mut json_steps = |steps: &[UndoStep]| -> Vec<String> {
            let steps = steps.iter().rev().filter_map(|step| serde_json::to_string(step).ok());
            let fits = |json: &String| {
                let left = bytes_left.checked_sub(json.len());
                bytes_left = left.unwrap_or(0);
                left.is_some()
            };
            let mut json_steps: Vec<String> = steps.take_while(fits).collect();
            json_steps.reverse();
            json_steps
        };
        let (done, undone) = (json_steps(&self.done), json_steps(&self.undone));
        if done.is_empty() && undone.is_empty() {
            String::new()
        } else {
            pack_version(
                UndoHistory::VERSION,
                &format!("[[{}],[{}]]", done.join(","), undone.join(",")),
            )
        }
    }
    /// Reads a saved history. A damaged one is empty; a lab with a newer one is not opened (`storage::lab_records`).
    pub(crate) fn read(text: &str) -> UndoHistory {
        let (_, json) = unpack_version(text, UndoHistory::VERSION).unwrap_or_default();
        let (done, undone) = serde_json::from_slice(&json).unwrap_or_default();
        UndoHistory::of(done, undone)
    }
    /// Whether anything was done but opening the lab.
    pub(crate) fn has_work(&self) -> bool {
        self.done.iter().chain(&self.undone).any(|step| step.action != UserAction::OpenedLab)
    }
}

/// The undo histories of the labs that are not open.
#[derive(Debug, Default)]
pub(crate) struct UndoHistories {
    /// The lab to which the current history belongs.
    open: LabId,
    others: BTreeMap<LabId, UndoHistory>,
}

impl UndoHistories {
    /// Makes `current` the history of this lab, reading it from `saved` if needed. Returns whether the lab changed.
    pub(crate) fn switch(&mut self, current: &mut UndoHistory, lab: LabId, saved: &str) -> bool {
        if self.open == lab {
            return false;
        }
        let next = self.others.remove(&lab).unwrap_or_else(|| UndoHistory::read(saved));
        let mut previous = std::mem::replace(current, next);
        previous.hide_toast();
        self.others.insert(std::mem::replace(&mut self.open, lab), previous);
        true
    }

    /// The history of a lab, if this window has had it open.
    pub(crate) fn get<'a>(
        &'a self,
        current: &'a UndoHistory,
        lab: LabId,
    ) -> Option<&'a UndoHistory> {
        if self.open == lab { Some(current) } else { self.others.get(&lab) }
    }

    pub(crate) fn remove(&mut self, lab: LabId) {
        self.others.remove(&lab);
    }

    /// Updates all histories after a lab's ID has changed.
    pub(crate) fn renumber(&mut self, current: &mut UndoHistory, from: LabId, to: LabId) {
        if let Some(history) = self.others.remove(&from) {
            self.others.insert(to, history);
        }
        if self.open == from {
            self.open = to;
        }
        self.others.values_mut().chain([current]).for_each(|history| history.renumber(from, to));
    }
}
