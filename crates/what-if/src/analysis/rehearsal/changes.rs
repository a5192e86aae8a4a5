//! Detects when a running script changes the cluster, and at which line, by comparing snapshots of the nodes.
//!
//! A change that happens while a line's `redis-cli` talks to a node, or while Docker acts, is attributed to that line.
//! A change that follows by itself, such as an election or a sync, is attributed to the last line that changed
//! something.

use super::snapshot::NodeSnapshot;
use crate::analysis::Script;
use crate::analysis::node_state::NodeState;
use crate::analysis::simulation::TICK;
use crate::analysis::trial::Trial;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::{ClientKind, Operation};
use slotlab_engine::sim::terminal::observed::ScriptView;
use std::sync::Arc;

/// Snapshots are taken after each reply that a program gets, up to this many replies. After that, as in a reshard, they
/// are taken once per tick.
const MAX_ANSWERS: u64 = 200;

/// A line of the script, and the top-level line that called its function.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Line {
    pub(crate) number: u32,
    pub(crate) caller: Option<u32>,
}

/// The state that distinguishes one step of a script from another.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct StepKey {
    /// The last line that changed something.
    pub(super) line: Line,
    /// The node that its command changed, if it was sent to one node.
    target: Option<ContainerIx>,
    /// How often settings or configuration files have changed.
    pub(super) revision: u32,
    /// The state of each node, by container. Slot counts are reduced to none or some, so that a reshard is a few steps
    /// and not thousands.
    states: Vec<Option<NodeState>>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct ChangeTracker {
    pub(super) key: StepKey,
    pub(super) changed_at: Time,
    /// The nodes that have changed, and their masters.
    pub(super) changed: Vec<ContainerIx>,
    /// The snapshot of each node, by container. A stopped node keeps its last one.
    pub(super) snapshots: Vec<Option<Arc<NodeSnapshot>>>,
    snapshots_at: Time,
    start: Time,
    /// [`ScriptView::counts`] at the last update.
    counts: (u64, u64),
    /// When the running program began, and the number of answers until then.
    call: (Time, u64),
    container_actions: u32,
}

impl ChangeTracker {
    pub(super) fn new(world: &World) -> ChangeTracker {
        let (key, start) = (StepKey { states: states(world), ..StepKey::default() }, world.now());
        let mut tracker = ChangeTracker { key, start, changed_at: start, ..Default::default() };
        tracker.take_snapshots(world);
        tracker
    }

    /// Whether the script has started a program, got an answer or acted on a container since the last update.
    #[inline]
    pub(super) fn is_outdated(&self, trial: &Trial) -> bool {
        trial.container_actions() != self.container_actions
            || ScriptView::of(trial.world()).is_some_and(|it| {
                it.counts() != self.counts
                    && !(it.counts().0 == self.counts.0 && self.is_in_long_call(it))
            })
    }

    fn is_in_long_call(&self, script: ScriptView<'_>) -> bool {
        MAX_ANSWERS < script.counts().1 - self.call.1 && script.has_client()
    }

