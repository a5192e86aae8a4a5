//! The trash, which keeps deleted labs so that they can be restored even after the page was closed.
//!
//! Undo can only restore a lab while the deletion is in its history; the trash outlives that. It holds a limited number
//! of labs, and is emptied before a save is refused for lack of space. `labs::view::lab_list` shows it.

use crate::labs::storage::lab_format::Lab;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::messages::lab_store::LabId;
use std::collections::BTreeMap;

const MAX_LABS: usize = 10;

/// Deleted labs, each with the date of its deletion.
#[derive(Debug, Default)]
pub struct Trash(BTreeMap<LabId, (u64, Lab)>);

impl Trash {
    /// The deleted labs, most recently deleted first.
    pub fn labs(&self) -> Vec<(LabId, &Lab)> {
        let mut labs: Vec<(LabId, &Lab)> = self.0.iter().map(|(id, (_, lab))| (*id, lab)).collect();
        labs.arrange_by(|(id, _)| (std::cmp::Reverse(self.0[id].0), *id));
        labs
    }
    pub(crate) fn get(&self, id: LabId) -> Option<&(u64, Lab)> {
        self.0.get(&id)
    }
    pub(crate) fn insert(&mut self, id: LabId, deleted_at: u64, lab: Lab) {
        self.0.insert(id, (deleted_at, lab));
    }
    pub(crate) fn remove(&mut self, id: LabId) -> Option<Lab> {
        self.0.remove(&id).map(|(_, lab)| lab)
    }
}

impl Trash {
    /// Adds a deleted lab, unless it was never used. Returns whether the trash now exceeds its limit.
    pub(crate) fn add(&mut self, id: LabId, lab: &Lab, date: u64) -> bool {
        if !lab.is_used() {
            return false;
        }
        // Date it after all others, even if the clock of another tab was ahead.
        let after = self.0.values().map(|(date, _)| date.saturating_add(1)).max();
        self.insert(id, date.max(after.unwrap_or(0)), lab.clone());
        MAX_LABS < self.0.len()
    }
}
