//! Check functions that count the faults and admin commands applied to the cluster. They look at effects, so an action
//! counts the same from a menu, the prompt or a script.

use crate::checks::context::{CheckContext, number};
use crate::checks::expression::function::ExpressionType::Number;
use crate::checks::expression::function::{CheckFunction, function, present_only, with_history};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Flags;
use slotlab_common::model::server_event::ReplicaReason;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::node::Node;
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome};
use slotlab_engine::sim::{Action, ClockChange, Entry, EntrySource};
use std::collections::BTreeSet;

pub(super) const ROWS: &[CheckFunction] = &[
    function(
        "faults",
        &[],
        Number,
        "How many faults were injected. Ending or adjusting one does not count.",
        |s, _| number(interventions(s).into_iter().filter(|it| !is_repair(it)).count()),
    ),
    function(
        "unrepaired_faults",
        &[],
        Number,
        "How many of those faults are still in force. Those that keep the same node down count once.",
        |s, _| number(unrepaired_faults(s)),
    ),
    present_only(function(
        "network_rules",
        &[],
        Number,
        "How many partitions, delays and other network rules are active.",
        |s, _| number(s.world.rules().count()),
    )),
    with_history(function(
        "admin_commands",
        &[],
        Number,
        "How many accepted commands changed a server or the layout, such as CLUSTER FAILOVER or CONFIG SET.",
        |s, _| number(admin_commands(s)),
    )),
    with_history(function(
        "actions",
        &[],
        Number,
        "The faults, their repairs, added servers and admin commands together.",
        |s, _| number(interventions(s).len() + admin_commands(s)),
    )),
    function(
        "stops",
        &[],
        Number,
        "How often a server's process ended, for any reason.",
        |s, _| number(s.entries().filter(|it| is_stop(s, it)).count()),
    ),
    function(
        "reassignments",
        &[],
        Number,
        "How often a node was told to replicate a master.",
        |s, _| number(new_masters(s, ReplicaReason::Command)),
    ),
    function(
        "replica_migrations",
        &[],
        Number,
        "How often a replica moved to an orphaned master by itself.",
        |s, _| number(new_masters(s, ReplicaReason::Migrated)),
    ),
];

/// `CLUSTER FAILOVER` and `CLUSTER REPLICATE` are counted by their events.
const ADMIN_COMMANDS: [(&str, &[&str]); 7] = [
    ("acl", &["setuser", "deluser", "load"]),
    ("client", &["kill", "pause", "unpause"]),
    (
        "cluster",
        &[
            "addslots",
            "addslotsrange",
            "delslots",
            "delslotsrange",
            "flushslots",
            "setslot",
            "migrateslots",
        ],
    ),
    ("cluster", &["meet", "forget", "reset", "bumpepoch", "set-config-epoch"]),
    ("config", &["set"]),
    ("debug", &[]),
    ("shutdown", &[]),
];

/// The faults and repairs. The page adjusts a network rule by lifting it and adding another, which is neither.
fn interventions<'a>(context: &CheckContext<'a>) -> Vec<&'a Action> {
    let mut actions: Vec<(Time, &Action)> = Vec::new();
    for entry in context.entries() {
        let Some(action) = entry.action().filter(|it| it.is_fault()) else { continue };
        match (actions.last().copied(), action) {
            (Some((at, Action::RemoveRule(old))), Action::Rule(new))
                if at == entry.at
                    && [(&new.from, &new.to), (&new.to, &new.from)]
                        .contains(&(&old.from, &old.to)) =>
            {
                actions.pop();
            }
            _ => actions.push((entry.at, action)),
        }
    }
    actions.into_iter().map(|(_, action)| action).collect()
}

/// Counts each fault that is still in force. Faults that keep the same node down count once.
fn unrepaired_faults(context: &CheckContext<'_>) -> usize {
    let actions = interventions(context);
    let (mut count, mut down, mut skewed) = (0, BTreeSet::new(), BTreeSet::new());
    for (index, fault) in actions.iter().enumerate().filter(|(_, it)| !is_repair(it)) {
        let later = &actions[index + 1..];
        count += usize::from(match fault {
            Action::Rule(rule) => {
                !later.contains(&&Action::RemoveRule(rule.clone()))
                    && !later.contains(&&Action::Heal)
            }
            Action::Clock { node, .. } => {
                context.world.clock_offset(*node) != 0 && skewed.insert(*node)
            }
            _ => {
                let before = down.len();
                down.extend(excluded_nodes(context, fault, later));
                before < down.len()
            }
        });
    }
    count
}

