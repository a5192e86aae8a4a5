//! Detects lost writes for a node that is driven directly through the API. A simulated world finds them in its
//! operation history instead.

use super::Replication;
use crate::context::dataset::{History, Snapshot};
use crate::context::io::Outbox;
use crate::data::Keyspace;
use crate::model::Fact;
use crate::primitives::Argv;
use crate::primitives::order::Gather;
use bytes::Bytes;
use std::collections::BTreeSet;

impl Replication {
    /// The commands in the backlog that a promoted replica, whose history is `promoted`, never received.
    #[doc(hidden)]
    pub fn writes_missing_from(&self, promoted: &History) -> impl Iterator<Item = &Argv> {
        let former = promoted.former.filter(|former| former.id == self.history.id);
        let both = former.zip(self.backlog.as_ref());
        both.into_iter().flat_map(|(former, backlog)| backlog.after(former.until - 1))
    }

    /// Reports a `Fact::WriteLost` for each key whose write is missing from the snapshot that replaces this dataset.
    ///
    /// If the snapshot's history branched from this one, a key written after the branch is lost if its value differs.
    /// If the histories are unrelated, a key in the backlog is lost if the snapshot lacks it. A replica that was only
    /// lagging loses nothing.
    #[doc(hidden)]
    pub fn note_lost_writes(
        &self,
        keyspace: &Keyspace,
        snapshot: &Snapshot,
        keys_of: fn(&Argv) -> Vec<Bytes>,
        out: &mut Outbox,
    ) {
        let Replication { history, backlog: Some(backlog), .. } = self else { return };
        let parted = match snapshot.history.former {
            _ if snapshot.history.id == history.id => return,
            Some(former) if former.id == history.id => Some(former.until),
            Some(_) | None => None,
        };
        let since = parted.map_or(0, |until| until - 1);
        let keys: BTreeSet<_> = backlog.after(since).flat_map(keys_of).gather();
        for key in keys {
            let lost = match parted {
                Some(_) => !keyspace.same_value(&snapshot.keyspace, &key),
                None => keyspace.get(&key).is_some() && snapshot.keyspace.get(&key).is_none(),
            };
            if lost {
                out.note(Fact::WriteLost { key });
            }
        }
    }
}
