//! One branch of a timeline: stores its actions, log and snapshots, and replays it to any time.
//!
//! Snapshots are spaced by replay cost, counted in events, so a quiet hour needs few and a busy second many. When there
//! are too many, every second one is dropped and the spacing doubles. Memory is therefore bounded, and the cost of a
//! seek grows only with the length of the history.

use slotlab_common::primitives::Time;
use crate::sim::client::application::keys::is_adding_keys;
use crate::sim::history::History;
use crate::sim::service::Samples;
use crate::sim::{Action, Entry, World};
use crate::timeline::BranchId;
use crate::timeline::new_entries::{Answered, NewEntries};
use std::sync::Arc;

/// A world, and how many of its branch's actions have been applied to it.
#[derive(Clone, Debug)]
pub(super) struct BranchPoint {
    pub(super) world: World,
    pub(super) played: usize,
}

#[derive(Clone, Debug)]
pub(super) struct BranchState {
    pub(super) parted: Option<(BranchId, Time)>,
    pub(super) actions: Vec<(Time, Action)>,
    /// In order of time; the first is the origin. Branches share those of their common past.
    pub(super) snapshots: Vec<Arc<BranchPoint>>,
    /// The log entries up to the horizon.
    pub(super) log: Vec<Entry>,
    /// The most recent replies to external clients, up to the horizon.
    pub(super) answers: Vec<Answered>,
    /// Each change in slot availability up to the horizon.
    pub(super) services: Samples,
    pub(super) horizon: Time,
    /// The operations up to the horizon, while the cursor is elsewhere.
    pub(super) history: History,
    /// How many events lie between two snapshots.
    pub(super) spacing: u64,
}

/// The initial spacing of snapshots in events, which is a few milliseconds of replay for a small world.
const FIRST_SPACING: u64 = 2500;
/// What all snapshots of a branch may take together, in units of [`World::weight`]: 25 snapshots of 100 nodes, at about
/// 2 MB each.
const BUDGET: u64 = 300_000;
/// The lower bound on the snapshot limit of a branch.
const MIN_SNAPSHOTS: u64 = 3;
/// The upper bound on the snapshot limit of a branch.
const MAX_SNAPSHOTS: u64 = 128;
/// The number of recent replies to external clients that are kept.
const MAX_ANSWERS: usize = 2_000;

impl BranchState {
    pub(super) fn new(origin: &BranchPoint) -> BranchState {
        let mut services = Samples::default();
        services.look(&origin.world);
        BranchState {
            parted: None,
            actions: Vec::new(),
            snapshots: vec![Arc::new(origin.clone())],
            log: Vec::new(),
            answers: Vec::new(),
            services,
            horizon: origin.world.now(),
            history: History::default(),
            spacing: FIRST_SPACING,
        }
    }

    /// A branch that shares this one's past up to `now`.
    pub(super) fn fork(&self, from: BranchId, now: Time, played: usize) -> BranchState {
        let past =
            |moment: &&Arc<BranchPoint>| moment.played <= played && moment.world.now() <= now;
        BranchState {
            parted: Some((from, now)),
            actions: self.actions[..played].to_vec(),
            snapshots: self.snapshots.iter().filter(past).cloned().collect(),
            log: self.log_until(now).to_vec(),
            answers: self.answers_until(now).to_vec(),
            services: self.services.until(now),
            horizon: now,
            history: History::default(),
            spacing: self.spacing,
        }
    }

    /// A branch that shares this one's past, but only its first `played` actions. Other events at the time `at` are
    /// logged again when it is replayed.
    pub(super) fn fork_before(&self, from: BranchId, at: Time, played: usize) -> BranchState {
        let origin = self.origin();
        let mut branch = if origin.world.now() < at {
            self.fork(from, Time(at.0 - 1), played)
        } else {
            BranchState { actions: self.actions[..played].to_vec(), ..BranchState::new(origin) }
        };
        branch.parted = Some((from, at));
        // Replay resumes from the last snapshot, so availability is sampled again from there.
        let last = branch.snapshots.last().map_or(at, |moment| moment.world.now());
        branch.services = branch.services.until(last);
        branch
    }

    pub(super) fn origin(&self) -> &BranchPoint {
        &self.snapshots[0]
    }

    pub(super) fn log_until(&self, now: Time) -> &[Entry] {
        &self.log[..self.log.partition_point(|entry| entry.at <= now)]
    }

    pub(super) fn answers_until(&self, now: Time) -> &[Answered] {
        &self.answers[..self.answers.partition_point(|answer| answer.at <= now)]
    }

