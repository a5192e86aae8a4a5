//! Generates the initial `nodes.conf` of each node of a pasted cluster, from its own view or else from another node's.

use super::address_map::AddressMap;
use super::{PasteSource, PastedView};
use slotlab_common::model::message::{Epoch, Flags};
use slotlab_common::model::topology::{Address, NodeLine, OpenSlot, SlotDirection, Topology};
use slotlab_common::primitives::NodeId;
use std::collections::BTreeMap;

/// A bus port on which nothing listens. Nodes that cannot reach each other know each other by it, until `CLUSTER MEET` or
/// gossip corrects it.
const CLOSED_PORT: u16 = 1;

/// The `nodes.conf` of one node. `is_borrowed` means that `view` is another node's, so open slots are inferred from the
/// peers at their other end.
///
/// Only one node should have `keeps_suspicions`, because `fail?` flags are a node's own opinion; the others time out by
/// themselves. If all agreed at once, the election would run before the servers are connected, and the next one would
/// come a minute later.
pub(super) fn node_conf(
    view: &PastedView,
    is_borrowed: bool,
    keeps_suspicions: bool,
    line: &NodeLine,
    unreachable: &[NodeId],
    without_address: &[NodeId],
    address_map: &AddressMap,
) -> String {
    let me = line.id;
    let mut nodes = peer_lines(view, address_map, keeps_suspicions);
    for node in nodes.iter_mut().filter(|it| it.address.port != 0 && unreachable.contains(&it.id)) {
        node.address.bus_port = CLOSED_PORT;
    }
    for node in nodes.iter_mut().filter(|node| node.id != me) {
        if without_address.contains(&node.id) {
            node.flags.insert(Flags::NOADDR);
            node.address = Address { bus_port: 0, ..super::address("", 0) };
        } else if line.master == Some(node.id) && node.address.port != 0 {
            // A running replica goes on trying its master's last address.
            node.flags.remove(Flags::NOADDR);
        }
    }
    let mirrored: Vec<OpenSlot> =
        view.topology.nodes.iter().flat_map(|node| mirrored_open_slots(node, me)).collect();
    if let Some(node) = nodes.iter_mut().find(|node| node.id == me) {
        let listed_slots = view.topology.node(me).map(|node| node.open_slots.clone());
        node.open_slots = listed_slots.unwrap_or_default();
        node.flags.insert(Flags::MYSELF);
        node.flags.remove(Flags::FAIL.with(Flags::PFAIL).with(Flags::NOADDR));
        if is_borrowed && node.open_slots.is_empty() {
            node.open_slots.clone_from(&mirrored);
        }
    } else {
        // Redis always lists itself, so add the node if the view lacks it.
        nodes.push(NodeLine { flags: line.flags.with(Flags::MYSELF), ..line.clone() });
    }
    let last_vote_epoch = view.last_vote_epoch.filter(|_| !is_borrowed).unwrap_or_default();
    format_conf(view, nodes, last_vote_epoch)
}

/// A `nodes.conf` that all nodes with this view share. No node is `myself` in it ([`for_node`]).
///
/// [`for_node`]: slotlab_common::model::topology::as_own
pub(super) fn shared_conf(view: &PastedView, address_map: &AddressMap) -> String {
    format_conf(view, peer_lines(view, address_map, false), Epoch(0))
}

/// Whether a node can use the shared file of [`shared_conf`]: the view lists it, and it is at neither end of an open
/// slot.
pub(super) fn can_use_shared_conf(view: &PastedView, me: NodeId) -> bool {
    let mut ends =
        view.topology.nodes.iter().flat_map(|node| node.open_slots.iter().map(|it| it.peer));
    view.topology.node(me).is_some_and(|node| node.open_slots.is_empty())
        && !ends.any(|end| end == me)
}

/// The view's nodes as peers would list them: without `myself` and open slots, and with their simulated addresses.
fn peer_lines(
    view: &PastedView,
    address_map: &AddressMap,
    keeps_suspicions: bool,
) -> Vec<NodeLine> {
    let mut nodes: Vec<NodeLine> = view
        .topology
        .nodes
        .iter()
        .filter(|node| !node.flags.has(Flags::HANDSHAKE))
        .cloned()
        .collect();
    if view.source != PasteSource::Nodes {
        assign_epochs(&mut nodes);
    }
    for node in &mut nodes {
        node.flags.remove(Flags::MYSELF);
        if !keeps_suspicions {
            node.flags.remove(Flags::PFAIL);
        }
        node.open_slots.clear();
        address_map.relocate(node);
    }
    nodes
}

fn format_conf(view: &PastedView, nodes: Vec<NodeLine>, last_vote_epoch: Epoch) -> String {
    let highest = nodes.iter().map(|node| node.config_epoch).max().unwrap_or_default();
    let current = view.current_epoch.unwrap_or_default().max(highest);
    format!("{}vars currentEpoch {current} lastVoteEpoch {last_vote_epoch}\n", Topology { nodes })
}

/// The open slots of `node` with the peer `end`, as that peer sees them.
fn mirrored_open_slots(node: &NodeLine, end: NodeId) -> impl Iterator<Item = OpenSlot> {
    node.open_slots.iter().filter(move |open| open.peer == end).map(|open| OpenSlot {
        slot: open.slot,
        direction: match open.direction {
            SlotDirection::Migrating => SlotDirection::Importing,
            SlotDirection::Importing => SlotDirection::Migrating,
        },
        peer: node.id,
    })
}

/// Gives the masters ascending config epochs, as `--cluster create` does, and each replica its master's.
fn assign_epochs(nodes: &mut [NodeLine]) {
    let mut epochs = BTreeMap::new();
    for node in nodes.iter_mut().filter(|node| !node.flags.has(Flags::REPLICA)) {
        node.config_epoch = Epoch(epochs.len() as u64 + 1);
        epochs.insert(node.id, node.config_epoch);
    }
    for node in nodes.iter_mut() {
        let epoch = node.master.and_then(|master| epochs.get(&master));
        node.config_epoch = epoch.copied().unwrap_or(node.config_epoch);
    }
}
