//! State that the diagram of a lesson part keeps between frames, such as each node's role at the start of the part.

use crate::formats::part_view::{LessonPicture, PartView};
use crate::lessons::handler::PART_START_GAP;
use crate::lessons::{ActiveLesson, Lessons, PartPhase, PartStart};
use crate::simulation::requests::hops::{role_of, shard_of};
use crate::simulation::run::Run;
use crate::simulation::run::forecast::FutureRole;
use crate::tools::builder::steps::CreateSteps;
use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::history::{ClientKind, Operation};
use slotlab_engine::sim::{SlotAvailability, World};

/// The number of recent operations that are searched for typed keys.
const RECENT_OPERATIONS: usize = 256;

#[derive(Debug, Default)]
pub(crate) struct PartPicture {
    /// Identifies the open part: the run's number, the part's index, and where the part began.
    part: Option<(u64, usize, Option<PartStart>)>,
    /// Whether the part was answered, and the number of service changes, as of the last update.
    synced_at: Option<(bool, usize)>,
    /// Each node's role when the part began. It decides the node's place for the whole part.
    pub(crate) roles: Vec<FutureRole>,
    /// The masters that had already been replaced when the part began, but still claimed their slots.
    pub(crate) replaced: Vec<ContainerIx>,
    pub(crate) create: Option<CreateSteps>,
}

impl ActiveLesson {
    fn is_answered(&self) -> bool {
        !matches!(self.phase, PartPhase::Predicting { .. } | PartPhase::Working)
            || self.debrief.is_some()
    }
}

impl Lessons {
    /// The picture and the controls of the open part, at its current phase.
    pub(crate) fn part_view(&self) -> Option<&PartView> {
        let (lesson, at) = self.open_lesson()?;
        let part = lesson.parts.get(at.part)?;
        Some(if at.is_answered() { &part.answered_view } else { &part.view })
    }
}

impl PartPicture {
    /// Updates the state from the run. Returns the part's initial and current view if the part or its phase has
    /// changed.
    #[inline(never)]
    pub(crate) fn sync<'a>(
        &mut self,
        run: &Run,
        lessons: &'a Lessons,
    ) -> Option<[&'a PartView; 2]> {
        let (lesson, at) = lessons.open_lesson().filter(|_| !lessons.is_headless)?;
        let part = Some((run.instance_id(), at.part, at.part_start()));
        if self.part != part {
            // A restored part is already past its beginning, so look up the world as it was then.
            let start = at
                .part_start()
                .map(|it| it.at + PART_START_GAP)
                .filter(|it| *it < run.world().now());
            let earlier = start.and_then(|it| run.timeline().find_world(it, it, &|_| true));
            let world = earlier.as_ref().unwrap_or(run.world());
            let availability = world.availability();
            let (roles, owners) = (roles(run, world, &availability), availability.owners());
            let is_replaced =
                |ix: &ContainerIx| role_of(world, *ix).1.is_some() && !owners.contains(ix);
            let replaced = run.shown_servers().iter().copied().filter(is_replaced).collect();
            *self = PartPicture { part, roles, replaced, ..PartPicture::default() };
        }
        let before =
            self.synced_at.replace((at.is_answered(), run.timeline().availability().len()));
        let view = (before != self.synced_at).then(|| lessons.part_view())??;
        if view.picture == Some(LessonPicture::Create) {
            self.create = CreateSteps::of_run(run);
        }
        let is_new = before.is_none_or(|(was_answered, _)| was_answered != at.is_answered());
        is_new.then(|| [&lesson.parts[at.part].view, view])
    }
}

/// Returns each server's role, even in an unfinished cluster. Before any slot is assigned, the predicted roles are
/// used.
fn roles(run: &Run, world: &World, availability: &SlotAvailability) -> Vec<FutureRole> {
    let (servers, owners) = (run.shown_servers(), availability.owners());
    let role = |(&ix, &forecast): (&ContainerIx, &FutureRole)| {
        let spans = availability.spans.iter().rev().filter(|span| span.owner == Some(ix));
        let largest = spans.max_by_key(|span| span.last.number() - span.first.number());
        let master = shard_of(world, availability, ix);
        match (largest, servers.iter().position(|it| *it == master && owners.contains(it))) {
            (Some(span), _) => {
                FutureRole::Master { first: span.first.number(), last: span.last.number() }
            }
            (None, Some(master)) => FutureRole::ReplicaOf(master),
            _ if owners.is_empty() || forecast == FutureRole::Unassigned => forecast,
            _ => FutureRole::AddedLater,
        }
    };
    servers.iter().zip(run.shown_placement().roles()).map(role).collect()
}

/// The keys of the commands that were typed in the open part, the newest first.
pub(crate) fn typed_keys(run: &Run, lessons: &Lessons) -> Vec<Bytes> {
    let since = lessons.active.as_ref().and_then(ActiveLesson::part_start).map(|begin| begin.at);
    let keys = |operation: &Operation| match &operation.command[..] {
        [name, sub, key]
            if name.eq_ignore_ascii_case(b"cluster") && sub.eq_ignore_ascii_case(b"keyslot") =>
        {
            vec![key.clone()]
        }
        _ => operation.keys().into_iter().rev().collect(),
    };
    let recent = run.world().history().operations().rev().take(RECENT_OPERATIONS);
    recent
        .filter(|it| it.kind == ClientKind::RedisCli && since < Some(it.started_at))
        .flat_map(keys)
        .collect()
}
