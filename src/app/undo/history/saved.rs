//! Each lab has a past of its own, and keeps it: undo and redo are there whenever one comes back to it.
//!
//! What was done in a lab is taken back in that lab. Only its first step may lead out of it, to where it was
//! opened from. Absent: what a step is, and taking it back (`undo`).

use super::{Past, Transition, UndoStep};
use crate::app::Session;
use crate::app::labs::ids::{LabId, Spot};
use crate::app::undo::user_action::Deed;
use crate::compose::labs::LABS;
use crate::timeline::link::{pack_version, unpack_version};

/// The most bytes of steps that are kept, before they are packed; the oldest go.
const MOST_BYTES: usize = 400_000;

impl Past {
    /// The newest version of its text that this build reads.
    pub(crate) const VERSION: u32 = 1;

    /// As text that is kept; empty if there is nothing.
    pub(crate) fn to_text(&self) -> String {
        let mut room = MOST_BYTES;
        let mut told = |steps: &[UndoStep]| -> Vec<String> {
            let steps = steps.iter().rev().filter_map(|step| serde_json::to_string(step).ok());
            let fits = |json: &String| {
                let left = room.checked_sub(json.len());
                room = left.unwrap_or(0);
                left.is_some()
            };
            let mut told: Vec<String> = steps.take_while(fits).collect();
            told.reverse();
            told
        };
        let (done, undone) = (told(&self.done), told(&self.undone));
        if done.is_empty() && undone.is_empty() {
            String::new()
        } else {
            pack_version(Past::VERSION, &format!("[[{}],[{}]]", done.join(","), undone.join(",")))
        }
    }
    /// Reads what was kept. A damaged history is empty; a lab with a newer one is not opened (`saved_labs`).
    pub(crate) fn read(text: &str) -> Past {
        let (_, json) = unpack_version(text, Past::VERSION).unwrap_or_default();
        let (done, undone) = serde_json::from_slice(&json).unwrap_or_default();
        Past::of(done, undone)
    }
    /// Whether anything was done but opening the lab.
    pub(crate) fn has_work(&self) -> bool {
        self.done.iter().chain(&self.undone).any(|step| step.deed != Deed::Opened)
    }
}

impl Session {
    /// The past of this lab is the one that undo goes back into from now on.
    pub(crate) fn remember(&mut self, lab: LabId) {
        if self.past_of == lab {
            return;
        }
        let kept = || self.shelf.get(lab).map(|lab| Past::read(&lab.past)).unwrap_or_default();
        let next = self.pasts.remove(&lab).unwrap_or_else(kept);
        let mut before = std::mem::replace(&mut self.past, next);
        before.hush();
        self.pasts.insert(std::mem::replace(&mut self.past_of, lab), before);
        self.later = None;
    }
    /// What was done in a lab of this window.
    pub(crate) fn past_in(&self, lab: LabId) -> Option<&Past> {
        if self.past_of == lab { Some(&self.past) } else { self.pasts.get(&lab) }
    }
    /// A lab has another number now.
    pub(crate) fn renumber_pasts(&mut self, from: LabId, to: LabId) {
        if let Some(past) = self.pasts.remove(&from) {
            self.pasts.insert(to, past);
        }
        if self.past_of == from {
            self.past_of = to;
        }
        let pasts = self.pasts.values_mut().chain([&mut self.past]);
        pasts.for_each(|past| past.renumber(from, to));
    }
    /// Another lab was opened. One in which something was done keeps its own steps: the browser's Back and the
    /// list lead to the one before.
    pub(crate) fn came_from(&mut self, before: Spot) {
        if !self.past.has_work() {
            self.past.done.clear();
            self.did(Deed::Opened, Transition::Spot(before));
        }
    }
    /// Goes back to what was open. Nobody had done anything in a lab that is not there any more: a fresh one is
    /// as good.
    pub(crate) fn go_back_to(&mut self, spot: Spot) {
        match self.shelf.get(spot.lab) {
            Some(_) => self.go_to(spot),
            None => _ = self.begin(&LABS[0]),
        }
    }
}
