//! Computes the progress of the latest slot migration at the cursor.

use super::baseline::Baseline;
use super::sample::{Transfer, moved_key_count, open_transfers};
use super::{Kind, Operations, Phase};
use slotlab_common::primitives::Time;
use slotlab_engine::sim::World;

pub(crate) struct MoveProgress<'a> {
    pub(crate) started_at: Time,
    /// Its last chapter, once it has ended.
    pub(crate) end: Option<(Time, Phase)>,
    pub(crate) moved: Vec<Transfer>,
    /// The keys that were migrated with those slots.
    pub(crate) moved_keys: usize,
    /// All transfers that the migration will have made when it ends; `None` while they are unknown.
    pub(crate) planned: Option<Vec<Transfer>>,
    pub(crate) baseline: &'a Baseline,
}

impl MoveProgress<'_> {
    /// None unless the latest operation is a migration.
    pub(super) fn latest<'a>(
        operations: &'a Operations,
        world: &World,
    ) -> Option<MoveProgress<'a>> {
        let operation = operations.all.iter().rfind(|it| it.started_at() <= world.now())?;
        let (Kind::Migration(migration), Some(baseline)) = (&operation.kind, &operation.baseline)
        else {
            return None;
        };
        let end = operation.end().filter(|(at, _)| *at <= world.now());
        let (moved, planned) = if end.is_some() {
            (migration.transfers.clone(), Some(migration.transfers.clone()))
        } else if operation.program.exists() {
            (migration.transfers_until(world), baseline.plan.clone())
        } else {
            let moved = migration.transfers_until(world);
            let mut open = open_transfers(world);
            for transfer in &mut open {
                moved.iter().for_each(|it| transfer.slots = transfer.slots.without(&it.slots));
            }
            (moved.clone(), Some([moved, open].concat()))
        };
        let moved_keys =
            if end.is_some() { migration.moved_keys } else { moved_key_count(world, &moved) };
        Some(MoveProgress {
            started_at: operation.started_at(),
            end,
            moved,
            moved_keys,
            planned,
            baseline,
        })
    }

    pub(crate) fn is_active(&self) -> bool {
        self.end.is_none()
    }
}
