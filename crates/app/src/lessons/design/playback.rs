//! Plays back one tested failure. It is simulated again on a copy of the world, and each change of the cluster becomes
//! a step.

use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::diagnosis::{flagged_peers, is_served, master_of};
use slotlab_engine::sim::{Action, World};
use slotlab_what_if::analysis::failure_test::FailureResult;

/// The sampling interval. It is shorter than an election's delay, so that FAIL and the promotion are separate steps.
const SAMPLE: Millis = Millis(200);
/// How long a step is shown, in wall microseconds.
const STEP_US: u64 = 1_500_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Condition {
    #[default]
    Running,
    /// A master that refuses requests.
    NotServing,
    CutOff,
    Down,
}

/// The state of a server at one moment. A server that is down keeps its last role.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct NodeState {
    pub(crate) condition: Condition,
    pub(crate) is_master: bool,
    /// The index of its master in the list of servers.
    pub(crate) master: Option<usize>,
    pub(crate) shard: Option<usize>,
    pub(crate) keys: usize,
    is_marked_fail: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Change {
    Stopped,
    CutOff,
    MarkedFail,
    Promoted,
    /// A replica went to another shard.
    Migrated,
}

#[derive(Debug)]
pub(crate) struct Step {
    /// The change in this step. `None` in the last step, which shows the outcome.
    pub(crate) change: Option<Change>,
    /// The indexes of the servers that changed.
    pub(crate) changed: Vec<usize>,
    pub(crate) since_fault: Millis,
    pub(crate) nodes: Vec<NodeState>,
}

#[derive(Debug)]
pub(crate) struct FailurePlayback {
    /// The index of the test result that is played.
    pub(crate) result_index: usize,
    pub(crate) before: Vec<NodeState>,
    pub(crate) steps: Vec<Step>,
    pub(crate) step: usize,
    /// How long the current step has been shown, in microseconds. `None` while paused.
    shown_us: Option<u64>,
    world: World,
    /// The actions that remain to be applied, in reverse order.
    actions: Vec<(Time, Action)>,
    fault_at: Time,
    end: Time,
}

impl NodeState {
    pub(crate) fn is_reachable(&self) -> bool {
        matches!(self.condition, Condition::Running | Condition::NotServing)
    }
}

impl FailurePlayback {
    pub(crate) fn new(index: usize, result: &FailureResult, world: &World) -> FailurePlayback {
        let mut copy = world.clone();
        copy.watch_packets(false);
        FailurePlayback {
            result_index: index,
            before: states(world, &[]),
            steps: Vec::new(),
            step: 0,
            shown_us: Some(0),
            world: copy,
            actions: result.actions.iter().rev().cloned().collect(),
            fault_at: result.fault_at,
            end: result.end,
        }
    }

    pub(crate) fn is_ready(&self) -> bool {
        self.steps.last().is_some_and(|it| it.change.is_none())
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.shown_us.is_some() && self.step + 1 < self.steps.len()
    }

    /// Simulates approximately `events` more events.
    pub(crate) fn advance(&mut self, events: u32) {
        let limit = self.world.events_handled() + u64::from(events);
        while !self.is_ready() && self.world.events_handled() < limit {
            let next_action = self.actions.last().map_or(self.end, |it| it.0);
            let now = (self.world.now() + SAMPLE).min(next_action).min(self.end);
            self.world.run_until(now, &mut ());
            while let Some((_, action)) = self.actions.pop_if(|it| it.0 <= now) {
                // The result can be ignored: the test already applied the same action to the same world.
                let _ = self.world.apply(&action, &mut ());
            }
            if self.fault_at <= now {
                self.record(now);
            }
        }
    }

    fn record(&mut self, now: Time) {
        let before = self.steps.last().map_or(&self.before, |it| &it.nodes).clone();
        let (nodes, since_fault) = (states(&self.world, &before), now.since(self.fault_at));
        for (index, (old, new)) in before.iter().zip(&nodes).enumerate() {
            let change @ Some(_) = change(old, new) else { continue };
            let same_change = self.steps.pop_if(|it| it.change == change);
            let changed =
                same_change.into_iter().flat_map(|it| it.changed).chain([index]).collect();
            self.steps.push(Step { change, changed, since_fault, nodes: nodes.clone() });
        }
        if self.end <= now {
            self.steps.push(Step { change: None, changed: Vec::new(), since_fault, nodes });
        }
    }

    /// Advances the step timer by wall time. Returns whether playback moved on to the next step.
    pub(crate) fn tick(&mut self, elapsed_us: u64) -> bool {
        let Some(shown) = self.shown_us.filter(|_| self.is_playing()) else { return false };
        let is_over = STEP_US <= shown + elapsed_us;
        self.shown_us = Some(if is_over { 0 } else { shown + elapsed_us });
        self.step += usize::from(is_over);
        is_over
    }

    pub(crate) fn pause_at(&mut self, step: usize) {
        (self.step, self.shown_us) = (step.min(self.steps.len().saturating_sub(1)), None);
    }

    pub(crate) fn toggle(&mut self) {
        self.shown_us = (!self.is_playing()).then_some(0);
        if self.steps.len() <= self.step + 1 {
            self.step = 0;
        }
    }
}

fn change(old: &NodeState, new: &NodeState) -> Option<Change> {
    Some(match new.condition {
        Condition::Down if old.condition != Condition::Down => Change::Stopped,
        Condition::CutOff if old.is_reachable() => Change::CutOff,
        _ if new.is_master && !old.is_master => Change::Promoted,
        _ if new.is_master && new.is_marked_fail && !old.is_marked_fail => Change::MarkedFail,
        _ if new.shard != old.shard => Change::Migrated,
        _ => return None,
    })
}

/// Returns the state of each server. `before` holds the previous states, or is empty.
fn states(world: &World, before: &[NodeState]) -> Vec<NodeState> {
    let servers: Vec<ContainerIx> = world.spec().servers().map(|it| it.0).collect();
    let availability = world.availability();
    let owners = availability.owners();
    let observer =
        world.nodes().find(|it| owners.contains(&it.0) && !availability.cut_off.contains(&it.0));
    let failed = observer.map(|it| flagged_peers(world, it.1, Flags::FAIL)).unwrap_or_default();
    let state = |(index, ix): (usize, &ContainerIx)| {
        let is_marked_fail = failed.contains(ix);
        let Some(node) = world.node(*ix) else {
            let last = before.get(index).copied().unwrap_or_default();
            return NodeState { condition: Condition::Down, is_marked_fail, ..last };
        };
        let master = master_of(world, node).and_then(|ix| servers.iter().position(|it| *it == ix));
        let owner = master.unwrap_or(index);
        let shard = before
            .get(owner)
            .map_or_else(|| owners.iter().position(|it| *it == servers[owner]), |it| it.shard);
        let condition = if availability.cut_off.contains(ix) {
            Condition::CutOff
        } else if availability.spans.iter().any(|it| it.owner == Some(*ix) && !is_served(world, it))
        {
            Condition::NotServing
        } else {
            Condition::Running
        };
        let is_master = !node.cluster().me().slots().is_empty();
        NodeState {
            condition,
            is_master,
            master,
            shard,
            keys: node.keyspace().len(),
            is_marked_fail,
        }
    };
    servers.iter().enumerate().map(state).collect()
}
