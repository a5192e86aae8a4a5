//! The kinds of user action that the undo history records, with the data needed to describe them.

use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Entry;
use slotlab_engine::timeline::BranchId;
use serde::{Deserialize, Serialize};

/// An undoable user action, as the undo button and its toast describe it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum UserAction {
    /// An action in the run, described by the sentence of its log entry.
    Acted(#[serde(with = "acted")] Box<Entry>),
    /// Slots were moved to another master.
    Slots {
        /** The first and the last slot. */
        slots: (u16, u16),
        /** The master that receives the slots. */
        to: ContainerIx,
    },
    /// The lab was started from its files.
    Booted,
    /// Another lab was opened.
    Opened,
    /// The learner went to this branch of the run.
    Switched(BranchId),
    /// This file was edited.
    Edited(String),
    /// This file was created.
    Made(String),
    /// A file was moved from the first path to the second.
    Moved(String, String),
    /// A file was deleted.
    Removed(String),
    /// This many files were added to the project.
    Joined(usize),
    /// The same change was applied to the files of this many servers.
    Spread(usize),
    /// A lab was given this name.
    Named(String),
    /// The lab with this name was deleted.
    Deleted(String),
    /// The lab with this name was copied.
    Copied(String),
    /// The deleted lab with this name was restored.
    Restored(String),
    /// The lab was started again on the server version with this label.
    Server(String),
}

/// Serializes the log entry of an action, keeping only the fields that its description needs.
mod acted {
    use slotlab_common::primitives::Time;
    use slotlab_engine::sim::{Action, Entry, EntryData, EntryId, EntryKind, Who};
    use serde::ser::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(crate) fn serialize<S: Serializer>(entry: &Entry, to: S) -> Result<S::Ok, S::Error> {
        match &entry.kind {
            EntryKind::Action(action) => (entry.id, entry.at, action).serialize(to),
            _ => Err(S::Error::custom("only actions are deeds")),
        }
    }
    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Box<Entry>, D::Error> {
        let (id, at, action) = <(EntryId, Time, Action)>::deserialize(from)?;
        let kind = EntryKind::Action(action);
        Ok(Box::new(EntryData { id, at, source: Who::Person, kind, cause: None }.into()))
    }
}
