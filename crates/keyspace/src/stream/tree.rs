//! Counts the nodes of the radix tree in which Redis would store a set of stream IDs, for `XINFO STREAM` and
//! `MEMORY USAGE`.
//!
//! All keys are 16 bytes long, so the tree's shape does not depend on the order of insertion. A shared prefix is one
//! node, a byte at which keys diverge is one, and every key ends in one. In Redis: rax.c.

use super::StreamId;

/// `radix-tree-nodes` for these keys, which are in order.
pub(crate) fn tree_nodes(keys: impl Iterator<Item = StreamId>) -> usize {
    let keys: Vec<[u8; 16]> = keys.map(StreamId::to_bytes).collect();
    if keys.is_empty() { 1 } else { subtree_size(&keys, 0) }
}

/// The size of the subtree for keys that share their first `depth` bytes.
fn subtree_size(keys: &[[u8; 16]], depth: usize) -> usize {
    let (first, last) = (&keys[0], &keys[keys.len() - 1]);
    let shared_len = first.iter().zip(last).skip(depth).take_while(|(a, b)| a == b).count();
    let branch_at = depth + shared_len;
    let prefix_nodes = usize::from(0 < shared_len);
    if branch_at == first.len() {
        return prefix_nodes + 1;
    }
    let branches = keys.chunk_by(|a, b| a[branch_at] == b[branch_at]);
    prefix_nodes + 1 + branches.map(|keys| subtree_size(keys, branch_at + 1)).sum::<usize>()
}
