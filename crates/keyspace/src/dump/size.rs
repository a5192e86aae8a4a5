//! Computes `MEMORY USAGE`: the memory that a key takes in a 64-bit server with jemalloc.
//!
//! Structures have their C sizes, and allocations are rounded up to a size class. By default five elements of a
//! collection are sampled, and the rest are assumed to be of average size.
//!
//! In Redis: `objectComputeSize` (object.c), `sdsnewlen` (sds.c), `streamRadixTreeMemoryUsage` (object.c).
//!
//! The result is approximate where it depends on a value's history or on chance: strings modified in place, skiplist
//! levels, which five members of a hash table are sampled, tables that shrank or are rehashing, and multi-node lists
//! that did not grow at their tail.

use super::{PACKED, intset, list_nodes, listpack};
use crate::memory::size_class;
use crate::stream::{PendingEntry, tree_nodes};
use crate::value::{Hash, List, Set, Text, Value};
use crate::{KeyEntry, Stream, Zset, number};
use bytes::Bytes;
use slotlab_common::model::config::strict_integer;

/// The size of a `robj`. All sizes here are in bytes.
const OBJECT: u64 = 16;
/// The size of a `dictEntry`. `TABLE` is that of a `dict`.
const ENTRY: u64 = 24;
const TABLE: u64 = 56;
const POINTER: u64 = 8;
/// The extra size of a keyspace entry in cluster mode: `clusterDictEntryMetadata`.
const SLOT_LINKS: u64 = 16;
/// The minimum number of buckets in a hash table.
const MIN_BUCKETS: u64 = 4;
/// The overhead of an `embstr` string, which shares one allocation with its object.
const EMBSTR_HEADER: u64 = OBJECT + 3 + 1;
/// The size of a skiplist's header node. The next two are a one-level node, and `zset` plus `zskiplist`.
const SKIPLIST_HEADER: u64 = 640;
const SKIPLIST_NODE: u64 = 40;
const SORTED_SET: u64 = 16 + 32;

/// The memory of a key and its value in bytes, sampling `samples` elements of a collection.
pub fn memory_usage(key: &[u8], value: &Value, samples: usize, in_cluster: bool) -> u64 {
    let links = if in_cluster { SLOT_LINKS } else { 0 };
    sds(key.len()) + ENTRY + links + of_value(value, samples)
}

/// Estimates what a key adds to `used_memory`: roughly its [`memory_usage`], its share of the hash tables, and its
/// expiry. This runs after every write, so its cost does not grow with the value.
pub fn estimate_memory(key: &[u8], entry: &KeyEntry, in_cluster: bool) -> u64 {
    const SAMPLES: usize = 16;
    /// A table has one to two pointers an entry.
    const TABLE_SHARE: u64 = 12;
    const LIST: u64 = 96;
    const STREAM: u64 = 600;
    const PENDING: u64 = 64;
    let value = match &entry.value {
        Value::List(list) => {
            let spread = list.iter().step_by(list.len() / SAMPLES + 1);
            LIST + sampled(spread.map(|element| element.len() as u64 + 2), list.len(), SAMPLES)
        }
        Value::Stream(stream) => {
            let nodes = stream.nodes().values().map(|node| size_class(node.size() as u64));
            let pending = stream.groups().values().map(|group| group.pending().len() as u64);
            STREAM + sampled(nodes, stream.nodes().len(), SAMPLES) + PENDING * pending.sum::<u64>()
        }
        other => of_value(other, SAMPLES),
    };
    let links = if in_cluster { SLOT_LINKS } else { 0 };
    let deadline = entry.expires.map_or(0, |_| size_class(ENTRY) + TABLE_SHARE);
    sds(key.len()) + size_class(ENTRY + links) + TABLE_SHARE + deadline + value
}

fn of_value(value: &Value, samples: usize) -> u64 {
    match value {
        Value::Text(text) => of_text(text, value.encoding()),
        Value::List(list) => of_list(list, samples),
        Value::Set(set) if value.encoding() == "intset" => {
            let members: Vec<i64> =
                set.iter().filter_map(|member| strict_integer(member)).collect();
            OBJECT + size_class(intset::write(&members).len() as u64)
        }
        Value::Set(set) => of_set(set, samples),
        Value::Hash(hash) if value.encoding() == "listpack" => {
            OBJECT + packed(hash.fields.iter().flat_map(|(field, value)| [field, value]))
        }
        Value::Hash(hash) => of_hash(hash, samples),
        Value::Zset(zset) if !zset.is_large() => {
            let words = zset.iter().flat_map(|(score, member)| {
                [member.clone(), Bytes::from(number::format_float(score.get()).to_string())]
            });
            OBJECT + packed(words.collect::<Vec<_>>().iter())
        }
        Value::Zset(zset) => of_zset(zset, samples),
        Value::Stream(stream) => of_stream(stream, samples),
    }
}

/// The allocated size of an SDS string: header, contents and terminating zero.
fn sds(len: usize) -> u64 {
    let header = match len {
        0 => 3,
        1..32 => 1,
        32..256 => 3,
        256..0x1_0000 => 5,
        _ => 9,
    };
    size_class(header + len as u64 + 1)
}

