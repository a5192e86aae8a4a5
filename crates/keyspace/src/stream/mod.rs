//! The stream type: entries ordered by ID and grouped into nodes, the stream's metadata, and its consumer groups.
//!
//! Clones share nodes and groups until one of them writes. Invariants: `metadata.len` counts the entries that are
//! not deleted, and those are in ascending order. In Redis: t_stream.c 7.0, stream.h.

mod group;
mod id;
mod metadata;
mod node;
mod tree;
mod trim;

pub use group::{Consumer, ConsumerGroup, PendingEntry};
pub use id::StreamId;
pub use metadata::StreamMetadata;
pub use node::{NODE_ENTRIES, StreamEntry, StreamNode};
pub(crate) use tree::tree_nodes;
pub use trim::{Trim, TrimStrategy};

use bytes::Bytes;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A stream, with its entries and consumer groups.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Stream {
    /// The length and the other metadata of `XINFO STREAM`.
    pub metadata: StreamMetadata,
    nodes: BTreeMap<StreamId, Arc<StreamNode>>,
    groups: BTreeMap<Bytes, Arc<ConsumerGroup>>,
}

impl Stream {
    /// A stream of these parts.
    pub fn of(
        nodes: BTreeMap<StreamId, Arc<StreamNode>>,
        metadata: StreamMetadata,
        groups: BTreeMap<Bytes, Arc<ConsumerGroup>>,
    ) -> Stream {
        Stream { metadata, nodes, groups }
    }
    /// Its nodes by the id of their first entry.
    pub fn nodes(&self) -> &BTreeMap<StreamId, Arc<StreamNode>> {
        &self.nodes
    }
    /// How many nodes its radix tree has.
    pub fn tree_nodes(&self) -> usize {
        tree_nodes(self.nodes.keys().copied())
    }

    /// Adds an entry whose id is greater than all before.
    pub fn add(&mut self, id: StreamId, words: Vec<Bytes>) {
        let open_node = self.nodes.last_key_value().filter(|(_, node)| !node.is_full_for(&words));
        let first = open_node.map_or(id, |(&first, _)| first);
        let names = || words.iter().step_by(2).cloned().collect();
        let node = self.nodes.entry(first).or_insert_with(|| Arc::new(StreamNode::new(names())));
        let node = Arc::make_mut(node);
        let same_fields = node.has_fields_of(&words);
        node.push(first, StreamEntry { id, words, same_fields, deleted: false });
        self.metadata.len += 1;
        self.metadata.added = self.metadata.added.wrapping_add(1);
        self.metadata.last = id;
        if self.metadata.len == 1 {
            self.metadata.first = id;
        }
    }
    /// Deletes an entry and returns whether it existed.
    pub fn delete(&mut self, id: StreamId) -> bool {
        let Some((first, at)) = self.locate(id) else { return false };
        if self.nodes[&first].live() == 1 {
            self.nodes.remove(&first);
        } else if let Some(node) = self.nodes.get_mut(&first) {
            Arc::make_mut(node).delete(at);
        }
        self.metadata.len -= 1;
        true
    }
    /// Recomputes `metadata.first` after entries were removed.
    pub fn update_first_id(&mut self) {
        let first = self.range(StreamId::MIN, StreamId::MAX).next();
        self.metadata.first = first.map_or(StreamId::MIN, |entry| entry.id);
    }

