//! Records how a node handled its clients' requests, for the world's history of operations.
//!
//! The journal never affects the node's behaviour. A node outside of a world keeps no journal.

use super::Node;
use super::io::ConnId;
use bytes::Bytes;
use slotlab_common::primitives::write_id::WriteId;
use slotlab_common::primitives::{Argv, SlotSet};
use slotlab_keyspace::key_tracking::KeyChange;
use slotlab_keyspace::row::CommandFlags;

#[derive(Clone, Debug)]
pub(crate) enum JournalEvent {
    /// The node begins to process the next request of a connection.
    Request { conn: ConnId, argv: Argv, transaction: Option<TransactionState> },
    /// The connection's current request gets no reply, because of `CLIENT REPLY`.
    ReplySuppressed { conn: ConnId },
    /// The connection's current request changed the dataset with these commands.
    Applied { conn: ConnId, id: WriteId, commands: Vec<Argv> },
    /// `MIGRATE` deleted keys that its target has stored.
    KeysMigrated { keys: Vec<Bytes> },
    /// An atomic migration stored the keys of these slots.
    SlotsImported { slots: SlotSet, id: WriteId },
}

/// The state of a client's open transaction.
#[derive(Clone, Copy, Debug)]
pub(crate) enum TransactionState {
    Open,
    /// The request is the `EXEC` of queued writes.
    Committing,
    /// One of its commands was rejected.
    Broken,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Journal {
    /// The ID of the next write. `None` while the journal is off.
    next_write: Option<WriteId>,
    /// Events that the world has not collected yet. It takes them after each event loop iteration.
    pub(crate) events: Vec<JournalEvent>,
}

impl Journal {
    /// The journal of the process with this number.
    pub(crate) fn new(process: u32) -> Journal {
        Journal { next_write: Some(WriteId::first_of(process)), events: Vec::new() }
    }

    #[inline]
    pub(super) fn push(&mut self, event: JournalEvent) {
        if self.next_write.is_some() {
            self.events.push(event);
        }
    }
}

impl Node {
    /// The log of keys that this node has created or deleted. It is taken out while the node copies or migrates keys.
    #[inline]
    pub(crate) fn key_changes(&mut self) -> &mut Option<Vec<KeyChange>> {
        self.keyspace.change_log()
    }

    pub(super) fn journal_request(&mut self, conn: ConnId, argv: &Argv) {
        let open = self.clients.get(conn).and_then(|client| client.transaction.as_ref());
        let is_exec = || argv.first().is_some_and(|name| name.eq_ignore_ascii_case(b"exec"));
        let transaction = open.map(|open| {
            if open.broken {
                TransactionState::Broken
            } else if is_exec()
                && open.commands.iter().any(|queued| queued.flags.has(CommandFlags::WRITE))
            {
                TransactionState::Committing
            } else {
                TransactionState::Open
            }
        });
        self.journal.push(JournalEvent::Request { conn, argv: argv.clone(), transaction });
    }

    /// Allocates the id of a write that this node executes, and adds it to the dataset.
    pub(super) fn new_write_id(&mut self) -> Option<WriteId> {
        let id = self.journal.next_write?;
        self.journal.next_write = Some(id.next());
        self.keyspace.include_write(id);
        Some(id)
    }
}
