//! Follows the latest request on the ring, and paces its hops. Only the drawing takes time: the run never waits for it.

use super::hops::{Hop, HopKind};
use super::{Requests, latest};
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::Operation;

/// How long a hop takes, in wall microseconds. A copy takes twice as long.
const HOP_US: u64 = 500_000;
/// How many times faster a repeated route and a replay are drawn.
const FAST_FACTOR: u64 = 3;
/// A request that is older when it is first seen is drawn finished.
const MAX_AGE: Millis = Millis(1500);

/// The speed of the drawing, and what decides it.
#[derive(Debug, Default)]
pub(super) struct Pace {
    is_fast: bool,
    /// The run in which the last request was followed.
    run: Option<u64>,
    /// The hops of the last request that has played.
    route: Vec<(HopKind, Option<ContainerIx>)>,
}

impl Pace {
    pub(super) fn duration_us(&self, hop: &Hop) -> u64 {
        let normal_us = if hop.replicas.is_empty() { HOP_US } else { 2 * HOP_US };
        if self.is_fast { normal_us / FAST_FACTOR } else { normal_us }
    }
}

impl Requests {
    pub(super) fn is_on_ring(&self) -> bool {
        self.clock.ring_needs_world.is_some()
    }

    /// The request that the ring and the card show.
    pub(crate) fn drawn<'a>(&self, run: &'a Run) -> Option<&'a Operation> {
        self.operation(run).filter(|_| self.is_on_ring())
    }

    /// The cluster after the hops that have arrived on the ring.
    pub(crate) fn arrived_world<'a>(&'a self, run: &'a Run) -> &'a World {
        if self.is_on_ring() { self.world(run) } else { run.world() }
    }

    /// Whether the drawing has yet to bring a copy to this replica.
    pub(crate) fn is_copying_to(&self, run: &Run, replica: ContainerIx) -> bool {
        let is_copy = |it: &Hop| it.kind == HopKind::Replicate && it.replicas.contains(&replica);
        self.position().is_some_and(|(hop, _)| {
            self.is_on_ring() && self.hops(run).iter().skip(hop).any(is_copy)
        })
    }

    pub(crate) fn is_fast(&self) -> bool {
        self.pace.is_fast
    }

    /// Shows all hops at once.
    pub(crate) fn finish_drawing(&mut self) {
        if self.is_on_ring() {
            (self.selection, self.is_pinned) = (None, false);
        }
    }

    pub(super) fn sync_ring(&mut self, run: &Run, is_first: bool, has_moved: bool) {
        let request = latest::find(run, self.index.since.unwrap_or(run.zero()));
        let is_same_run = self.pace.run.replace(run.instance_id()) == Some(run.instance_id());
        let number = request.map(|it| it.id.number());
        if has_moved || number != self.followed {
            self.finish_drawing();
        }
        if number == self.followed {
            return;
        }
        self.follow(number);
        let is_new = request.is_some_and(|it| run.world().now() < it.started_at + MAX_AGE);
        if is_new && is_same_run && !is_first && self.clock.may_animate {
            self.play(run);
        }
    }

    fn play(&mut self, run: &Run) {
        let route: Vec<_> = self.hops(run).iter().map(|it| (it.kind, it.node)).collect();
        let is_replay = run.timeline().applied_actions().len() < run.timeline().actions().len();
        self.pace.is_fast = is_replay || 1 < route.len() && route == self.pace.route;
        self.pace.route = route;
        self.select(run, 0, true);
    }
}
