//! Acknowledged writes that are certain to be lost, before any node has discarded them.

use super::Run;
use crate::node::commands::keys_of;
use crate::shapes::spec::ContainerIx;
use crate::words::Argv;

/// A master that was replaced and does not know it yet.
pub(crate) struct DivergedMaster<'a> {
    pub(crate) old: ContainerIx,
    pub(crate) new: ContainerIx,
    /// What it accepted and its successor does not have; never empty.
    pub(crate) writes: Vec<&'a Argv>,
}

impl Run {
    /// The replaced masters that still hold writes which they will discard when they resynchronize.
    pub(crate) fn diverged_masters(&self) -> Vec<DivergedMaster<'_>> {
        let world = self.world();
        let Some((_, service)) = self.timeline().services().last() else { return Vec::new() };
        let diverged = |(old, node): (ContainerIx, &'_ crate::node::Node)| {
            let (first, _) = node.cluster().me().slots().ranges().first().copied()?;
            Some((old, service.of(first).owner.filter(|new| *new != old)?))
        };
        let with_writes = |(old, new): (ContainerIx, ContainerIx)| {
            let (before, after) = (world.node(old)?, world.node(new)?);
            let is_lost = |argv: &&Argv| {
                keys_of(argv).iter().any(|key| !before.keyspace().same_value(after.keyspace(), key))
            };
            let missing = before.replication().writes_missing_from(after.replication().history());
            let writes: Vec<&Argv> = missing.filter(is_lost).collect();
            (!writes.is_empty()).then_some(DivergedMaster { old, new, writes })
        };
        world.nodes().filter_map(diverged).filter_map(with_writes).collect()
    }
}
