//! The causes of an outage. A master is *lost* if it is stopped, frozen, cut off, or has another node ID.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::variables::gaps::ListingGap;
use slotlab_common::primitives::{NodeId, Slot};

/// One thing that is wrong with a cluster.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "each variant describes its fields")]
pub enum Cause {
    /// The servers do not form a cluster yet.
    NotCreated,
    /// Without the `lost` ones, too few of the `masters` are left to vote.
    NoMajority { lost: Vec<ContainerIx>, masters: usize },
    /// These replicas can replace the lost master.
    FailingOver { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// A lost master has no replicas, or only `lost` ones.
    NoReplica { master: ContainerIx, lost: Vec<ContainerIx> },
    /// The replicas' data is too old for an election.
    StaleReplica { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// The replicas have not synchronized since they started.
    UnsyncedReplica { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// The replicas have `cluster-replica-no-failover`.
    FailoverDisabled { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// Too few nodes have the master's address to mark it FAIL.
    NotDetected { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// A listing shows that the replicas have not taken over, but not why.
    NotReplaced { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// The master rejects the replicas' `masterauth` or `masteruser`.
    WrongCredentials { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// The replicas cannot load the master's snapshots.
    SnapshotVersion { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// `min-replicas-to-write` is `needed`, and the `lost` replicas do not count.
    TooFewReplicas { master: ContainerIx, needed: u32, lost: Vec<ContainerIx> },
    /// These inclusive ranges have no owner, in truth or in a master's view.
    UncoveredSlots { ranges: Vec<(Slot, Slot)> },
    /// A migration was left unfinished. If it `stops_target`, that node still gives the slot to a failed master.
    OpenSlot {
        slot: Slot,
        source: Option<ContainerIx>,
        target: Option<ContainerIx>,
        stops_target: bool,
    },
    /// The node's former `id` still owns slots.
    IdentityLost { node: ContainerIx, id: NodeId },
    /// Network rules keep these nodes from others.
    Partition { nodes: Vec<ContainerIx>, is_one_way: bool },
    /// Network rules keep clients from masters that the cluster reaches.
    ClientsCutOff { masters: Vec<ContainerIx> },
    /// The address that a node announces does not lead to it.
    WrongAddress { node: ContainerIx, announced: String },
    /// The node lists a running `peer` as `noaddr`.
    NoAddress { node: ContainerIx, peer: ContainerIx },
    /// Their peers know these nodes only by their old addresses.
    AddressesChanged { nodes: Vec<ContainerIx> },
    /// A listing shows that running nodes suspect each other, but not why.
    Unreachable { nodes: Vec<ContainerIx> },
    /// These nodes lost their network when the `owner` of its namespace stopped.
    SharedNetwork { owner: ContainerIx, nodes: Vec<ContainerIx> },
    /// These masters are paused, and may not be replaced.
    Frozen { nodes: Vec<ContainerIx> },
    /// These nodes are starting, or loading their data.
    Restarting { nodes: Vec<ContainerIx> },
    /// These masters are in `CLIENT PAUSE` or `DEBUG SLEEP`.
    WritesPaused { masters: Vec<ContainerIx> },
    /// The fault is over, but these masters do not serve yet.
    Recovering { nodes: Vec<ContainerIx> },
    /// A listing shows that these nodes cannot write their snapshot or append-only file.
    FailedSave { nodes: Vec<ContainerIx> },
    /// A listing shows that these nodes have reached `maxmemory`.
    MemoryFull { nodes: Vec<ContainerIx> },
    /// A listing has the views of these nodes, but no other view has them.
    NotMember { nodes: Vec<ContainerIx> },
    /// A listing shows that only these replicas still know a lost master.
    Forgotten { master: ContainerIx, replicas: Vec<ContainerIx> },
    /// No pod has the listed addresses of these nodes, and other pods run.
    NoPod { nodes: Vec<ContainerIx> },
    /// A listing allows no verdict, and no other cause explains that.
    Gap { gap: ListingGap, detail: String },
    /// None of the other causes explains the outage.
    Unknown,
}

impl Cause {
    /// Its name in JSON.
    pub const fn name(&self) -> &'static str {
        self.message().split_at("diagnosis-".len()).1
    }

    pub(super) const fn message(&self) -> &'static str {
        match self {
            Cause::NotCreated => "diagnosis-not-created",
            Cause::NoMajority { .. } => "diagnosis-no-majority",
            Cause::FailingOver { .. } => "diagnosis-failover-in-progress",
            Cause::NoReplica { .. } => "diagnosis-no-replica",
            Cause::StaleReplica { .. } => "diagnosis-replica-too-stale",
            Cause::UnsyncedReplica { .. } => "diagnosis-unsynced-replica",
            Cause::FailoverDisabled { .. } => "diagnosis-failover-disabled",
            Cause::NotDetected { .. } => "diagnosis-not-detected",
            Cause::NotReplaced { .. } => "diagnosis-not-replaced",
            Cause::WrongCredentials { .. } => "diagnosis-replica-password",
            Cause::SnapshotVersion { .. } => "diagnosis-snapshot-version",
            Cause::TooFewReplicas { .. } => "diagnosis-too-few-replicas",
            Cause::UncoveredSlots { .. } => "diagnosis-unassigned-slots",
            Cause::OpenSlot { .. } => "diagnosis-open-slot",
            Cause::IdentityLost { .. } => "diagnosis-disk-lost",
            Cause::Partition { .. } => "diagnosis-partition",
            Cause::ClientsCutOff { .. } => "diagnosis-clients-cut-off",
            Cause::WrongAddress { .. } => "diagnosis-wrong-address",
            Cause::NoAddress { .. } => "diagnosis-no-address",
            Cause::AddressesChanged { .. } => "diagnosis-addresses-changed",
            Cause::Unreachable { .. } => "diagnosis-unreachable",
            Cause::SharedNetwork { .. } => "diagnosis-shared-network-namespace",
            Cause::Frozen { .. } => "diagnosis-frozen",
            Cause::Restarting { .. } => "diagnosis-restarting",
            Cause::WritesPaused { .. } => "diagnosis-writes-paused",
            Cause::Recovering { .. } => "diagnosis-recovering",
            Cause::FailedSave { .. } => "diagnosis-failed-save",
            Cause::MemoryFull { .. } => "diagnosis-memory-full",
            Cause::NotMember { .. } => "diagnosis-not-member",
            Cause::Forgotten { .. } => "diagnosis-forgotten-master",
            Cause::NoPod { .. } => "diagnosis-no-pod",
            Cause::Unknown | Cause::Gap { gap: ListingGap::Down, .. } => "diagnosis-unknown",
            Cause::Gap { .. } => "diagnosis-no-verdict",
        }
    }

    /// The nodes that it is about, a master before its replicas.
    pub fn nodes(&self) -> Vec<ContainerIx> {
        let (subject, others) = self.parts();
        [subject.as_slice(), others].concat()
    }

    /// The node that it is mainly about, if there is one, and the others.
    pub(super) fn parts(&self) -> (Option<ContainerIx>, &[ContainerIx]) {
        match self {
            Cause::NotCreated
            | Cause::UncoveredSlots { .. }
            | Cause::Gap { .. }
            | Cause::Unknown => (None, &[]),
            Cause::FailingOver { master, replicas }
            | Cause::NoReplica { master, lost: replicas }
            | Cause::StaleReplica { master, replicas }
            | Cause::UnsyncedReplica { master, replicas }
            | Cause::FailoverDisabled { master, replicas }
            | Cause::NotDetected { master, replicas }
            | Cause::Forgotten { master, replicas }
            | Cause::NotReplaced { master, replicas }
            | Cause::WrongCredentials { master, replicas }
            | Cause::SnapshotVersion { master, replicas }
            | Cause::TooFewReplicas { master, lost: replicas, .. } => (Some(*master), replicas),
            Cause::OpenSlot { source, target, .. } => (*source, target.as_slice()),
            Cause::IdentityLost { node, .. } | Cause::WrongAddress { node, .. } => {
                (Some(*node), &[])
            }
            Cause::NoAddress { node, peer } => (Some(*node), std::slice::from_ref(peer)),
            Cause::SharedNetwork { owner, nodes } => (Some(*owner), nodes),
            Cause::NoMajority { lost: nodes, .. }
            | Cause::Partition { nodes, .. }
            | Cause::ClientsCutOff { masters: nodes }
            | Cause::AddressesChanged { nodes }
            | Cause::Unreachable { nodes }
            | Cause::FailedSave { nodes }
            | Cause::MemoryFull { nodes }
            | Cause::NotMember { nodes }
            | Cause::NoPod { nodes }
            | Cause::Frozen { nodes }
            | Cause::Restarting { nodes }
            | Cause::WritesPaused { masters: nodes }
            | Cause::Recovering { nodes } => (None, nodes),
        }
    }
}
