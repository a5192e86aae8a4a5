//! Applies the cluster subsystem's decisions, such as role changes and lost slots, to replication, clients and keys.
//!
//! In Redis: `replicationSetMaster`, `disconnectAllBlockedClients`, `emptyData`, `delKeysInSlot`.

use crate::node::clients::{Blocked, Clients};
use crate::node::cluster::{ClusterEffect, DataSide};
use crate::node::io::{ConnId, Outbox};
use crate::node::replication::{Replication, ReplicationIo, SyncContext};
use crate::node::step::StepContext;
use slotlab_common::model::ServerEvent;
use slotlab_common::primitives::{HostPort, NodeId, Reply, Slot, SlotSet, Time};
use slotlab_keyspace::Keyspace;

const ROLE_CHANGED: &str = "UNBLOCKED force unblock from blocking operation, instance state \
    changed (master -> replica?)";

/// The subsystems that the cluster code can affect while the cluster itself is mutably borrowed.
pub(super) struct OtherSubsystems<'a> {
    pub replication: &'a mut Replication,
    pub clients: &'a mut Clients,
    pub keyspace: &'a mut Keyspace,
    /// The node's `is_idle` flag, which is cleared whenever a cluster decision affects these subsystems.
    pub is_idle: &'a mut bool,
}

impl DataSide for OtherSubsystems<'_> {
    fn offset(&self) -> u64 {
        self.replication.bus_offset()
    }

    fn data_age_ms(&self, now: Time) -> u64 {
        self.replication.data_age_ms(now)
    }

    fn is_replicating(&self) -> bool {
        self.replication.master().is_some()
    }

    fn has_keys_in(&self, slot: Slot) -> bool {
        self.keyspace.has_keys_in(slot)
    }

    fn require_full_sync(&mut self) {
        self.replication.require_full_sync();
    }

    fn draw(&mut self, effect: ClusterEffect<'_>, cx: &mut StepContext<'_>) {
        *self.is_idle = false;
        match effect {
            ClusterEffect::Replicate { master, at } => self.follow(master, at, cx),
            ClusterEffect::BecomeMaster => {
                self.in_replication(NodeId::ZERO, cx, Replication::stop_replicating)
            }
            ClusterEffect::Flush => {
                self.keyspace.replace_contents(Keyspace::default());
                self.clients.touch_all();
            }
            ClusterEffect::DropKeys(slots) => self.drop_keys(slots, cx.out),
            ClusterEffect::EndChannels(slot) => {
                self.clients.end_shard_channels(slot, &mut cx.with(&*self.replication))
            }
            ClusterEffect::Deliver { channel, message, shard } => {
                self.clients.deliver_published(
                    channel,
                    message,
                    shard,
                    &mut cx.with(&*self.replication),
                );
            }
        }
    }
}

impl OtherSubsystems<'_> {
    /// Runs `act` on replication, then removes the replicas that it dropped from the client table.
    pub(super) fn in_replication<T>(
        &mut self,
        master: NodeId,
        cx: &mut StepContext<'_>,
        act: impl FnOnce(&mut Replication, &mut SyncContext<'_>) -> T,
    ) -> T {
        let mut cx = cx.with(ReplicationIo { master, dropped: Vec::new() });
        let result = act(self.replication, &mut cx);
        for conn in cx.others.dropped {
            self.clients.closed(conn);
        }
        result
    }

    pub(super) fn disconnect(&mut self, conn: ConnId, cx: &mut StepContext<'_>) {
        if self.clients.has(conn) {
            cx.out.close(conn);
            self.replication.replica_closed(conn, cx);
            self.clients.closed(conn);
        }
    }

    /// Makes this node a replica of `master`, whose address is `at`, and disconnects blocked clients.
    fn follow(&mut self, master: NodeId, at: HostPort, cx: &mut StepContext<'_>) {
        self.in_replication(master, cx, Replication::leave_master);
        // Clients that only wait for a pause to end stay connected, and are redirected later.
        for conn in self.clients.blocked(|blocked| !matches!(blocked, Blocked::Paused { .. })) {
            self.clients.reply(conn, Reply::error(ROLE_CHANGED), &mut cx.with(&*self.replication));
            self.disconnect(conn, cx);
        }
        self.in_replication(master, cx, |replication, cx| replication.set_master(at, cx));
    }

    /// Deletes the keys of these slots. In Redis 7.0 the deletion is not propagated, and clients that watch or track a
    /// key are not notified.
    fn drop_keys(&mut self, slots: &SlotSet, out: &mut Outbox) {
        let mut count = 0;
        for slot in slots.iter() {
            for key in self.keyspace.slot_keys(slot) {
                self.clients.signal(key);
                if out.log.profile().rules().replicates_lost_slots {
                    self.clients
                        .effects
                        .push(slotlab_common::primitives::Argv::new(["DEL".into(), key.clone()]));
                }
            }
            count += self.keyspace.clear_slot(slot);
        }
        if 0 < count {
            out.record_event(ServerEvent::DirtyKeysDeleted { count });
        }
    }
}
