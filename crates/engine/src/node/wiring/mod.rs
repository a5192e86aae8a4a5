//! Connects a node's subsystems: builds the context for a call into each one, and passes its results to the others.
//!
//! Invariant: a subsystem receives only itself and a [`StepContext`], never the node. All code that involves two
//! subsystems is therefore in this folder, in the event loop or in a command, where the order of their calls is
//! visible.
//!
//! A subsystem reads the others through a small type or trait, and returns a value that this folder passes on. Commands
//! are not a subsystem, and may use all of them.
//!
//! | Subsystem | Reads | Returns |
//! |---|---|---|
//! | `cluster` | `DataSide`: offset, data age, keys | `ClusterEffect`: follow a master, become one, drop keys |
//! | `replication` | Its master's id, the keys | `FromMaster`, `PsyncOutcome`, dropped replicas |
//! | `persistence` | `InMemory`: keys and replication history | `Restored`, `Disk` |
//! | `clients` | `ReplicaLinks` | `CloseMode` |
//! | `migrate` | The keys | `Migrated` |
//!
//! Each `in_…` method runs `act` on one subsystem with its context, such as `in_cluster(now, out, Cluster::cron)`.

mod cluster_effects;
mod connections;
mod disk;
mod stream;
mod sync;

use crate::node::Node;
use crate::node::clients::{ClientContext, Clients};
use crate::node::cluster::{BusContext, Cluster, ClusterEffect, DataSide};
use crate::node::io::Outbox;
use crate::node::migrate::{Migrated, Migrations};
use crate::node::persistence::{DiskContext, InMemory, Persistence};
use crate::node::replication::{Replication, SyncContext};
use crate::node::step::StepContext;
use cluster_effects::OtherSubsystems;
use slotlab_common::primitives::{HostPort, NodeId, Time};
use slotlab_keyspace::Keyspace;

impl Node {
    #[inline]
    pub(super) fn in_cluster<T>(
        &mut self,
        now: Time,
        out: &mut Outbox,
        act: impl FnOnce(&mut Cluster, &mut BusContext<'_>) -> T,
    ) -> T {
        let (cluster, mut others, mut cx) = self.subsystems(now, out);
        act(cluster, &mut cx.with(&mut others))
    }

    #[inline]
    pub(super) fn in_replication<T>(
        &mut self,
        now: Time,
        out: &mut Outbox,
        act: impl FnOnce(&mut Replication, &mut SyncContext<'_>) -> T,
    ) -> T {
        let (cluster, mut others, mut cx) = self.subsystems(now, out);
        others.in_replication(cluster.my_master().unwrap_or(NodeId::ZERO), &mut cx, act)
    }

    #[inline]
    pub(super) fn in_persistence<T>(
        &mut self,
        now: Time,
        out: &mut Outbox,
        act: impl FnOnce(&mut Persistence, &mut DiskContext<'_>) -> T,
    ) -> T {
        let others = InMemory { keys: &self.keyspace, history: self.replication.history() };
        act(
            &mut self.persistence,
            &mut StepContext { now, config: &self.config, rng: &mut self.rng, out, others },
        )
    }

    #[inline]
    pub(super) fn in_clients<T>(
        &mut self,
        now: Time,
        out: &mut Outbox,
        act: impl FnOnce(&mut Clients, &mut ClientContext<'_>) -> T,
    ) -> T {
        let others = &self.replication;
        act(
            &mut self.clients,
            &mut StepContext { now, config: &self.config, rng: &mut self.rng, out, others },
        )
    }

    /// Runs `act` on the `MIGRATE` state, and finishes the command if `act` returns its result.
    pub(super) fn in_migrations(
        &mut self,
        now: Time,
        out: &mut Outbox,
        act: impl FnOnce(&mut Migrations, &mut StepContext<'_, &Keyspace>) -> Option<Migrated>,
    ) {
        let others = &self.keyspace;
        let mut cx = StepContext { now, config: &self.config, rng: &mut self.rng, out, others };
        if let Some(migrated) = act(&mut self.migrations, &mut cx) {
            self.end_migration(now, migrated, out);
        }
    }

    /// Handles `REPLICAOF` outside cluster mode: replicates `at`, or becomes a master if it is `None`.
    pub(super) fn replicate(&mut self, now: Time, at: Option<HostPort>, out: &mut Outbox) {
        let (cluster, mut others, mut cx) = self.subsystems(now, out);
        let master = cluster.my_master().unwrap_or(NodeId::ZERO);
        others.draw(
            at.map_or(ClusterEffect::BecomeMaster, |at| ClusterEffect::Replicate { master, at }),
            &mut cx,
        );
    }

    /// Borrows the cluster, the subsystems that it can affect, and a context separately.
    #[inline]
    fn subsystems<'a>(
        &'a mut self,
        now: Time,
        out: &'a mut Outbox,
    ) -> (&'a mut Cluster, OtherSubsystems<'a>, StepContext<'a>) {
        let Node { cluster, replication, clients, keyspace, config, rng, is_idle, .. } = self;
        (
            cluster,
            OtherSubsystems { replication, clients, keyspace, is_idle },
            StepContext { now, config, rng, out, others: () },
        )
    }
}
