//! Finds the time of the next step by simulating a copy of the world ahead of the run, so that the Auto speed can plan
//! how fast to get there.
//!
//! The copy advances by a limited number of events in each frame, so that no frame waits for it. Its results are never
//! displayed, and it restarts when the user acts. A very large world gets no lookahead, because copying it would take
//! too long.

use super::auto_speed::NextStep;
use crate::simulation::run::Run;
use crate::simulation::run::operations::Operations;
use crate::simulation::run::story_steps::{NarrationStep, narration_steps};
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::{Entry, World};
use slotlab_engine::story::{Stories, Story, StoryOutcome};
use slotlab_engine::timeline::BranchId;

/// The largest world that is copied, in units of [`World::snapshot_cost`]: about 40 servers.
const MAX_WORLD_WEIGHT: u64 = 2_400;
/// The number of events that the lookahead handles per frame.
const EVENTS_PER_FRAME: u64 = 1_500;
/// The multiple of `EVENTS_PER_FRAME` that is handled when the user asks for the next narration step.
const SEARCH_BUDGET_FACTOR: u64 = 200;
/// The base distance of the lookahead.
const BASE_DISTANCE: Millis = Millis::from_s(10);
/// The number of node timeouts that are added to `BASE_DISTANCE`.
const EXTRA_NODE_TIMEOUTS: u64 = 4;

/// A copy of the world and its stories that is simulated ahead of the run.
#[derive(Debug)]
pub(crate) struct Lookahead {
    world: World,
    stories: Stories,
    operations: Operations,
    has_operations: bool,
    /// The time of the last log entry. Operations begin shortly after one.
    last_entry: Time,
    /// The value of `World::availability_revision` when the stories were last given the state of service.
    sampled_revision: u64,
    /// The time of the next narration step, once found.
    next: Option<Time>,
    /// The state that the copy is valid for: the branch, and the number of actions and operation chapters in it.
    valid_for: (BranchId, usize),
}

impl Lookahead {
    /// Returns what is known of the run's next step. `lookahead` holds the lookahead from the previous frame.
    pub(crate) fn next_step(lookahead: &mut Option<Lookahead>, run: &Run) -> NextStep {
        let now = run.world().now();
        if let Some(at) = first_step_after(run.all_narration_steps(), now) {
            return NextStep::At(at);
        }
        if now < run.timeline().horizon() {
            // Within the time already simulated, the next recorded action is a target too.
            let mut action_times = run.timeline().actions().iter().map(|(at, _)| *at);
            return action_times
                .find(|at| now < *at)
                .map_or(NextStep::BeyondLookahead, NextStep::At);
        }
        if MAX_WORLD_WEIGHT < run.world().snapshot_cost() {
            let is_open = |story: &Story| story.outcome == StoryOutcome::Open;
            return if run.stories().all().any(is_open) {
                NextStep::Unknown
            } else {
                NextStep::BeyondLookahead
            };
        }
        // The run samples operations at other moments, so it may find a chapter earlier.
        let chapters: usize = run.operations().all().map(|(_, it)| it.chapters.len()).sum();
        let run_state =
            (run.timeline().current_branch(), run.timeline().actions().len() + chapters);
        if lookahead
            .as_ref()
            .is_none_or(|lookahead| lookahead.valid_for != run_state || lookahead.world.now() < now)
        {
            *lookahead = Some(Lookahead::new(run, run_state));
        }
        match lookahead.as_mut().and_then(|lookahead| lookahead.advance(now)) {
            Some(at) => NextStep::At(at),
            None => NextStep::BeyondLookahead,
        }
    }

    /// Searches for the next step at once, with a much larger event budget. Returns `None` if none is found.
    pub(crate) fn search(run: &Run) -> Option<Time> {
        let now = run.world().now();
        if let Some(at) = first_step_after(run.all_narration_steps(), now) {
            return Some(at);
        }
        let mut lookahead = Lookahead::new(run, (run.timeline().current_branch(), 0));
        for _ in 0..SEARCH_BUDGET_FACTOR {
            if let Some(at) = lookahead.advance(now) {
                return Some(at);
            }
        }
        None
    }

    fn new(run: &Run, valid_for: (BranchId, usize)) -> Lookahead {
        let mut world = run.world().clone();
        world.watch_packets(false);
        Lookahead {
            sampled_revision: world.availability_revision(),
            world,
            stories: run.stories().clone(),
            operations: run.operations().clone(),
            has_operations: run.has_operations,
            last_entry: run.world().now(),
            next: None,
            valid_for,
        }
    }

    /// Simulates up to `EVENTS_PER_FRAME` more events unless the next step is known, and returns its time if found.
    fn advance(&mut self, now: Time) -> Option<Time> {
        self.next = self.next.filter(|&at| now < at);
        let end = now + self.distance();
        let mut new_entries: Vec<Entry> = Vec::new();
        for _ in 0..EVENTS_PER_FRAME {
            if self.next.is_some() || !self.world.step_event(end, &mut new_entries) {
                break;
            }
            let has_new_entries = !new_entries.is_empty();
            self.last_entry = new_entries.last().map_or(self.last_entry, |entry| entry.at);
            let may_begin = self.world.now() < self.last_entry + Millis(1);
            let is_sampled = self.has_operations && (may_begin || self.operations.is_active());
            if is_sampled {
                self.operations.observe(&self.world, &new_entries);
            }
            for entry in new_entries.drain(..) {
                self.stories.add_entry(&self.world, &entry);
            }
            if self.sample_service() || has_new_entries || is_sampled {
                self.next =
                    first_step_after(&narration_steps(&self.stories, &self.operations), now);
            }
        }
        self.next
    }

    /// Passes the state of service to the stories, once all events of the current moment are done. Returns true if it
    /// may have changed.
    fn sample_service(&mut self) -> bool {
        let world = &self.world;
        let has_events_due = world.next_event_time().is_some_and(|at| at <= world.now());
        if has_events_due || world.availability_revision() == self.sampled_revision {
            return false;
        }
        self.sampled_revision = world.availability_revision();
        self.stories.add_sample(world, &(world.now(), world.availability()));
        true
    }

    fn distance(&self) -> Millis {
        let timeouts = self.world.nodes().map(|(_, node)| node.config().cluster_node_timeout);
        let longest = timeouts.max().unwrap_or_default();
        Millis(longest.0.saturating_mul(EXTRA_NODE_TIMEOUTS).saturating_add(BASE_DISTANCE.0))
    }
}

/// The first narration step after `now`.
fn first_step_after(steps: &[NarrationStep], now: Time) -> Option<Time> {
    steps.get(steps.partition_point(|step| step.at <= now)).map(|step| step.at)
}
