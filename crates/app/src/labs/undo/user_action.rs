//! The kinds of user action that the undo history records, with the data needed to describe them.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Entry;
use slotlab_engine::timeline::BranchId;

/// An undoable user action, as the undo button and its toast describe it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum UserAction {
    /// An action in the run, described by the sentence of its log entry.
    #[serde(rename = "Acted")]
    RunAction(#[serde(with = "acted")] Box<Entry>),
    /// Slots were moved to another master.
    #[serde(rename = "Slots")]
    MovedSlots {
        /** The first and the last slot. */
        slots: (u16, u16),
        /** The master that receives the slots. */
        to: ContainerIx,
    },
    /// The lab was started from its files.
    Booted,
    /// Another lab was opened.
    #[serde(rename = "Opened")]
    OpenedLab,
    /// The learner went to this branch of the run.
    #[serde(rename = "Switched")]
    SwitchedBranch(BranchId),
    /// This file was edited.
    #[serde(rename = "Edited")]
    EditedFile(String),
    /// This file was created.
    #[serde(rename = "Made")]
    CreatedFile(String),
    /// A file was moved from the first path to the second.
    #[serde(rename = "Moved")]
    MovedFile(String, String),
    /// A file was deleted.
    #[serde(rename = "Removed")]
    DeletedFile(String),
    /// This many files were added to the project.
    #[serde(rename = "Joined")]
    AddedFiles(usize),
    /// The same change was applied to the files of this many servers.
    #[serde(rename = "Spread")]
    SyncedConfigs(usize),
    /// A lab was given this name.
    #[serde(rename = "Named")]
    RenamedLab(String),
    /// The lab with this name was deleted.
    #[serde(rename = "Deleted")]
    DeletedLab(String),
    /// The lab with this name was copied.
    #[serde(rename = "Copied")]
    CopiedLab(String),
    /// The deleted lab with this name was restored.
    #[serde(rename = "Restored")]
    RestoredLab(String),
    /// The lab was started again on the server version with this label.
    #[serde(rename = "Server")]
    ChangedVersion(String),
}

/// Serializes the log entry of an action, keeping only the fields that its description needs.
mod acted {
    use serde::ser::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};
    use slotlab_common::primitives::Time;
    use slotlab_engine::sim::{Action, Entry, EntryData, EntryId, EntryKind, EntrySource};

    pub(crate) fn serialize<S: Serializer>(
        entry: &Entry,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        match &entry.kind {
            EntryKind::Action(action) => (entry.id, entry.at, action).serialize(serializer),
            _ => Err(S::Error::custom("only actions are deeds")),
        }
    }
    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Box<Entry>, D::Error> {
        let (id, at, action) = <(EntryId, Time, Action)>::deserialize(deserializer)?;
        let kind = EntryKind::Action(action);
        Ok(Box::new(EntryData { id, at, source: EntrySource::User, kind, cause: None }.into()))
    }
}
