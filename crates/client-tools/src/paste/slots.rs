//! Parses pasted `CLUSTER SLOTS` output: slot ranges, each with its master and its working replicas.
//!
//! ```text
//! <first> <last> <address> <port> [<id> [hostname <name>]] [<address> <port> ...]
//! ```
//! Before Redis 4 the reply has no node IDs, so they are derived from the addresses.

use super::values::{PastedValue, ValueAtLine};
use super::{MAX_NODES, PasteSource, PastedView, address, ids, minimal_node};
use sha1::{Digest, Sha1};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use std::collections::BTreeMap;

pub(super) fn read(values: &[ValueAtLine<'_>]) -> Vec<PastedView> {
    let mut table =
        NodeTable { nodes: Vec::new(), slot_ranges: Vec::new(), index_by_id: BTreeMap::new() };
    let (mut at, mut line) = (0, 0);
    while at < values.len() {
        let Some(range) = parse_range(&values[at..]) else {
            at += 1;
            continue;
        };
        line = if line == 0 { values[at].0 } else { line };
        at += 2;
        let mut master = None;
        while let Some((node, length)) = node(&values[at..]) {
            at += length;
            let Some(node_ix) = table.node_index(node, master) else { continue };
            if master.is_none() {
                master = Some(table.nodes[node_ix].id);
                table.slot_ranges[node_ix].push(range);
            }
        }
    }
    if table.nodes.is_empty() {
        return Vec::new();
    }
    let mut view = PastedView::new(PasteSource::Slots, line);
    for (node, ranges) in table.nodes.iter_mut().zip(table.slot_ranges) {
        node.slots = SlotSet::of_ranges(ranges);
    }
    view.topology.nodes = table.nodes;
    vec![view]
}

struct NodeTable {
    nodes: Vec<NodeLine>,
    /// The slot ranges of each node.
    slot_ranges: Vec<Vec<(Slot, Slot)>>,
    index_by_id: BTreeMap<NodeId, usize>,
}

impl NodeTable {
    /// The index of a node, which is added if it is new. `None` if there are too many.
    fn node_index(&mut self, mut node: NodeLine, master: Option<NodeId>) -> Option<usize> {
        if let Some(&node_ix) = self.index_by_id.get(&node.id) {
            return Some(node_ix);
        }
        if MAX_NODES <= self.nodes.len() {
            return None;
        }
        if master.is_some() {
            (node.flags, node.master) = (Flags::REPLICA, master);
        }
        self.index_by_id.insert(node.id, self.nodes.len());
        self.nodes.push(node);
        self.slot_ranges.push(Vec::new());
        Some(self.nodes.len() - 1)
    }
}

/// Parses a slot range, if a node follows it.
fn parse_range(values: &[ValueAtLine<'_>]) -> Option<(Slot, Slot)> {
    let &[(_, PastedValue::Int(first)), (_, PastedValue::Int(last)), ..] = values else {
        return None;
    };
    let slot = |number: u64| Slot::new(u16::try_from(number).ok()?);
    let run = (slot(first)?, slot(last)?);
    (run.0 <= run.1 && node(&values[2..]).is_some()).then_some(run)
}

/// Parses a node, and returns it with the number of values consumed.
fn node(values: &[ValueAtLine<'_>]) -> Option<(NodeLine, usize)> {
    let &[(_, PastedValue::Text(ip)), (_, PastedValue::Int(port)), ..] = values else {
        return None;
    };
    let mut address = address(ip, u16::try_from(port).ok()?);
    let mut length = 2;
    let text = |at: usize| match values.get(at) {
        Some((_, PastedValue::Text(text))) => Some(*text),
        _ => None,
    };
    let id = match text(2).filter(|word| ids::is_id(word)) {
        Some(word) => {
            length += 1;
            ids::complete(word, &format!("{ip}:{port}"))
        }
        None => NodeId(Sha1::digest(format!("{ip}:{port}")).into()),
    };
    while let (Some(name @ ("hostname" | "ip")), Some(value)) = (text(length), text(length + 1)) {
        match name {
            "hostname" => address.hostname = Some(value.to_owned()).filter(|name| !name.is_empty()),
            _ => (address.hostname, address.ip) = (Some(address.ip), value.to_owned()),
        }
        length += 2;
    }
    Some((minimal_node(id, address, Flags::MASTER), length))
}
