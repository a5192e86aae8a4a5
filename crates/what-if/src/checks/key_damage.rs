//! Counts the keys that lack what was written to them, by comparing the masters with a replay of the writes.

use crate::checks::context::CheckContext;
use crate::checks::replies::is_command;
use bytes::Bytes;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::{Arrange, Gather};
use slotlab_engine::node::Node;
use slotlab_engine::sim::history::{Applied, ClientKind};
use slotlab_engine::sim::key_census::find_key;
use slotlab_engine::sim::key_census::status::KeyState;
use slotlab_keyspace::{Keyspace, Value};
use std::collections::BTreeSet;

/// Keys that were written with an expiry do not count, and neither do those that begin with `disposable`.
#[inline(never)]
pub(super) fn damaged_keys(context: &CheckContext<'_>, disposable: &[u8]) -> usize {
    let is_valuable = |key: &Bytes| disposable.is_empty() || !key.starts_with(disposable);
    let mut expected = Keyspace::default();
    for write in required_writes(context) {
        if write.keys().any(|key| is_valuable(&key)) {
            write.replay(&mut expected);
        }
    }
    let masters: Vec<_> =
        context.owners().into_iter().filter_map(|it| context.world.node(it)).collect();
    let kept =
        expected.entries().filter(|(key, entry)| entry.expires.is_none() && is_valuable(key));
    kept.filter(|(key, _)| !is_whole(context, &masters, &expected, key)).count()
}

/// The writes before the part and the application's, in order. A lost one is included only if it was acknowledged, and
/// was lost during the part.
fn required_writes<'a>(context: &CheckContext<'a>) -> Vec<&'a Applied> {
    let mut required = Vec::new();
    for write in context.world.history().writes().filter(|it| !is_command(it, "migrate")) {
        let is_newly_lost = write.lost_at().is_some_and(|at| context.since < at);
        let executions = write.attempts.iter().filter_map(|it| it.applied.as_ref());
        required.extend(executions.filter(|it| {
            (it.at <= context.since || write.kind == ClientKind::Application)
                && (it.loss.is_none() || is_newly_lost)
        }));
    }
    required.arrange_by(|it| it.at);
    required
}

fn is_whole(
    context: &CheckContext<'_>,
    masters: &[&Node],
    expected: &Keyspace,
    key: &Bytes,
) -> bool {
    let (world, slot) = (context.world, Slot::of(key));
    let owner = context.service_at(context.now).and_then(|it| world.node(it.of(slot).owner?));
    let has_key = |node: &Node| node.keyspace().get(key).is_some();
    let is_on_a_master = || masters.iter().any(|it| has_value(it.keyspace(), expected, key));
    match owner {
        Some(owner) if has_key(owner) => has_value(owner.keyspace(), expected, key),
        Some(owner) => owner.cluster().all_migrating().any(|it| it.0 == slot) && is_on_a_master(),
        None if masters.iter().any(|it| has_key(it)) => is_on_a_master(),
        // Replicas come first, because searching the disks is slow.
        None => {
            world.nodes().any(|(_, it)| it.cluster().is_replica() && has_key(it))
                || find_key(world, key).is_some_and(|it| it.status.state != KeyState::Lost)
        }
    }
}

/// A list may have more elements, and in any order, since two halves of it can be merged in several ways.
fn has_value(actual: &Keyspace, expected: &Keyspace, key: &Bytes) -> bool {
    let Some(entry) = actual.get(key).filter(|it| it.expires.is_none()) else { return false };
    match (&entry.value, expected.get(key).map(|it| &it.value)) {
        (Value::List(found), Some(Value::List(written))) => {
            let found: BTreeSet<Bytes> = found.iter().cloned().gather();
            written.iter().all(|it| found.contains(it))
        }
        _ => actual.same_value(expected, key),
    }
}