    /// Whether the cluster has changed since the last update. The line is exact if that followed [`Self::is_outdated`].
    pub(super) fn update(&mut self, trial: &Trial) -> bool {
        let (world, progress) = (trial.world(), Script::progress(trial.world()));
        let Some(script) = ScriptView::of(world) else { return false };
        let (old_calls, old_answers) = std::mem::replace(&mut self.counts, script.counts());
        let is_new_call = old_calls != self.counts.0;
        if is_new_call {
            self.call = (world.now(), self.counts.1);
        }
        let has_contacted = old_answers != self.counts.1 || script.has_client() && !is_new_call;
        let mut key = StepKey { states: states(world), ..self.key };
        let is_due = !self.is_in_long_call(script) || self.snapshots_at + TICK <= world.now();
        let mut touched = self.compare_states(&key.states);
        if key.states != self.key.states || is_due && (has_contacted || script.has_client()) {
            let (nodes, has_new_settings) = self.take_snapshots(world);
            touched.extend(nodes);
            key.revision += u32::from(has_new_settings);
        }
        let current = Line { number: progress.line, caller: progress.caller };
        if has_contacted && (is_due || !touched.is_empty()) {
            let last_sent = last_command(world, self.call.0);
            let target =
                last_sent.filter(|it| it.kind == ClientKind::RedisCli).and_then(Operation::node);
            touched.extend(last_sent.filter(|it| 0 < it.times_applied()).and_then(Operation::node));
            touched.retain(|ix| target.is_none_or(|it| it == *ix));
            if !touched.is_empty() {
                (key.line, key.target) = (current, target);
                self.add_changed(&touched);
            }
        }
        let old_actions = std::mem::replace(&mut self.container_actions, trial.container_actions());
        if old_actions != self.container_actions || key != self.key && key.line.number == 0 {
            (key.line, key.target) = (current, None);
        }
        let has_changed = key != self.key;
        if has_changed {
            (self.key, self.changed_at) = (key, world.now());
        }
        has_changed
    }

    /// Whether one program has only changed the settings of further nodes since `earlier`, as `--cluster call` does.
    pub(super) fn continues(&self, earlier: &ChangeTracker) -> bool {
        self.call == earlier.call
            && self.key.target.is_none()
            && self.key == StepKey { revision: self.key.revision, ..earlier.key.clone() }
    }

    /// Records that a line has changed the files from which these nodes start.
    pub(super) fn add_edit(&mut self, line: Line, nodes: &[ContainerIx]) {
        (self.key.line, self.key.revision) = (line, self.key.revision + 1);
        self.add_changed(nodes);
    }

    fn add_changed(&mut self, nodes: &[ContainerIx]) {
        for ix in nodes {
            if !self.changed.contains(ix) {
                self.changed.push(*ix);
            }
        }
    }

    /// Records the nodes whose state has changed, and returns those that have stopped.
    fn compare_states(&mut self, states: &[Option<NodeState>]) -> Vec<ContainerIx> {
        let mut stopped = Vec::new();
        for index in 0..states.len().max(self.key.states.len()) {
            let [old, new] =
                [&self.key.states[..], states].map(|it| it.get(index).copied().flatten());
            if old != new {
                let ix = ContainerIx(index as u16);
                self.add_changed(&[ix, new.and_then(|it| it.master).unwrap_or(ix)]);
                stopped.extend(new.is_none().then_some(ix));
            }
        }
        stopped
    }

    /// The nodes that differ from their last snapshot, and whether any does in its settings.
    fn take_snapshots(&mut self, world: &World) -> (Vec<ContainerIx>, bool) {
        let (mut nodes, mut has_new_settings) = (Vec::new(), false);
        self.snapshots.resize(world.spec().containers.len(), None);
        self.snapshots_at = world.now();
        for (ix, node) in world.nodes() {
            let (old, new) = (
                &mut self.snapshots[usize::from(ix.0)],
                NodeSnapshot::of(world, ix, node, self.start),
            );
            if old.as_deref() != Some(&new) {
                has_new_settings |= old.as_ref().is_none_or(|it| it.settings != new.settings);
                *old = Some(Arc::new(new));
                nodes.push(ix);
            }
        }
        (nodes, has_new_settings)
    }
}

/// The script's last command since a time.
fn last_command(world: &World, since: Time) -> Option<&Operation> {
    let mut recent = world.history().operations().rev().take_while(|it| since <= it.started_at);
    recent.find(|it| it.kind != ClientKind::Application)
}

fn states(world: &World) -> Vec<Option<NodeState>> {
    let coarse = |it: NodeState| NodeState {
        slots: it.slots.min(1),
        open_slots: it.open_slots.min(1),
        ..it
    };
    let mut states: Vec<_> =
        world.container_ixs().map(|ix| NodeState::of(world, ix).map(coarse)).collect();
    // Containers that only run a command come and go.
    states.truncate(states.iter().rposition(Option::is_some).map_or(0, |last| last + 1));
    states
}
