//! Lost writes for a node that is driven directly. A world finds them in its history of operations.

use super::Replication;
use crate::context::dataset::{History, Snapshot};
use crate::context::io::Outbox;
use crate::data::Keyspace;
use crate::shapes::Fact;
use crate::words::Argv;
use crate::words::order::Gather;
use bytes::Bytes;
use std::collections::BTreeSet;

impl Replication {
    /// The commands in the backlog that came after a former replica, now with this history, was promoted.
    #[doc(hidden)]
    pub fn writes_missing_from(&self, promoted: &History) -> impl Iterator<Item = &Argv> {
        let former = promoted.former.filter(|former| former.id == self.history.id);
        let both = former.zip(self.backlog.as_ref());
        both.into_iter().flat_map(|(former, backlog)| backlog.after(former.until - 1))
    }

    /// Which acknowledged writes are not in the dataset that replaces this one.
    ///
    /// Where the new history grew out of this one, all that came after they parted is lost. If they
    /// have nothing in common, a key of the own backlog that is not there any more is. A replica that
    /// was only late loses nothing.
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