fn of_text(text: &Text, encoding: &str) -> u64 {
    match encoding {
        "int" => OBJECT,
        "embstr" => size_class(EMBSTR_HEADER + text.bytes.len() as u64),
        _ => OBJECT + sds(text.bytes.len()),
    }
}

/// The allocated size of a listpack that holds `words`.
fn packed<'a>(words: impl Iterator<Item = &'a Bytes>) -> u64 {
    let mut pack = listpack::ListpackWriter::new();
    words.for_each(|word| pack.string(word));
    size_class(pack.size() as u64)
}

/// Extrapolates the total size of `count` elements from the first `samples`.
fn sampled(sizes: impl Iterator<Item = u64>, count: usize, samples: usize) -> u64 {
    let sample_sizes: Vec<u64> = sizes.take(samples).collect();
    match sample_sizes.len() as u64 {
        0 => 0,
        sample_count => sample_sizes.iter().sum::<u64>() * count as u64 / sample_count,
    }
}

/// The size of a `dict` and its bucket array for `count` entries.
fn table(count: usize) -> u64 {
    TABLE + POINTER * (count as u64).next_power_of_two().max(MIN_BUCKETS)
}

fn of_list(list: &List, samples: usize) -> u64 {
    const QUICKLIST: u64 = 40;
    const NODE: u64 = 40;
    let nodes = list_nodes(list);
    let size = |(container, bytes): &(u64, Vec<u8>)| {
        let len = bytes.len() as u64;
        NODE + if *container == PACKED { size_class(len) } else { size_class(len.max(1)) }
    };
    OBJECT + QUICKLIST + sampled(nodes.iter().map(size), nodes.len(), samples)
}

/// The size of the old bucket array, if a table that grew one entry at a time is still rehashing. Each insertion moves
/// one non-empty bucket, and about three in eight are empty.
fn old_table(count: usize) -> u64 {
    let old = (count as u64).next_power_of_two() / 2;
    let moved = (count as u64).saturating_sub(old + 1);
    if MIN_BUCKETS <= old && moved * 8 < old * 5 { POINTER * old } else { 0 }
}

fn of_set(set: &Set, samples: usize) -> u64 {
    let members = set.iter().map(|member| ENTRY + sds(member.len()));
    OBJECT + table(set.len()) + old_table(set.len()) + sampled(members, set.len(), samples)
}

fn of_hash(hash: &Hash, samples: usize) -> u64 {
    let pair = |(field, value): (&Bytes, &Bytes)| ENTRY + sds(field.len()) + sds(value.len());
    let count = hash.fields.len();
    OBJECT + table(count) + sampled(hash.fields.iter().map(pair), count, samples)
}

/// Assumes one level per skiplist node, which holds for three in four.
fn of_zset(zset: &Zset, samples: usize) -> u64 {
    let members =
        zset.members().map(|member| sds(member.len()) + ENTRY + size_class(SKIPLIST_NODE));
    let parts = sampled(members, zset.len(), samples);
    OBJECT + SORTED_SET + table(zset.len()) + SKIPLIST_HEADER + parts
}

fn of_stream(stream: &Stream, samples: usize) -> u64 {
    const STREAM: u64 = 80;
    const FIRST_ROOM: u64 = 4096;
    let nodes = stream.nodes();
    let last = nodes.keys().next_back();
    // The last node is preallocated; a node is shrunk to fit when the next one begins.
    let sizes = nodes.iter().map(|(first, node)| {
        if Some(first) == last {
            size_class(FIRST_ROOM.max(node.size() as u64))
        } else {
            size_class(node.size() as u64)
        }
    });
    let node_sizes: Vec<u64> = sizes.collect();
    let listpack_bytes = match node_sizes.len() {
        count if count <= samples => node_sizes.iter().sum(),
        count => {
            let average = node_sizes.iter().take(samples).sum::<u64>() / samples.max(1) as u64;
            average * (count as u64 - 1) + node_sizes.last().copied().unwrap_or_default()
        }
    };
    let groups = stream.groups().values().map(|group| {
        const GROUP: u64 = 40;
        const CONSUMER: u64 = 24;
        const PENDING: u64 = 24;
        let pending = group.pending();
        let tree_size = |predicate: &dyn Fn(&PendingEntry) -> bool| {
            let ids = || pending.iter().filter(|(_, entry)| predicate(entry)).map(|(id, _)| *id);
            radix_tree(ids().count(), tree_nodes(ids()))
        };
        let consumers = group.consumers().keys().map(|name| {
            CONSUMER
                + name.len() as u64
                + tree_size(&|entry: &PendingEntry| entry.consumer == *name)
        });
        GROUP + tree_size(&|_| true) + PENDING * pending.len() as u64 + consumers.sum::<u64>()
    });
    OBJECT
        + STREAM
        + radix_tree(nodes.len(), stream.tree_nodes())
        + listpack_bytes
        + groups.sum::<u64>()
}

/// Redis's rough estimate for a radix tree, which omits the tree's own struct. In Redis: `streamRadixTreeMemoryUsage`.
fn radix_tree(keys: usize, nodes: usize) -> u64 {
    const KEY: u64 = 16;
    const NODE: u64 = 4 + 8 * 30;
    KEY * keys as u64 + NODE * nodes as u64
}
