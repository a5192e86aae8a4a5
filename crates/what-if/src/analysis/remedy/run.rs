//! Runs one remedy on one copy of the cluster. The run advances by a limited number of events at a time.

use super::plan::Plan;
use crate::analysis::simulation::TICK;
use crate::analysis::trial::{Limits, Trial};
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::diagnosis::{Diagnosis, SelfRecovery};
use slotlab_engine::sim::World;
use slotlab_engine::sim::access::reseed;

/// The shortest time that a copy runs after the last action.
const DURATION: Millis = Millis::from_s(60);
/// How often a copy that is still changing after that time is diagnosed again.
const DIAGNOSIS_INTERVAL: Millis = Millis::from_s(5);
/// Each further seed acts this much later, as a person would, which reveals results that depend on the moment.
const DELAY_PER_SEED: Millis = Millis(700);

#[derive(Clone, Debug)]
pub(super) struct Run {
    pub(super) trial: Trial,
    /// The time of the plan's first action. The spans below count from it.
    start: Time,
    actions_done: usize,
    next_tick: Time,
    next_diagnosis: Millis,
    limit: Millis,
    /// When the last outage ended.
    pub(super) last_down: Millis,
    /// When a slot's owner, or its status for clients, last changed.
    pub(super) last_change: Millis,
    changes: u64,
}

impl Run {
    /// Prepares a run. Seed 0 continues the world with its own random numbers; any other seed reseeds it.
    pub(super) fn new(mut world: World, plan: &Plan, seed: u32) -> Run {
        if 0 < seed {
            reseed(&mut world, Seed(seed.into()));
        }
        let limits = Limits::of_world(&world);
        let start = world.now() + Millis(DELAY_PER_SEED.0 * u64::from(seed));
        Run {
            start,
            actions_done: 0,
            next_tick: start,
            next_diagnosis: Millis(plan.end.0 + DURATION.max(limits.detection).0),
            limit: Millis(plan.end.0 + limits.end.0),
            last_down: Millis(0),
            last_change: Millis(0),
            changes: world.availability_revision(),
            trial: Trial::of_world(world),
        }
    }

    pub(super) fn elapsed(&self) -> Millis {
        self.trial.world().now().since(self.start)
    }

    /// Returns the copy's diagnosis once the run is over.
    pub(super) fn advance(&mut self, plan: &Plan, events: u32) -> Option<Diagnosis> {
        (0..events)
            .find_map(|_| if self.trial.step(self.next_tick) { None } else { self.tick(plan) })
    }

    fn tick(&mut self, plan: &Plan) -> Option<Diagnosis> {
        let elapsed = self.elapsed();
        while let Some((_, action)) =
            plan.actions.get(self.actions_done).filter(|it| it.0 <= elapsed)
        {
            self.trial.apply_action(action.clone());
            self.actions_done += 1;
        }
        self.next_tick += TICK;
        let world = self.trial.world();
        if !self.trial.is_serving() {
            self.last_down = Millis(elapsed.0 + TICK.0);
        }
        if self.changes != world.availability_revision() {
            (self.changes, self.last_change) = (world.availability_revision(), elapsed);
        }
        if elapsed < self.next_diagnosis {
            return None;
        }
        self.next_diagnosis.0 += DIAGNOSIS_INTERVAL.0;
        let diagnosis = Diagnosis::of(world);
        let is_changing = !diagnosis.is_healthy() && diagnosis.self_recovery != SelfRecovery::No
            || elapsed.0 < self.last_change.0 + 2 * DIAGNOSIS_INTERVAL.0;
        (!is_changing || self.limit <= elapsed).then_some(diagnosis)
    }
}
