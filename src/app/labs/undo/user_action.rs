//! What a person did, as undo and its toast name it.

use crate::shapes::spec::ContainerIx;
use crate::sim::Entry;
use crate::timeline::BranchId;
use serde::{Deserialize, Serialize};

/// What a person did, to be named.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum UserAction {
    /// Something in the run; its sentence is that of the log.
    Acted(#[serde(with = "acted")] Box<Entry>),
    /// Slots go to another master.
    Slots {
        /** The first and the last slot. */
        slots: (u16, u16),
        /** The master that receives the slots. */
        to: ContainerIx,
    },
    /// The files were booted.
    Booted,
    /// Another lab was opened.
    Opened,
    /// The learner went to this branch of the run.
    Switched(BranchId),
    /// Somebody wrote in this file.
    Edited(String),
    /// A file was made.
    Made(String),
    /// A file was given another path, which is the second.
    Moved(String, String),
    /// A file was deleted.
    Removed(String),
    /// So many files joined the project.
    Joined(usize),
    /// So many servers' files got the same change.
    Spread(usize),
    /// A lab was given this name.
    Named(String),
    /// The lab with this name was taken away.
    Deleted(String),
    /// The lab with this name was copied.
    Copied(String),
    /// The lab with this name was deleted, and is back.
    Restored(String),
    /// The lab was started again on the server version with this label.
    Server(String),
}

/// What a person did in a run, as it is kept: of the entry what its sentence needs.
mod acted {
    use crate::sim::{Action, Entry, EntryId, What, Who};
    use crate::words::Time;
    use serde::ser::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(crate) fn serialize<S: Serializer>(entry: &Entry, to: S) -> Result<S::Ok, S::Error> {
        match &entry.what {
            What::Action(action) => (entry.id, entry.at, action).serialize(to),
            _ => Err(S::Error::custom("only actions are deeds")),
        }
    }
    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Box<Entry>, D::Error> {
        let (id, at, action) = <(EntryId, Time, Action)>::deserialize(from)?;
        let what = What::Action(action);
        Ok(Box::new(crate::sim::Noted { id, at, who: Who::Person, what, cause: None }.into()))
    }
}

#[doc(hidden)]
pub use self::UserAction as Deed;
