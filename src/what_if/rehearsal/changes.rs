//! Notices when a running script changes the cluster, and at which line.

use crate::shapes::spec::ContainerIx;
use crate::sim::World;
use crate::sim::history::{ClientKind, Operation, OperationId};
use crate::what_if::Script;
use crate::what_if::node_state::NodeState;
use crate::what_if::trial::Trial;
use crate::words::{Reply, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The commands that change a node, each with the subcommands that do; all if none is listed.
const CHANGING: [(&str, &[&str]); 8] = [
    (
        "cluster",
        &[
            "addslots",
            "addslotsrange",
            "bumpepoch",
            "delslots",
            "delslotsrange",
            "failover",
            "flushslots",
            "forget",
            "meet",
            "migrateslots",
            "replicate",
            "reset",
            "setslot",
        ],
    ),
    ("config", &["set"]),
    ("client", &["kill", "pause", "unpause"]),
    ("acl", &["deluser", "load", "setuser"]),
    ("debug", &[]),
    ("flushall", &[]),
    ("flushdb", &[]),
    ("shutdown", &[]),
];

/// A line of the script, and the top-level line that called its function.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Line {
    pub(crate) number: u32,
    pub(crate) caller: Option<u32>,
}

/// What tells the steps of a script apart.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct StepKey {
    /// The last line that sent a changing command, or stopped or started a node.
    pub(super) line: Line,
    /// The node that got that command.
    pub(super) target: Option<ContainerIx>,
    /// By container. Slots count as none or some, so that a reshard is a few steps and not thousands.
    pub(super) states: Vec<Option<NodeState>>,
}

#[derive(Clone, Debug)]
pub(super) struct ChangeTracker {
    pub(super) key: StepKey,
    pub(super) changed_at: Time,
    /// The script's number of calls, and its line, at the last update.
    position: (u64, Line),
    last_operation: Option<OperationId>,
    container_actions: u32,
}

impl ChangeTracker {
    pub(super) fn new(world: &World) -> ChangeTracker {
        ChangeTracker {
            key: StepKey { states: states(world), ..StepKey::default() },
            changed_at: world.now(),
            position: Default::default(),
            container_actions: 0,
            last_operation: world.history().operations().next_back().map(|it| it.id),
        }
    }

    /// Whether the script has started a program, sent a command or acted on a container since the last update.
    #[inline]
    pub(super) fn is_outdated(&self, trial: &Trial) -> bool {
        let latest = trial.world().history().operations().next_back();
        Script::progress(trial.world()).calls != self.position.0
            || trial.container_actions() != self.container_actions
            || latest.is_some_and(|it| self.last_operation < Some(it.id) && is_changing(it))
    }

    /// Whether the cluster has changed since the last update.
    pub(super) fn update(&mut self, trial: &Trial) -> bool {
        let world = trial.world();
        let progress = Script::progress(world);
        let current = Line { number: progress.line, caller: progress.caller };
        let (_, previous) = std::mem::replace(&mut self.position, (progress.calls, current));
        let mut key = StepKey { states: states(world), ..self.key };
        if let Some(operation) = self.changing_operation(world) {
            key.line = previous;
            key.target = operation.node().filter(|_| operation.kind == ClientKind::RedisCli);
        }
        let actions = std::mem::replace(&mut self.container_actions, trial.container_actions());
        if actions != self.container_actions
            || key.states != self.key.states
                && (key.line.number == 0 || self.has_pending_command(world))
        {
            (key.line, key.target) = (current, None);
        }
        let has_changed = key != self.key;
        if has_changed {
            (self.key, self.changed_at) = (key, world.now());
        }
        has_changed
    }

    /// Whether a changing command awaits its reply. A server that shuts down is gone before its client learns of it.
    fn has_pending_command(&self, world: &World) -> bool {
        let mut recent =
            world.history().operations().rev().take_while(|it| self.last_operation < Some(it.id));
        recent.any(|it| it.ended_at.is_none() && is_changing(it))
    }

    /// The latest changing command that has ended since the last update.
    fn changing_operation<'a>(&mut self, world: &'a World) -> Option<&'a Operation> {
        if self.has_pending_command(world) {
            return None;
        }
        let operations = world.history().operations().rev();
        let known =
            std::mem::replace(&mut self.last_operation, operations.clone().next().map(|it| it.id));
        let mut recent = operations.take_while(|it| known < Some(it.id));
        recent.find(|it| is_changing(it) && it.error_code().is_none() && it.node().is_some())
    }
}

/// Whether a script has searched the keys, used scripts or functions, written to a key that a copy lacks, or
/// reassigned a slot that it has not found empty.
pub(super) fn depends_on_keys(world: &World) -> bool {
    const NEED_DATA: [&str; 7] =
        ["scan", "keys", "randomkey", "eval", "evalsha", "function", "script"];
    let mut empty_slots = BTreeSet::new();
    let mut sent = world.history().operations().filter(|it| it.kind != ClientKind::Application);
    sent.any(|it| {
        let is = |index, word| has_word(it, index, word);
        let is_empty =
            it.reply().is_some_and(|it| [Reply::Int(0), Reply::Array(Vec::new())].contains(it));
        if is_empty && (is(1, "getkeysinslot") || is(1, "countkeysinslot")) {
            empty_slots.insert(it.command.get(2));
        }
        NEED_DATA.into_iter().any(|name| is(0, name))
            || it.is_write() && it.times_applied() == 0 && it.error_code().is_none()
            || is(1, "setslot") && is(3, "node") && !empty_slots.contains(&it.command.get(2))
    })
}

fn has_word(operation: &Operation, index: usize, word: &str) -> bool {
    operation.command.get(index).is_some_and(|it| it.eq_ignore_ascii_case(word.as_bytes()))
}

fn is_changing(operation: &Operation) -> bool {
    let is = |index: usize, word: &str| has_word(operation, index, word);
    operation.kind != ClientKind::Application
        && CHANGING.iter().any(|(name, subcommands)| {
            is(0, name) && (subcommands.is_empty() || subcommands.iter().any(|it| is(1, it)))
        })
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
