//! Detects node joins and slot migrations in a running cluster, and splits each into chapters for the narration.
//!
//! The log has no server events for open slots or migration jobs, so the nodes' state is sampled whenever a branch has grown.
//! After a jump in time, a chapter is dated to the next sample. The counts do not depend on the sampling.

pub(crate) mod baseline;
mod join;
pub(crate) mod migration;
mod plan;
pub(crate) mod progress;
pub(crate) mod sample;

use super::Run;
use baseline::Baseline;
use join::Join;
use migration::Migration;
use progress::MoveProgress;
use sample::{Program, Sample, Transfer, running_manager};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::{Entry, World};
use slotlab_engine::timeline::Timeline;
use std::sync::Arc;

/// The story index of the first operation. Those below are failures.
pub(crate) const FIRST_STORY: usize = 1 << 20;
/// Nodes that join a cluster younger than this are part of its creation.
const CREATION: Millis = Millis(200);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Phase {
    Handshake,
    Known,
    JoinedAsMaster,
    JoinedAsReplica(ContainerIx),
    JoinFailed,
    SlotsOpen,
    NewOwner,
    Moved,
    /// Slots moved and none is left open, but the program may have failed before the next one.
    MoveUnconfirmed,
    MoveStopped,
}

impl Phase {
    pub(crate) fn is_last(self) -> bool {
        !matches!(self, Phase::Handshake | Phase::Known | Phase::SlotsOpen | Phase::NewOwner)
    }
}

#[derive(Clone, Debug)]
pub(crate) enum Kind {
    Join(Join),
    Migration(Box<Migration>),
}

#[derive(Clone, Debug)]
pub(crate) struct Operation {
    /// The node that joins, or the first that gets slots.
    pub(crate) node: ContainerIx,
    pub(crate) kind: Kind,
    /// Never empty.
    pub(crate) chapters: Vec<(Time, Phase)>,
    program: Program,
    /// The slots and keys at the start, if this is a migration.
    baseline: Option<Arc<Baseline>>,
}

impl Operation {
    pub(crate) fn started_at(&self) -> Time {
        self.chapters[0].0
    }

    /// Its last chapter, once it has ended.
    pub(crate) fn end(&self) -> Option<(Time, Phase)> {
        self.chapters.last().copied().filter(|(_, phase)| phase.is_last())
    }

    fn advance(&mut self, world: &World, sample: &Sample, entries: &[Entry]) {
        self.program.read(world, entries);
        while let Some(&(_, phase)) = self.chapters.last().filter(|it| !it.1.is_last()) {
            let next = match &mut self.kind {
                Kind::Join(join) => join.next(phase, self.node, world, &self.program),
                Kind::Migration(migration) => migration.next(phase, world, sample, &self.program),
            };
            let Some(next) = next else { break };
            self.chapters.push((world.now(), next));
        }
    }
}

/// The operations of one branch.
#[derive(Clone, Debug, Default)]
pub(crate) struct Operations {
    all: Vec<Operation>,
    sample: Option<Sample>,
    /// The plan of a program that has started and not yet moved a slot.
    plan: Option<Vec<Transfer>>,
    /// Since when a node has known an owner for every slot.
    formed_at: Option<Time>,
    /// How many log entries were read.
    entries_read: usize,
    /// Whether this is a copy from the parent branch that has not yet been rewound to the fork point.
    is_inherited: bool,
}

impl Operations {
    /// All operations, each with its story index.
    pub(crate) fn all(&self) -> impl Iterator<Item = (usize, &Operation)> {
        (FIRST_STORY..).zip(&self.all)
    }

    pub(crate) fn get(&self, story: usize) -> Option<&Operation> {
        self.all.get(story.checked_sub(FIRST_STORY)?)
    }

    pub(crate) fn is_active(&self) -> bool {
        self.all.iter().any(|operation| operation.end().is_none())
    }

    pub(crate) fn is_migrating(&self, at: Time) -> bool {
        let mut migrations = self.all.iter().filter(|it| matches!(it.kind, Kind::Migration(_)));
        migrations.any(|it| it.started_at() <= at && it.end().is_none_or(|(end, _)| at < end))
    }

    pub(crate) fn for_new_branch(&self) -> Operations {
        Operations { sample: None, plan: None, is_inherited: true, ..self.clone() }
    }

