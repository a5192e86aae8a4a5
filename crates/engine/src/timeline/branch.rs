//! One branch of a timeline: stores its actions, log and snapshots, and replays it to any time.
//!
//! Snapshots are spaced by replay cost, counted in events, so a quiet hour needs few and a busy second many. When there
//! are too many, every second one is dropped and the spacing doubles. Memory is therefore bounded, and the cost of a
//! seek grows only with the length of the history.

use crate::sim::availability::AvailabilitySamples;
use crate::sim::client::application::keys::is_adding_keys;
use crate::sim::history::History;
use crate::sim::{Action, Entry, World};
use crate::timeline::BranchId;
use crate::timeline::new_entries::{NewEntries, RecordedReply};
use slotlab_common::primitives::Time;
use std::sync::Arc;

/// A world, and how many of its branch's actions have been applied to it.
#[derive(Clone, Debug)]
pub(super) struct BranchPoint {
    pub(super) world: World,
    pub(super) applied: usize,
}

#[derive(Clone, Debug)]
pub(super) struct BranchState {
    pub(super) forked_from: Option<(BranchId, Time)>,
    pub(super) actions: Vec<(Time, Action)>,
    /// In order of time; the first is the origin. Branches share those of their common past.
    pub(super) snapshots: Vec<Arc<BranchPoint>>,
    /// The log entries up to the horizon.
    pub(super) log: Vec<Entry>,
    /// The most recent replies to external clients, up to the horizon.
    pub(super) external_replies: Vec<RecordedReply>,
    /// Each change in slot availability up to the horizon.
    pub(super) availability: AvailabilitySamples,
    pub(super) horizon: Time,
    /// The operations up to the horizon, while the cursor is elsewhere.
    pub(super) history: History,
    /// How many events lie between two snapshots.
    pub(super) snapshot_spacing: u64,
}

/// The initial spacing of snapshots in events, which is a few milliseconds of replay for a small world.
const FIRST_SPACING: u64 = 2500;
/// What all snapshots of a branch may take together, in units of [`World::snapshot_cost`]: 25 snapshots of 100 nodes, at about
/// 2 MB each.
const SNAPSHOT_BUDGET: u64 = 300_000;
/// The lower bound on the snapshot limit of a branch.
const MIN_SNAPSHOTS: u64 = 3;
/// The upper bound on the snapshot limit of a branch.
const MAX_SNAPSHOTS: u64 = 128;
/// The number of recent replies to external clients that are kept.
const MAX_EXTERNAL_REPLIES: usize = 2_000;

impl BranchState {
    pub(super) fn new(origin: &BranchPoint) -> BranchState {
        let mut availability = AvailabilitySamples::default();
        availability.sample(&origin.world);
        BranchState {
            forked_from: None,
            actions: Vec::new(),
            snapshots: vec![Arc::new(origin.clone())],
            log: Vec::new(),
            external_replies: Vec::new(),
            availability,
            horizon: origin.world.now(),
            history: History::default(),
            snapshot_spacing: FIRST_SPACING,
        }
    }

    /// A branch that shares this one's past up to `now`.
    pub(super) fn fork(&self, from: BranchId, now: Time, applied_count: usize) -> BranchState {
        let is_past =
            |point: &&Arc<BranchPoint>| point.applied <= applied_count && point.world.now() <= now;
        BranchState {
            forked_from: Some((from, now)),
            actions: self.actions[..applied_count].to_vec(),
            snapshots: self.snapshots.iter().filter(is_past).cloned().collect(),
            log: self.log_until(now).to_vec(),
            external_replies: self.replies_until(now).to_vec(),
            availability: self.availability.until(now),
            horizon: now,
            history: History::default(),
            snapshot_spacing: self.snapshot_spacing,
        }
    }

    /// A branch that shares this one's past, but only its first `applied_count` actions. Other events at the time `at` are
    /// logged again when it is replayed.
    pub(super) fn fork_before(
        &self,
        from: BranchId,
        at: Time,
        applied_count: usize,
    ) -> BranchState {
        let origin = self.origin();
        let mut branch = if origin.world.now() < at {
            self.fork(from, Time(at.0 - 1), applied_count)
        } else {
            BranchState {
                actions: self.actions[..applied_count].to_vec(),
                ..BranchState::new(origin)
            }
        };
        branch.forked_from = Some((from, at));
        // Replay resumes from the last snapshot, so availability is sampled again from there.
        let last = branch.snapshots.last().map_or(at, |point| point.world.now());
        branch.availability = branch.availability.until(last);
        branch
    }

    pub(super) fn origin(&self) -> &BranchPoint {
        &self.snapshots[0]
    }

    pub(super) fn log_until(&self, now: Time) -> &[Entry] {
        &self.log[..self.log.partition_point(|entry| entry.at <= now)]
    }

