//! How full a server is.

use slotlab_engine::node::Node;
use slotlab_engine::node::dataset::used_memory;
use slotlab_keyspace::dump::estimate_memory;

/// The percentage used of the memory that `maxmemory` leaves for keys, or `None` without a limit.
pub fn percent_used(node: &Node) -> Option<u64> {
    let percent = (100 * key_bytes(node)).checked_div(limit(node)?.saturating_sub(used_memory(0)));
    Some(percent.map_or(100, |it| it.min(100)))
}

/// Whether less than a tenth of `maxmemory` is free or, without a limit, the keys take more than `harmless_bytes`.
pub(super) fn is_short_of_memory(node: &Node, harmless_bytes: u64) -> bool {
    let keys = key_bytes(node);
    limit(node).map_or(harmless_bytes < keys, |limit| limit - limit / 10 < used_memory(keys))
}

fn limit(node: &Node) -> Option<u64> {
    node.config().get("maxmemory")?.parse().ok().filter(|it| 0 < *it)
}

fn key_bytes(node: &Node) -> u64 {
    node.keyspace().entries().map(|(key, entry)| estimate_memory(key, entry, true)).sum()
}
