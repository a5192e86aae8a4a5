//! Replication features of versions after Redis 7.0: `FACK` for `WAITAOF`, the RDB channel, and the failover at
//! shutdown.

use super::{Replication, SyncContext};
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::resp::Protocol;
use slotlab_context::io::ConnId;
use slotlab_context::log::Level::Notice;

/// A master's answer to PSYNC when the dataset will come on a second connection.
pub(super) const RDB_CHANNEL: &str = "RDBCHANNELSYNC";

impl Replication {
    /// Forces a full resynchronization with the next master.
    pub fn require_full_sync(&mut self) {
        self.needs_full_sync = true;
    }

    /// Records that the append-only file is fsynced up to the current offset or, if false, that there is no fsynced
    /// one.
    pub fn set_fsynced(&mut self, is_on_disk: bool) {
        self.fsynced = is_on_disk.then_some(self.history.offset);
    }

    /// How many replicas have the stream up to `offset` on disk: what WAITAOF counts.
    pub fn fsynced_count(&self, offset: u64) -> u32 {
        let online = self.replicas.iter().filter(|replica| replica.is_online());
        online.filter(|replica| Some(offset) <= replica.fsynced).count() as u32
    }

    /// The connection, address and port of each replica that has acknowledged the whole stream.
    pub fn replicas_in_sync(&self) -> impl Iterator<Item = (ConnId, &str, u16)> {
        let in_sync =
            self.replicas.iter().filter(|it| it.is_online() && it.acked == self.history.offset);
        in_sync.map(|replica| (replica.conn, replica.address.as_str(), replica.port))
    }

    /// When a replica's link came up.
    pub fn link_up_since(&self) -> Option<slotlab_common::primitives::Time> {
        self.up_since.filter(|_| self.link_is_up())
    }
}

/// Tells a replica that its dataset comes on the RDB channel. Both connections are simulated as one.
pub(super) fn offer_rdb_channel(conn: ConnId, name: &str, cx: &mut SyncContext<'_>) {
    let log = &mut cx.out.log;
    log.write(Notice, format_args!("Replica {name} is capable of rdb channel synchronization, and partial sync isn't possible. Full sync will continue with dedicated rdb channel."));
    log.write(Notice, format_args!("Replica {name} asks for synchronization"));
    log.write(Notice, format_args!("Full resync requested by replica {name} (rdb-channel)"));
    let reply = Reply::Simple(RDB_CHANNEL.into());
    cx.out.send_client(conn, ClientData::Reply { reply, protocol: Protocol::Resp2 });
}