    /// Takes a sample, if the cursor is at the end of its branch.
    pub(crate) fn read(&mut self, timeline: &Timeline) {
        let log = timeline.whole_log();
        if std::mem::take(&mut self.is_inherited) {
            let branch =
                timeline.branch_views().find(|branch| branch.id == timeline.current_branch());
            let start =
                branch.and_then(|branch| branch.forked_from).map_or(timeline.now(), |(_, at)| at);
            self.rewind(start.min(timeline.now()));
            self.entries_read = log.partition_point(|entry| entry.at < start);
        }
        if timeline.horizon() <= timeline.now() {
            self.observe(timeline.world(), log.get(self.entries_read..).unwrap_or_default());
            self.entries_read = log.len();
        }
    }

    fn rewind(&mut self, to: Time) {
        self.formed_at = self.formed_at.filter(|since| *since <= to);
        for operation in &mut self.all {
            operation.chapters.retain(|(at, phase)| *at < to || *at == to && !phase.is_last());
            operation.program.exit = operation.program.exit.filter(|(at, _)| *at < to);
            if let (None, Kind::Migration(migration)) = (operation.end(), &mut operation.kind) {
                migration.rewind(to);
            }
        }
        self.all.retain(|operation| !operation.chapters.is_empty());
    }

    /// Takes a sample. `entries` are those since the last one.
    pub(crate) fn observe(&mut self, world: &World, entries: &[Entry]) {
        let sample = Sample::of(world, self.sample.as_ref());
        if let Some(before) = self
            .sample
            .take()
            .filter(|before| before.nodes != sample.nodes || before.jobs != sample.jobs)
        {
            self.begin(world, &before, &sample, entries);
        }
        let started = entries.iter().rev().take_while(|entry| entry.at == world.now());
        let plan = started.filter_map(|entry| entry.action()).find_map(|it| plan::of(world, it));
        self.plan = plan.or(self.plan.take()).filter(|_| running_manager(world).is_some());
        self.formed_at = sample.has_cluster.then(|| self.formed_at.unwrap_or(world.now()));
        for operation in self.all.iter_mut().filter(|operation| operation.end().is_none()) {
            operation.advance(world, &sample, entries);
        }
        self.sample = Some(sample);
    }

    fn begin(&mut self, world: &World, before: &Sample, sample: &Sample, entries: &[Entry]) {
        let is_moving =
            self.all.iter().any(|it| it.end().is_none() && matches!(it.kind, Kind::Migration(_)));
        let mut push = |node, kind, phase, baseline| {
            let chapters = vec![(world.now(), phase)];
            let program = Program::of(world, before, sample, entries);
            self.all.push(Operation { node, kind, chapters, program, baseline });
        };
        if self.formed_at.is_some_and(|since| since + CREATION <= world.now()) {
            for node in sample.newcomers(before) {
                push(node, Kind::Join(Join::default()), Phase::Handshake, None);
            }
        }
        if !is_moving && let Some((node, migration)) = Migration::begin(world, before, sample) {
            let baseline = Arc::new(Baseline::new(world, before, self.plan.take()));
            push(node, Kind::Migration(Box::new(migration)), Phase::SlotsOpen, Some(baseline));
        }
    }
}

impl Run {
    pub(crate) fn operations(&self) -> &Operations {
        &self.branch_data().operations
    }

    /// Whether a failure began after `at`, up to the cursor. If so, an operation that ended at `at` is not shown.
    pub(crate) fn has_failure_since(&self, at: Time) -> bool {
        self.stories().all().any(|story| at < story.began && story.began <= self.world().now())
    }

    pub(crate) fn move_progress(&self) -> Option<MoveProgress<'_>> {
        MoveProgress::latest(self.operations(), self.world())
    }

    pub(super) fn read_operations(&mut self) {
        if self.has_operations {
            self.all_branch_data[self.timeline.current_branch().0].operations.read(&self.timeline);
        }
    }

    /// A lesson explains joins and migrations itself, at its own pace.
    pub(crate) fn ignore_operations(&mut self) {
        if std::mem::take(&mut self.has_operations) {
            self.all_branch_data
                .iter_mut()
                .for_each(|data| data.operations = Operations::default());
            self.refresh_derived_state();
        }
    }
}
