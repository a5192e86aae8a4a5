//! Saves labs as storage records, maps stored copies to lab IDs, and detects labs that another tab has changed.
//!
//! If two tabs changed a lab independently, both copies stay and are listed as two labs.

use super::lab_format::{Lab, SavedRun};
use super::{RecordCopy, RecordKind, SavedRecord, legacy};
use crate::labs::storage::Storage;
use crate::labs::storage::records::Records;
use crate::labs::store::LabStore;
use crate::labs::trash::Trash;
use crate::labs::undo::history::UndoHistory;
use serde::{Deserialize, Serialize};
use slotlab_client_tools::compose::labs;
use slotlab_engine::timeline::link::{LINK_VERSION, URL_PREFIX, split_version};
use slotlab_engine::timeline::{Branches, Recording};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::lab_store::LabId;
use slotlab_ui_protocol::storage::checksum;
use std::collections::BTreeMap;

/// From this many actions on, a built-in lab counts as the user's work. The tour takes fewer.
const VALUABLE_ACTIONS: usize = 30;

/// The stored copy of each lab.
pub(crate) type LabCopies = BTreeMap<LabId, RecordCopy>;

/// A lab in the list or in the trash. One record serves both, so that a move between them is one write.
#[derive(PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct SavedLab {
    pub(crate) lab: Lab,
    /// When it was deleted, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "deleted")]
    pub(crate) deleted_at: Option<u64>,
}

impl SavedRecord for SavedLab {
    const KIND: RecordKind = RecordKind::Lab;

    fn read_legacy(key: &str, text: &str) -> serde_json::Result<SavedLab> {
        let (lab, deleted_at) = legacy::lab(key, text)?;
        Ok(SavedLab { lab, deleted_at })
    }
    fn newer_part(&self) -> Option<u32> {
        let newer_version = |text: &str, newest: u32| {
            split_version(text).map(|(version, _)| version).filter(|version| newest < *version)
        };
        let in_run = |run: &SavedRun| {
            let link = run.link.strip_prefix(URL_PREFIX).unwrap_or_default();
            newer_version(link, LINK_VERSION).or(newer_version(&run.branches, Branches::VERSION))
        };
        newer_version(&self.lab.undo_history, UndoHistory::VERSION).or(self
            .lab
            .runs
            .iter()
            .find_map(in_run))
    }
    fn is_valuable(&self) -> bool {
        let Lab { name, files, runs, lesson, .. } = &self.lab;
        let is_long = runs.iter().any(|run| VALUABLE_ACTIONS <= run.action_count);
        lesson.is_none() && (!name.is_empty() || is_long || labs::find_unmodified(files).is_none())
    }
    fn contains(&self, other: &SavedLab) -> bool {
        (self.deleted_at.is_none() || other.deleted_at.is_some())
            && has_same_work(&self.lab, &other.lab)
    }
}

/// Whether two labs differ at most in dates and in the moment that is shown.
pub(crate) fn has_same_work(one: &Lab, other: &Lab) -> bool {
    let actions = |run: &SavedRun| Recording::read(&run.link).ok().map(|it| (it.seed, it.actions));
    let is_same_run = |(a, b): (&SavedRun, &SavedRun)| {
        a.branches == b.branches
            && (a.link == b.link || actions(a).is_some_and(|recorded| Some(recorded) == actions(b)))
    };
    (&one.name, &one.files, one.runs.len()) == (&other.name, &other.files, other.runs.len())
        && one.runs.iter().zip(&other.runs).all(is_same_run)
}

impl Storage {
    /// Of several copies with one id, this tab's or else the newest keeps it; the others get one from their key.
    pub(crate) fn lab_copies(&self) -> LabCopies {
        let mut copies = LabCopies::new();
        for copy in self.copies(RecordKind::Lab).into_iter().rev() {
            let id = u64::from_str_radix(&copy.id, 16).ok().map(LabId);
            let id = id.filter(|id| !copies.contains_key(id));
            copies.insert(id.unwrap_or_else(|| LabId(checksum(&copy.key))), copy);
        }
        copies
    }

    /// The labs whose copies changed since `before`; None for one that was removed.
    pub(crate) fn changed_labs(&mut self, before: &LabCopies) -> Vec<(LabId, Option<SavedLab>)> {
        loop {
            let current = self.lab_copies();
            let mut changed: Vec<(LabId, Option<SavedLab>)> = Vec::new();
            for (id, copy) in current.iter().filter(|(id, copy)| before.get(id) != Some(copy)) {
                changed.push((*id, self.read(&copy.key)));
            }
            // A copy that turns out to be damaged gives up its id, so the ids are assigned again.
            if changed.iter().all(|(_, saved)| saved.is_some()) {
                let removed = before.keys().filter(|id| !current.contains_key(id));
                changed.extend(removed.map(|id| (*id, None)));
                break changed;
            }
        }
    }
}

impl Records<'_> {
    /// Saves a lab as it is in the list or in the trash; removes it if it is in neither, and then returns the
    /// copies as they were before. A lesson's lab is saved only while a part is unfinished.
    pub(crate) fn save_lab(
        &mut self,
        id: LabId,
        lab_store: &LabStore,
        trash: &Trash,
    ) -> Option<LabCopies> {
        let saved = match (lab_store.get(id), trash.get(id)) {
            (Some(Lab { lesson: Some(visit), .. }), _) if visit.unfinished_part().is_none() => None,
            (Some(lab), _) if lab.lesson.is_none() && !lab.is_used() => return None,
            (Some(lab), _) => Some(SavedLab { lab: lab.clone(), deleted_at: None }),
            (None, trashed) => {
                trashed.map(|(date, lab)| SavedLab { lab: lab.clone(), deleted_at: Some(*date) })
            }
        };
        let before = self.storage.lab_copies();
        let replaced: Vec<String> = before.get(&id).map(|it| it.key.clone()).into_iter().collect();
        match saved {
            Some(saved) => self.save_copy(&format!("{:x}", id.0), &saved, &replaced),
            None if replaced.is_empty() => {}
            None => {
                let write = self.storage.delete(&replaced);
                self.effects.push(Effect::Store(write));
                return lab_store.get(id).is_none().then_some(before);
            }
        }
        None
    }
}
