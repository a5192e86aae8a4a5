//! Records which clients are blocked, and on what. The node serves them, since that runs commands.
//!
//! In Redis: `blockingState` (server.h), `blockClient`, `blockForKeys` (blocked.c).

use super::Clients;
use bytes::Bytes;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Argv, Time};
use slotlab_context::io::ConnId;
use slotlab_keyspace::wait::{BlockedOperation, KeyWait};

/// What a blocked client waits for. `until` is the deadline, or `None` without a timeout.
#[derive(Clone, PartialEq, Debug)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum Blocked {
    /// Data in one of `keys`, as for `BLPOP`. The client with the lowest `seq` is served first.
    Keys { operation: BlockedOperation, keys: Vec<Bytes>, until: Option<Time>, seq: u64 },
    /// Acknowledgements of `offset` from `wanted` replicas (`WAIT`).
    Replicas { wanted: i64, offset: u64, until: Option<Time> },
    /// The end of a pause, after which the request `argv` is processed again.
    Paused { argv: Argv },
    /// The target node's replies to `MIGRATE`.
    Migration,
}

impl Blocked {
    /// Whether it is a wait for this key.
    pub(super) fn is_for(&self, key: &Bytes) -> bool {
        matches!(self, Blocked::Keys { keys, .. } if keys.contains(key))
    }
}

impl Clients {
    /// Blocks a client.
    pub fn block(&mut self, conn: ConnId, blocked: Blocked) {
        if let Some(client) = self.get_mut(conn) {
            client.blocked = Some(blocked);
            self.may_be_blocked = true;
        }
    }

    /// Whether any client is blocked. Every event loop iteration calls this, so it scans the clients only if one may
    /// be.
    #[inline]
    pub fn has_blocked(&mut self) -> bool {
        if self.may_be_blocked {
            let any = self.iter().any(|(_, client)| client.blocked.is_some());
            self.may_be_blocked = any;
        }
        self.may_be_blocked
    }
    /// A cheap version of `has_blocked` that does not scan the clients. False is certain, true is not.
    pub fn may_have_blocked(&self) -> bool {
        self.may_be_blocked
    }

    /// Blocks a client on keys, behind all clients that are already blocked.
    pub fn wait_for_keys(
        &mut self,
        conn: ConnId,
        KeyWait { operation: wants, keys, until }: KeyWait,
    ) {
        self.blocked_count += 1;
        let place = self.blocked_count;
        self.block(conn, Blocked::Keys { operation: wants, keys, until, seq: place });
    }

    /// The clients blocked on `key`, each with its `seq` in [`Blocked::Keys`], longest wait
    /// first.
    pub fn waiting_for(&self, key: &Bytes) -> Vec<(u64, ConnId)> {
        let mut waiting = Vec::new();
        for (conn, client) in self.iter() {
            if let Some(Blocked::Keys { keys, seq, .. }) = &client.blocked
                && keys.contains(key)
            {
                waiting.push((*seq, conn));
            }
        }
        waiting.arrange_by(|(seq, _)| *seq);
        waiting
    }

    /// The connections of the blocked clients whose state matches a predicate.
    #[inline]
    pub fn blocked(&self, predicate: impl Fn(&Blocked) -> bool) -> Vec<ConnId> {
        let matching =
            self.iter().filter(|(_, client)| client.blocked.as_ref().is_some_and(&predicate));
        matching.map(|(conn, _)| conn).collect()
    }
}
