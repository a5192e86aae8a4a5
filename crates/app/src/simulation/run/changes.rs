//! Finds what has happened to the keys and settings since an earlier moment, from the servers' counters and the commands
//! that they have acknowledged.

use super::Run;
use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::{Operation, Outcome};

/// The number of the latest operations that are searched.
const RECENT: u64 = 512;

/// The counters of a running master.
#[derive(Clone, Copy, Debug)]
struct Counters {
    node: ContainerIx,
    keys: u64,
    expired: u64,
    evicted: u64,
}

/// The moment with which the present is compared.
#[derive(Clone, Debug)]
pub(crate) struct Baseline {
    pub(crate) at: Time,
    /// The number of the first operation after it.
    first_operation: u64,
    masters: Vec<Counters>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Change {
    Evicted { node: ContainerIx, keys: u64 },
    Deleted { keys: u64 },
    Setting { name: Bytes, value: Bytes, nodes: Vec<ContainerIx> },
    Moved { slot: Slot, to: ContainerIx, keys: u64 },
    Expired { keys: u64 },
}

impl Baseline {
    pub(crate) fn of(world: &World) -> Baseline {
        let masters = world.nodes().filter(|(_, it)| it.replication().master().is_none());
        let masters = masters.map(|(ix, node)| Counters {
            node: ix,
            keys: node.keyspace().len() as u64,
            expired: node.clients().stats.expired_keys,
            evicted: node.clients().stats.evicted_keys,
        });
        Baseline {
            at: world.now(),
            first_operation: world.history().end(),
            masters: masters.collect(),
        }
    }
}

fn has_word(operation: &Operation, word: usize, names: &[&str]) -> bool {
    let word = operation.command.get(word);
    names.iter().any(|name| word.is_some_and(|it| it.eq_ignore_ascii_case(name.as_bytes())))
}

impl Run {
    /// The moment before the last action that may have changed something.
    pub(crate) fn last_baseline(&self) -> Option<&Baseline> {
        let (all, played) = (&self.branch_data().baselines, self.timeline.applied_actions().len());
        all[..all.partition_point(|it| it.0 < played)].last().map(|it| &it.1)
    }

    /// The changes, the most surprising first.
    pub(crate) fn changes_since(&self, before: &Baseline) -> Vec<Change> {
        let (history, now) = (self.world().history(), Baseline::of(self.world()));
        let first = before.first_operation;
        let operations =
            (first..history.end().min(first + RECENT)).filter_map(|it| history.numbered(it));
        let acknowledged: Vec<_> =
            operations.filter(|it| it.outcome == Outcome::Acknowledged).collect();
        let (mut changes, mut expired, mut deleted) = (Vec::new(), 0, 0);
        for now in &now.masters {
            let Some(then) = before.masters.iter().find(|it| it.node == now.node) else { continue };
            let keys = now.evicted.saturating_sub(then.evicted);
            changes.extend((0 < keys).then_some(Change::Evicted { node: now.node, keys }));
            let node_expired = now.expired.saturating_sub(then.expired);
            expired += node_expired;
            let deletes = |it: &&Operation| {
                it.node() == Some(now.node)
                    && has_word(it, 0, &["del", "unlink", "flushall", "flushdb"])
            };
            if acknowledged.iter().any(deletes) {
                deleted += then.keys.saturating_sub(now.keys + keys + node_expired);
            }
        }
        changes.extend((0 < deleted).then_some(Change::Deleted { keys: deleted }));
        acknowledged.iter().for_each(|it| add_settings(it, &mut changes));
        let census = self.key_census();
        let moves = census.moves().filter(|(_, it)| before.at <= it.at && 0 < it.keys);
        if let [(slot, it)] = moves.take(2).collect::<Vec<_>>()[..] {
            changes.push(Change::Moved { slot, to: it.to, keys: it.keys.into() });
        }
        changes.extend((0 < expired).then_some(Change::Expired { keys: expired }));
        changes
    }
}

fn add_settings(operation: &Operation, changes: &mut Vec<Change>) {
    let is_setting = has_word(operation, 0, &["config"]) && has_word(operation, 1, &["set"]);
    let Some(node) = operation.node().filter(|_| is_setting) else { return };
    for [name, value] in operation.command[2..].as_chunks().0 {
        let earlier = changes.iter_mut().find_map(|change| match change {
            Change::Setting { name: a, value: b, nodes } if (&*a, &*b) == (name, value) => {
                Some(nodes)
            }
            _ => None,
        });
        match earlier {
            Some(nodes) if nodes.contains(&node) => {}
            Some(nodes) => nodes.push(node),
            None => {
                changes.push(Change::Setting {
                    name: name.clone(),
                    value: value.clone(),
                    nodes: vec![node],
                });
            }
        }
    }
}