    pub(super) fn replies_until(&self, now: Time) -> &[RecordedReply] {
        &self.external_replies[..self.external_replies.partition_point(|reply| reply.at <= now)]
    }

    /// Appends the entries and replies that are new. A replay produces known ones again, which are skipped.
    pub(super) fn append_new(&mut self, new_entries: NewEntries) {
        let last = self.log.last().map(|entry| entry.id);
        self.log.extend(new_entries.entries.into_iter().filter(|entry| last < Some(entry.id)));
        let last = self.external_replies.last().map(|reply| reply.seq);
        self.external_replies.extend(
            new_entries.external_replies.into_iter().filter(|reply| last < Some(reply.seq)),
        );
        if 2 * MAX_EXTERNAL_REPLIES < self.external_replies.len() {
            self.external_replies.drain(..self.external_replies.len() - MAX_EXTERNAL_REPLIES);
        }
    }

    /// Moves `point`, which is on this branch, to the time `to`, replaying from the nearest snapshot if necessary.
    pub(super) fn replay_to(&mut self, point: &mut BranchPoint, to: Time) {
        let now = point.world.now();
        let nearest = self.snapshots.partition_point(|s| s.world.now() <= to).saturating_sub(1);
        let nearest = &self.snapshots[nearest];
        if to < now || now < nearest.world.now() {
            *point = BranchPoint::clone(nearest);
        }
        while let Some((at, action)) = self.actions.get(point.applied).filter(|(at, _)| *at <= to) {
            let (at, action) = (*at, action.clone());
            self.run(point, at);
            let mut new_entries = NewEntries::default();
            let result = point.world.apply(&action, &mut new_entries);
            assert!(result.is_ok(), "an action that was possible once is possible in every replay");
            point.world.run_until(at, &mut new_entries);
            self.availability.sample(&point.world);
            point.applied += 1;
            self.append_new(new_entries);
        }
        self.run(point, to);
    }

    /// Runs to `to` without actions, leaving snapshots on the way.
    fn run(&mut self, point: &mut BranchPoint, to: Time) {
        let mut unlimited = u64::MAX;
        self.run_within(point, to, &mut unlimited);
    }

    /// Like `run`, but handles at most `events` events. Returns true once it has reached `to`.
    pub(super) fn run_within(
        &mut self,
        point: &mut BranchPoint,
        to: Time,
        events: &mut u64,
    ) -> bool {
        let mut new_entries = NewEntries::default();
        loop {
            let next = self.next_snapshot(point);
            // A snapshot is taken only after all events due at its time have been handled.
            let is_mid_instant =
                |world: &World| world.next_event_time().is_some_and(|at| at <= world.now());
            while point.world.events_handled() < next || is_mid_instant(&point.world) {
                if *events == 0 {
                    self.append_new(new_entries);
                    return false;
                }
                *events -= 1;
                if !point.world.step_event(to, &mut new_entries) {
                    point.world.run_until(to, &mut new_entries);
                    self.horizon = self.horizon.max(to);
                    self.append_new(new_entries);
                    return true;
                }
                // Sample only after the last event of an instant, since a thousand servers may start in one.
                if !is_mid_instant(&point.world) {
                    self.availability.sample(&point.world);
                }
            }
            // Each batch of keys changes most pages of a dataset, so each snapshot would be a full copy.
            if !is_adding_keys(&point.world) {
                self.take_snapshot(point);
            }
        }
    }

    /// Takes a snapshot, unless one exists at this time or later.
    pub(super) fn take_snapshot(&mut self, point: &BranchPoint) {
        if self.snapshots.last().is_some_and(|s| s.world.now() < point.world.now()) {
            self.snapshots.push(Arc::new(point.clone()));
            self.prune_snapshots(&point.world);
        }
    }

    /// At how many handled events the next snapshot is due.
    fn next_snapshot(&self, point: &BranchPoint) -> u64 {
        let handled = point.world.events_handled();
        if is_adding_keys(&point.world) {
            return handled + FIRST_SPACING;
        }
        let last = self.snapshots.last().map_or(0, |s| s.world.events_handled());
        (last + self.spacing_in(&point.world)).max(handled + 1)
    }

    /// The snapshot spacing for `world`. It grows with the world's size, because after a snapshot everything that
    /// changes is copied.
    fn spacing_in(&self, world: &World) -> u64 {
        self.snapshot_spacing.max(world.snapshot_cost() / 8)
    }

    fn prune_snapshots(&mut self, world: &World) {
        let max_count =
            (SNAPSHOT_BUDGET / world.snapshot_cost().max(1)).clamp(MIN_SNAPSHOTS, MAX_SNAPSHOTS);
        if (self.snapshots.len() as u64) < max_count {
            return;
        }
        let mut nth = 0;
        self.snapshots.retain(|_| {
            nth += 1;
            nth % 2 == 1
        });
        self.snapshot_spacing = 2 * self.spacing_in(world);
    }
}
