//! Parses pasted `CLUSTER SHARDS` output (Redis 7.0 and later). Fields are read by name, so unknown ones are ignored.

use super::address_map::listed_address;
use super::note::PasteNote;
use super::values::{PastedValue, ValueAtLine};
use super::{MAX_NODES, PasteSource, PastedView, address, ids, minimal_node};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::{NodeId, Slot, SlotSet};

/// The field names of the reply. A name that directly follows another is not that one's value.
const NAMES: [&str; 11] = [
    "id",
    "port",
    "tls-port",
    "ip",
    "endpoint",
    "hostname",
    "role",
    "replication-offset",
    "health",
    "slots",
    "nodes",
];

#[derive(Default)]
struct Shard {
    slot_bounds: Vec<u16>,
    nodes: Vec<NodeLine>,
}

pub(super) fn read(values: &[ValueAtLine<'_>], notes: &mut Vec<PasteNote>) -> Vec<PastedView> {
    let mut view = PastedView::new(PasteSource::Shards, 0);
    let (mut shard, mut promoted) = (Shard::default(), Vec::new());
    let (mut in_nodes, mut in_slots) = (false, false);
    for (at, &(line, value)) in values.iter().enumerate() {
        let name = match value {
            PastedValue::Int(number) => {
                if in_slots {
                    shard.slot_bounds.extend(u16::try_from(number));
                }
                continue;
            }
            PastedValue::Text(name) => name,
        };
        match name {
            "slots" => {
                promoted.extend(shard.end(&mut view));
                (in_slots, in_nodes) = (true, false);
            }
            "nodes" => (in_slots, in_nodes) = (false, true),
            _ if !in_nodes => in_slots = false,
            _ => {
                let value = values.get(at + 1).map(|(_, value)| *value);
                if name == "id" && view.topology.nodes.len() + shard.nodes.len() < MAX_NODES {
                    view.line = if view.line == 0 { line } else { view.line };
                }
                shard.take(name, value, at);
            }
        }
    }
    promoted.extend(shard.end(&mut view));
    notes.extend(assign_missing_slots(&mut view, &promoted));
    if view.topology.nodes.is_empty() { Vec::new() } else { vec![view] }
}

/// Redis 7.2 prints the slots of a shard's first master, which has none after a failover.
fn assign_missing_slots(view: &mut PastedView, promoted: &[NodeId]) -> Option<PasteNote> {
    let (first, nodes) = (promoted.first()?, &mut view.topology.nodes);
    let owned = SlotSet::of_ranges(nodes.iter().flat_map(|node| node.slots.ranges()).collect());
    if owned.len() == Slot::COUNT {
        return None;
    }
    if 1 < promoted.len() {
        return Some(PasteNote::new(0, "paste-empty-shards", []));
    }
    let node = nodes.iter_mut().find(|node| node.id == *first)?;
    node.slots = (0..Slot::COUNT).filter_map(Slot::new).filter(|it| !owned.contains(*it)).collect();
    Some(PasteNote::new(0, "paste-empty-shard", [("names", listed_address(node))]))
}

/// The addresses of the nodes whose health is `loading`.
pub(super) fn loading(values: &[ValueAtLine<'_>]) -> Vec<String> {
    use PastedValue::{Int, Text};
    let (mut found, mut ip, mut port) = (Vec::new(), "", 0);
    for pair in values.windows(2) {
        match (pair[0].1, pair[1].1) {
            (Text("id"), _) => port = 0,
            (Text("ip"), Text(text)) => ip = text,
            (Text("port" | "tls-port"), Int(number)) if port == 0 => port = number,
            (Text("health"), Text("loading")) => found.push(format!("{ip}:{port}")),
            _ => {}
        }
    }
    found
}

impl Shard {
    /// `at` is the value's position in the reply.
    fn take(&mut self, name: &str, value: Option<PastedValue<'_>>, at: usize) {
        if name == "id" {
            let word = match value {
                Some(PastedValue::Text(text)) => text,
                _ => "",
            };
            let id = ids::complete(word, &at.to_string());
            self.nodes.push(minimal_node(id, address("", 0), Flags::MASTER));
            return;
        }
        let Some(node) = self.nodes.last_mut() else { return };
        let text = match value {
            Some(PastedValue::Text(text)) if !NAMES.contains(&text) => text,
            _ => "",
        };
        match (name, value) {
            ("port", Some(PastedValue::Int(port))) => {
                node.address.port = u16::try_from(port).unwrap_or_default();
            }
            ("tls-port", Some(PastedValue::Int(port))) if node.address.port == 0 => {
                node.address.port = u16::try_from(port).unwrap_or_default();
            }
            ("ip", _) => text.clone_into(&mut node.address.ip),
            ("hostname", _) if !text.is_empty() => node.address.hostname = Some(text.to_owned()),
            ("role", _) if text != "master" && text != "primary" => node.flags = Flags::REPLICA,
            ("health", _) if text.starts_with("fail") => {
                node.flags.insert(Flags::FAIL);
                node.connected = false;
            }
            _ => {}
        }
    }

    /// Finishes the shard, giving its slots to its master, preferably one that has not failed. Returns that master if
    /// it has replaced a failed one and the shard shows no slots.
    fn end(&mut self, view: &mut PastedView) -> Option<NodeId> {
        let Shard { slot_bounds, mut nodes } = std::mem::take(self);
        // Later versions give the shard an id as well.
        nodes.retain(|node| node.address.port != 0);
        let is_master = |node: &NodeLine| !node.flags.has(Flags::REPLICA);
        let master = nodes
            .iter()
            .position(|node| is_master(node) && !node.flags.has(Flags::FAIL))
            .or_else(|| nodes.iter().position(is_master));
        if let Some(master) = master {
            let run = |pair: &[u16; 2]| Some((Slot::new(pair[0])?, Slot::new(pair[1])?));
            nodes[master].slots =
                SlotSet::of_ranges(slot_bounds.as_chunks::<2>().0.iter().filter_map(run).collect());
        }
        let id = master.map(|master| nodes[master].id);
        for node in &mut nodes {
            node.address.bus_port = node.address.port.saturating_add(10_000);
            if node.flags.has(Flags::REPLICA) {
                node.master = id;
            }
        }
        let has_master =
            |failed| nodes.iter().any(|it| is_master(it) && it.flags.has(Flags::FAIL) == failed);
        let promoted =
            id.filter(|_| slot_bounds.is_empty() && has_master(true) && has_master(false));
        let room = MAX_NODES.saturating_sub(view.topology.nodes.len());
        view.topology.nodes.extend(nodes.into_iter().take(room));
        promoted
    }
}