    /// The entries from `low` to `high` inclusive, in ascending order.
    pub fn range(&self, low: StreamId, high: StreamId) -> impl Iterator<Item = &StreamEntry> {
        let nodes = self.nodes.range(self.node_of(low)..);
        let entries = nodes.flat_map(|(_, node)| &node.entries);
        let from = entries.filter(move |entry| low <= entry.id && !entry.deleted);
        from.take_while(move |entry| entry.id <= high)
    }
    /// The entries from `low` to `high` inclusive, in descending order.
    pub fn range_back(&self, low: StreamId, high: StreamId) -> impl Iterator<Item = &StreamEntry> {
        let nodes = self.nodes.range(..=high).rev();
        let entries = nodes.flat_map(|(_, node)| node.entries.iter().rev());
        let until = entries.filter(move |entry| entry.id <= high && !entry.deleted);
        until.take_while(move |entry| low <= entry.id)
    }
    /// The entry with this ID.
    pub fn get(&self, id: StreamId) -> Option<&StreamEntry> {
        self.range(id, id).next()
    }
    /// The last entry.
    pub fn last_entry(&self) -> Option<&StreamEntry> {
        self.range_back(StreamId::MIN, StreamId::MAX).next()
    }
    /// The ID of the first stored entry, even if it is marked as deleted.
    pub fn first_stored_id(&self) -> Option<StreamId> {
        self.nodes.values().flat_map(|node| &node.entries).map(|entry| entry.id).next()
    }
    /// The node where a search for `id` begins.
    fn node_of(&self, id: StreamId) -> StreamId {
        self.nodes.range(..=id).next_back().map_or(StreamId::MIN, |(&first, _)| first)
    }
    /// The key of the node that holds an entry, and the entry's index in it.
    fn locate(&self, id: StreamId) -> Option<(StreamId, usize)> {
        for (&first, node) in self.nodes.range(self.node_of(id)..) {
            let at = node.entries.iter().position(|entry| id <= entry.id && !entry.deleted);
            if let Some(at) = at {
                return (node.entries[at].id == id).then_some((first, at));
            }
        }
        None
    }

    /// Whether `other` has the same entries, last ID, groups and pending entries. Delivery times,
    /// delivery counts and consumers' idle times are ignored.
    pub fn is_copy_of(&self, other: &Stream) -> bool {
        let entries = |stream: &Stream| {
            let all = stream.range(StreamId::MIN, StreamId::MAX);
            all.map(|entry| (entry.id, entry.words.clone())).collect::<Vec<_>>()
        };
        let groups = |stream: &Stream| {
            let owners = |group: &ConsumerGroup| {
                let pending = group.pending().iter();
                pending.map(|(&id, pending)| (id, pending.consumer.clone())).collect::<Vec<_>>()
            };
            let group = |(name, group): (&Bytes, &Arc<ConsumerGroup>)| {
                (name.clone(), group.last, owners(group))
            };
            stream.groups.iter().map(group).collect::<Vec<_>>()
        };
        self.metadata.last == other.metadata.last
            && entries(self) == entries(other)
            && groups(self) == groups(other)
    }

    /// Its groups, in the order of their names.
    pub fn groups(&self) -> &BTreeMap<Bytes, Arc<ConsumerGroup>> {
        &self.groups
    }
    /// The consumer group with this name.
    pub fn group(&self, name: &[u8]) -> Option<&ConsumerGroup> {
        self.groups.get(name).map(|group| &**group)
    }
    /// Mutable access to the consumer group with this name.
    pub fn group_mut(&mut self, name: &[u8]) -> Option<&mut ConsumerGroup> {
        self.groups.get_mut(name).map(Arc::make_mut)
    }
    /// Adds a group. Returns false, and does nothing, if the name is taken.
    pub fn add_group(&mut self, name: &Bytes, group: ConsumerGroup) -> bool {
        let is_new = !self.groups.contains_key(name);
        if is_new {
            self.groups.insert(name.clone(), Arc::new(group));
        }
        is_new
    }
    /// Calls `read` with the stream and a mutable consumer group. `None` if there is no such group.
    pub fn with_group<T>(
        &mut self,
        name: &[u8],
        read: impl FnOnce(&Stream, &mut ConsumerGroup) -> T,
    ) -> Option<T> {
        let (name, mut group) = self.groups.remove_entry(name)?;
        let result = read(self, Arc::make_mut(&mut group));
        self.groups.insert(name, group);
        Some(result)
    }
    /// Removes a group and returns whether it existed.
    pub fn remove_group(&mut self, name: &[u8]) -> bool {
        self.groups.remove(name).is_some()
    }
}