    /// Appends the entries and replies that are new. A replay produces known ones again, which are skipped.
    pub(super) fn remember(&mut self, fresh: NewEntries) {
        let last = self.log.last().map(|entry| entry.id);
        self.log.extend(fresh.entries.into_iter().filter(|entry| last < Some(entry.id)));
        let last = self.answers.last().map(|answer| answer.nth);
        self.answers.extend(fresh.answers.into_iter().filter(|answer| last < Some(answer.nth)));
        if 2 * MAX_ANSWERS < self.answers.len() {
            self.answers.drain(..self.answers.len() - MAX_ANSWERS);
        }
    }

    /// Moves `moment`, which is on this branch, to the time `to`, replaying from the nearest snapshot if necessary.
    pub(super) fn replay_to(&mut self, moment: &mut BranchPoint, to: Time) {
        let now = moment.world.now();
        let nearest = self.snapshots.partition_point(|s| s.world.now() <= to).saturating_sub(1);
        let nearest = &self.snapshots[nearest];
        if to < now || now < nearest.world.now() {
            *moment = BranchPoint::clone(nearest);
        }
        while let Some((at, action)) = self.actions.get(moment.played).filter(|(at, _)| *at <= to) {
            let (at, action) = (*at, action.clone());
            self.run(moment, at);
            let mut fresh = NewEntries::default();
            let again = moment.world.apply(&action, &mut fresh);
            assert!(again.is_ok(), "an action that was possible once is possible in every replay");
            moment.world.run_until(at, &mut fresh);
            self.services.look(&moment.world);
            moment.played += 1;
            self.remember(fresh);
        }
        self.run(moment, to);
    }

    /// Runs to `to` without actions, leaving snapshots on the way.
    fn run(&mut self, moment: &mut BranchPoint, to: Time) {
        let mut enough = u64::MAX;
        self.run_within(moment, to, &mut enough);
    }

    /// Like `run`, but handles at most `events` events. Returns true once it has reached `to`.
    pub(super) fn run_within(
        &mut self,
        moment: &mut BranchPoint,
        to: Time,
        events: &mut u64,
    ) -> bool {
        let mut fresh = NewEntries::default();
        loop {
            let next = self.next_snapshot(moment);
            // A snapshot is taken only after all events due at its time have been handled.
            let amid = |world: &World| world.next_event_time().is_some_and(|at| at <= world.now());
            while moment.world.events_handled() < next || amid(&moment.world) {
                if *events == 0 {
                    self.remember(fresh);
                    return false;
                }
                *events -= 1;
                if !moment.world.step_event(to, &mut fresh) {
                    moment.world.run_until(to, &mut fresh);
                    self.horizon = self.horizon.max(to);
                    self.remember(fresh);
                    return true;
                }
                // Sample only after the last event of an instant, since a thousand servers may start in one.
                if !amid(&moment.world) {
                    self.services.look(&moment.world);
                }
            }
            // Each batch of keys changes most pages of a dataset, so each snapshot would be a full copy.
            if !is_adding_keys(&moment.world) {
                self.keep(moment);
            }
        }
    }

    /// Takes a snapshot, unless one exists at this time or later.
    pub(super) fn keep(&mut self, moment: &BranchPoint) {
        if self.snapshots.last().is_some_and(|s| s.world.now() < moment.world.now()) {
            self.snapshots.push(Arc::new(moment.clone()));
            self.thin_out(&moment.world);
        }
    }

    /// At how many handled events the next snapshot is due.
    fn next_snapshot(&self, moment: &BranchPoint) -> u64 {
        let here = moment.world.events_handled();
        if is_adding_keys(&moment.world) {
            return here + FIRST_SPACING;
        }
        let last = self.snapshots.last().map_or(0, |s| s.world.events_handled());
        (last + self.spacing_in(&moment.world)).max(here + 1)
    }

    /// The snapshot spacing for `world`. It grows with the world's size, because after a snapshot everything that
    /// changes is copied.
    fn spacing_in(&self, world: &World) -> u64 {
        self.spacing.max(world.weight() / 8)
    }

    fn thin_out(&mut self, world: &World) {
        let most = (BUDGET / world.weight().max(1)).clamp(MIN_SNAPSHOTS, MAX_SNAPSHOTS);
        if (self.snapshots.len() as u64) < most {
            return;
        }
        let mut nth = 0;
        self.snapshots.retain(|_| {
            nth += 1;
            nth % 2 == 1
        });
        self.spacing = 2 * self.spacing_in(world);
    }
}
