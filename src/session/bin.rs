//! The bin: labs that were deleted, for whoever wants one back after the page was closed.
//!
//! Undo gives a deleted lab back while its step is known; this outlives it. Only so many are kept, and they go
//! first when the browser has no more room. Absent: the list in which they are shown (`view::shelf`).

use crate::session::Session;
use crate::session::kept_lab::Lab;
use crate::session::spot::{LabId, key, numbered};
use crate::session::wish::{Kept, Wish};
use crate::words::from_json;
use crate::words::order::{Arrange, Gather};
use std::collections::BTreeMap;

/// So many deleted labs are kept.
const MOST: usize = 10;
/// Stands before the number in the browser's key.
const KEY: &str = "gone.";

/// Deleted labs.
#[derive(Debug, Default)]
pub struct Bin(BTreeMap<LabId, Lab>);

impl Bin {
    /// What the browser has kept of them.
    pub(super) fn new(kept: &Kept) -> Bin {
        let read =
            |(key, json): (&String, &String)| Some((numbered(KEY, key)?, from_json(json).ok()?));
        Bin(kept.always.iter().filter_map(read).gather())
    }
    /// All of them, the one that was used last first.
    pub fn labs(&self) -> Vec<(LabId, &Lab)> {
        let mut labs: Vec<(LabId, &Lab)> = self.0.iter().map(|(id, lab)| (*id, lab)).collect();
        labs.arrange_by(|(id, lab)| (std::cmp::Reverse(lab.date), *id));
        labs
    }
    /// Whether a text is still to be kept: that of a deleted lab only while it is here.
    pub(super) fn wants(&self, kept: &str) -> bool {
        numbered(KEY, kept).is_none_or(|id| self.0.contains_key(&id))
    }
    /// The one that goes first.
    fn oldest(&self) -> Option<LabId> {
        self.labs().last().map(|(id, _)| *id)
    }
}

impl Session {
    /// A lab was deleted; one in which nobody did anything leaves nothing behind.
    pub(super) fn throw_away(&mut self, id: LabId, lab: &Lab) {
        if !lab.is_used() {
            return;
        }
        let json = serde_json::to_string(lab).unwrap_or_default();
        self.keep(&key(KEY, id), json);
        self.bin.0.insert(id, lab.clone());
        if MOST < self.bin.0.len() {
            self.empty_bin();
        }
    }
    /// A lab is on the shelf again, and in the bin no longer.
    pub(super) fn take_out(&mut self, id: LabId) -> Option<Lab> {
        let lab = self.bin.0.remove(&id)?;
        self.wish(Wish::Forget(key(KEY, id)));
        Some(lab)
    }
    /// Forgets the oldest of them, to make room; whether there was one.
    pub(super) fn empty_bin(&mut self) -> bool {
        let oldest = self.bin.oldest();
        oldest.and_then(|id| self.take_out(id)).is_some()
    }
}
