//! Chooses the few keys that a node's card shows in the Requests view, and compares their values with the master's.

use super::scene::Scene;
use crate::formats::part_view::Detail;
use crate::simulation::requests::text;
use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::node::keyspace::Value;
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::Operation;

pub(super) const MAX_KEYS: usize = 3;
/// The number of a node's latest writes that are searched.
const RECENT_WRITES: usize = 12;

pub(super) struct KeyRow {
    pub(super) key: Bytes,
    /// The shortened value, or the reason why the key is absent.
    pub(super) value: String,
    pub(super) exists: bool,
    /// Whether the shard's master has a different value for this key.
    pub(super) differs: bool,
}

/// Formats a key's value: a string in quotes, or a collection's type and size.
pub(super) fn summary(
    scene: &Scene,
    world: &World,
    node: ContainerIx,
    key: &[u8],
) -> Option<String> {
    let entry = world.node(node)?.keyspace().get(key)?;
    Some(match &entry.value {
        _ if entry.expires.is_some_and(|at| at < world.now().unix_ms()) => {
            scene.word("requests-expired")
        }
        Value::Text(it) => text::quoted(&it.bytes),
        other => scene.text(
            "requests-items",
            &[("type", other.type_name().into()), ("count", other.element_count().into())],
        ),
    })
}

/// Chooses up to `max` keys for a node, in this order: the followed key, other keys of its slot, recently written keys,
/// any others.
pub(super) fn rows(scene: &Scene, node: ContainerIx, max: usize) -> Vec<KeyRow> {
    let Some(keyspace) = scene.keyspace(node) else { return Vec::new() };
    let master = scene.shard_of(node);
    let migration = scene.migration().filter(|(source, target)| [*source, *target].contains(&node));
    let is_known = !scene.hides(Detail::Slots) && !scene.hides(Detail::Result);
    let is_expected = is_known && (migration.is_some() || scene.owner() == Some(master));
    let followed = scene.key.clone().filter(|key| is_expected || keyspace.get(key).is_some());
    let holders = migration.map_or([node, master], <[_; 2]>::from);
    let in_slot = holders.into_iter().filter_map(|it| scene.keyspace(it).zip(scene.slot));
    let in_slot = in_slot.flat_map(|(keys, slot)| keys.slot_keys(slot).take(MAX_KEYS)).cloned();
    let writes = |ix| scene.state.index.writes_of(ix, scene.world.history()).take(RECENT_WRITES);
    let exists =
        |key: &Bytes| keyspace.get(key).or_else(|| scene.keyspace(master)?.get(key)).is_some();
    let written = writes(node).chain(writes(master)).flat_map(Operation::keys).filter(exists);
    let all_keys = keyspace.entries().map(|(key, _)| key.clone());
    let mut rows: Vec<KeyRow> = Vec::new();
    for key in followed.into_iter().chain(in_slot).chain(written).chain(all_keys) {
        if rows.len() == max {
            break;
        }
        if rows.iter().all(|row| row.key != key) {
            rows.push(row(scene, node, master, key));
        }
    }
    rows
}

fn row(scene: &Scene, node: ContainerIx, master: ContainerIx, key: Bytes) -> KeyRow {
    let has_key = |ix| scene.keyspace(ix).is_some_and(|it| it.get(&key).is_some());
    let absence_id = match scene.migration() {
        Some((source, target)) if node == source && has_key(target) => "requests-moved-out",
        Some((source, target)) if node == target && has_key(source) => "requests-not-moved",
        _ => "requests-no-such-key",
    };
    let keyspaces = scene
        .keyspace(node)
        .zip(scene.keyspace(master))
        .filter(|_| scene.has_diverged(node, master) && !scene.state.is_question_open);
    KeyRow {
        value: summary(scene, scene.world, node, &key).unwrap_or_else(|| scene.word(absence_id)),
        exists: has_key(node),
        differs: keyspaces
            .is_some_and(|(node_keys, master_keys)| !node_keys.same_value(master_keys, &key)),
        key,
    }
}

/// Formats the followed write, or else the followed key's last write, if it was lost and this node does not have it
/// either.
pub(super) fn lost_value(scene: &Scene, node: ContainerIx) -> Option<String> {
    let key = scene.key.as_ref().filter(|_| !scene.state.is_question_open)?;
    let last_write = || {
        let writes = [node, scene.shard_of(node)].into_iter().filter_map(|it| {
            let mut recent =
                scene.state.index.writes_of(it, scene.world.history()).take(RECENT_WRITES);
            recent.find(|write| write.keys().contains(key))
        });
        writes.max_by_key(|write| write.id)
    };
    let write = scene.operation_at_hop().filter(|it| it.is_write()).or_else(last_write)?;
    let loss = write.loss().filter(|loss| loss.node == node)?;
    // A master that loses only this slot deletes the key, but keeps its record of the write.
    let lacks_key = |ix| scene.keyspace(ix).is_some_and(|it| it.get(key).is_none());
    let is_dropped = lacks_key(node) && lacks_key(loss.owner);
    (is_dropped || !scene.world.node_has_write(node, write)).then_some(())?;
    Some(match &write.command[..] {
        [name, _, value, ..] if name.eq_ignore_ascii_case(b"set") => text::quoted(value),
        [name, pairs @ ..] if name.eq_ignore_ascii_case(b"mset") => {
            text::quoted(&pairs.as_chunks::<2>().0.iter().rfind(|pair| pair[0] == *key)?[1])
        }
        _ => text::command(&write.command),
    })
}