/// The nodes that a fault still keeps out of the cluster. A node without its disk never returns as itself.
fn excluded_nodes(
    context: &CheckContext<'_>,
    fault: &Action,
    later: &[&Action],
) -> Vec<ContainerIx> {
    use Action::*;
    let is_ended = |ix: ContainerIx| {
        later.contains(&&Start(ix))
            || later.contains(&&Restart(ix))
            || matches!(fault, Pause(_)) && later.contains(&&Resume(ix))
    };
    let is_back = |ix: &ContainerIx| {
        let id = context.world.node(*ix).map(|it| it.cluster().myself());
        let suspects = |node: &Node| {
            let peer = id
                .and_then(|id| node.cluster().find(&id))
                .map(|it| node.cluster().peer(it).flags());
            peer.is_none_or(|it| it.has(Flags::PFAIL) || it.has(Flags::FAIL))
        };
        id.is_some() && context.world.nodes().any(|(other, node)| other != *ix && !suspects(node))
    };
    match fault {
        Kill(ix)
        | KillProcess(ix)
        | Crash(ix)
        | Terminate(ix)
        | Stop(ix)
        | Pause(ix)
        | Remove { node: ix, volumes: false } => {
            [*ix].into_iter().filter(|it| !is_ended(*it)).collect()
        }
        // A host can have containers that have never run.
        LosePower(nodes) => nodes
            .iter()
            .copied()
            .filter(|it| !is_ended(*it) && context.world.node_id(*it).is_some())
            .collect(),
        Restart(ix) => [*ix].into_iter().filter(|it| context.world.node(*it).is_none()).collect(),
        NewAddress(it) => {
            it.nodes.iter().copied().filter(|ix| !it.keeps_disk || !is_back(ix)).collect()
        }
        LoseDisk(ix) | Remove { node: ix, .. } => vec![*ix],
        _ => Vec::new(),
    }
}

/// Whether `faults` counts this action.
pub fn injects_fault(action: &Action) -> bool {
    action.is_fault() && !is_repair(action)
}

fn is_repair(action: &Action) -> bool {
    matches!(
        action,
        Action::Start(_)
            | Action::Resume(_)
            | Action::RemoveRule(_)
            | Action::Heal
            | Action::AddServer { .. }
            | Action::Clock { change: ClockChange::Reset, .. }
    )
}

fn is_admin_command(words: &[impl AsRef<[u8]>]) -> bool {
    let has_word = |index: usize, name: &str| {
        words.get(index).is_some_and(|it| it.as_ref().eq_ignore_ascii_case(name.as_bytes()))
    };
    ADMIN_COMMANDS.iter().any(|(name, subcommands)| {
        has_word(0, name)
            && (subcommands.is_empty() || subcommands.iter().any(|it| has_word(1, it)))
    })
}

fn admin_commands(context: &CheckContext<'_>) -> usize {
    let mut calls = Vec::new();
    let sent = context.world.history().operations().filter(|it| {
        context.includes(it, Some(it.started_at))
            && !matches!(it.outcome, Outcome::Rejected | Outcome::Cancelled)
            && is_admin_command(&it.command[..])
            && (it.kind != ClientKind::ClusterManager || begins_call(&mut calls, it))
    });
    let events = context.entries().filter_map(Entry::server_event);
    let failovers = events.filter(|it| matches!(it, ServerEvent::ManualRequested { .. }));
    sent.count() + failovers.count() + new_masters(context, ReplicaReason::Command)
}

/// Whether `next` starts a new `--cluster call`, which counts once although it has an operation for each node. `calls`
/// holds the operations of each client's latest call.
fn begins_call<'a>(calls: &mut Vec<&'a Operation>, next: &'a Operation) -> bool {
    let node = |it: &Operation| it.attempts.first().and_then(|attempt| attempt.node);
    let mut latest_call = calls.iter().filter(|it| it.client == next.client).peekable();
    let is_new = latest_call.peek().is_none()
        || latest_call.any(|it| it.command != next.command || node(it) == node(next));
    if is_new {
        calls.retain(|it| it.client != next.client);
    }
    calls.push(next);
    is_new
}

fn is_stop(context: &CheckContext<'_>, entry: &Entry) -> bool {
    entry.exit_code().is_some()
        && matches!(entry.source, EntrySource::Container(ix) if context.world.server(ix).is_some())
}

fn new_masters(context: &CheckContext<'_>, reason: ReplicaReason) -> usize {
    let events = context.entries().filter_map(Entry::server_event);
    events
        .filter(|it| matches!(it, ServerEvent::BecameReplica { why, .. } if *why == reason))
        .count()
}
