//! A node as `redis-cli --cluster` sees it: its address, its connection and its state from `CLUSTER NODES`.
//!
//! In Redis: `clusterManagerNode`, `clusterManagerNodeInfo`, `clusterManagerNodeSlotsString`.

use crate::cli::io::LinkId;
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::{NodeLine, SlotDirection};
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use std::fmt::Write as _;
use std::sync::Arc;

/// One node of the manager's list.
#[derive(Clone, PartialEq, Debug)]
pub struct ManagedNode {
    /// The connection to it.
    pub link: LinkId,
    /// The host, as typed by the user or listed by another node.
    pub host: Arc<str>,
    /// The client port.
    pub port: i32,
    /// The bus port from `CLUSTER NODES`; 0 if it is unknown.
    pub bus_port: i32,
    /// Its id.
    pub id: NodeId,
    /// The flags of the last line that was read about it.
    pub flags: Flags,
    /// Whether any line has listed it as a replica.
    pub is_slave: bool,
    /// Whether any line has flagged it `noaddr` or `fail`.
    pub is_failed: bool,
    /// The id of the node that it replicates, or will.
    pub replicates: Option<NodeId>,
    /// Its slots, and those that the plan gives it.
    pub slots: Arc<SlotSet>,
    /// The slot count that is printed. After planning, it counts only the planned slots.
    pub slot_count: u32,
    /// How many nodes replicate it.
    pub replica_count: usize,
    /// Its migrating slots, each with the target's ID.
    pub migrating: Vec<(Slot, NodeId)>,
    /// Its importing slots, each with the source's ID.
    pub importing: Vec<(Slot, NodeId)>,
    /// Its config epoch.
    pub epoch: u64,
    /// Whether it has planned changes that have not been sent to it yet.
    pub dirty: bool,
}

impl ManagedNode {
    /// A node at this address, of which nothing is known yet.
    pub fn new(link: LinkId, host: &str, port: i32, bus_port: i32) -> ManagedNode {
        ManagedNode {
            link,
            host: Arc::from(host),
            port,
            bus_port,
            id: NodeId::ZERO,
            flags: Flags::default(),
            is_slave: false,
            is_failed: false,
            replicates: None,
            slots: Arc::new(SlotSet::EMPTY),
            slot_count: 0,
            replica_count: 0,
            migrating: Vec::new(),
            importing: Vec::new(),
            epoch: 0,
            dirty: false,
        }
    }
    /// A peer ("friend" in redis-cli) from a line of another node's `CLUSTER NODES`.
    pub fn friend(link: LinkId, line: &NodeLine) -> ManagedNode {
        let address = &line.address;
        let (port, bus_port) = (i32::from(address.port), i32::from(address.bus_port));
        let mut node = ManagedNode::new(link, &address.ip, port, bus_port);
        node.read_flags(line);
        node
    }
    /// Updates it from the `myself` line of its own `CLUSTER NODES`.
    pub fn read_own_line(&mut self, line: &NodeLine) {
        self.read_flags(line);
        self.bus_port = i32::from(line.address.bus_port);
        self.slot_count = u32::from(line.slots.len());
        self.slots = Arc::new(line.slots.clone());
        let open = |wanted| {
            let matching = line.open_slots.iter().filter(move |open| open.direction == wanted);
            matching.map(|open| (open.slot, open.peer)).collect()
        };
        self.migrating = open(SlotDirection::Migrating);
        self.importing = open(SlotDirection::Importing);
        self.dirty = false;
    }
    /// Reads the ID, flags and epoch. Once set, `is_slave` and `is_failed` are never cleared.
    fn read_flags(&mut self, line: &NodeLine) {
        self.id = line.id;
        self.flags = line.flags;
        self.epoch = line.config_epoch.0;
        self.is_failed |= line.flags.has(Flags::NOADDR.with(Flags::FAIL));
        if line.flags.has(Flags::REPLICA) {
            self.is_slave = true;
            self.replicates = line.master;
        }
    }
    /// Its address, such as `127.0.0.1:7001`.
    pub fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }
    /// Plans the slots `first..=last` for it. Slots that it already had are kept but not counted.
    pub fn plan_slots(&mut self, first: u32, last: u32) {
        let slots = Arc::make_mut(&mut self.slots);
        for number in first..=last {
            // A plan for more masters than slots runs over the end.
            if let Some(slot) = u16::try_from(number).ok().and_then(Slot::new) {
                slots.insert(slot);
            }
        }
        self.slot_count = last - first + 1;
        self.dirty = true;
    }
    /// Formats its entry in a list of nodes, with `indent` spaces before each line and no final newline.
    pub fn describe(&self, indent: usize) -> String {
        let pad = " ".repeat(indent);
        let role = if self.is_slave { 'S' } else { 'M' };
        let mut text = pad.clone();
        if self.dirty && self.replicates.is_some() {
            _ = write!(text, "S: {} {}", self.id, self.address());
        } else {
            _ = write!(
                text,
                "{role}: {} {}\n{pad}   slots:{} ({} slots) {}",
                self.id,
                self.address(),
                bracketed(&self.slots),
                self.slot_count,
                self.flags.without(Flags::MYSELF)
            );
        }
        match &self.replicates {
            Some(master) => _ = write!(text, "\n{pad}   replicates {master}"),
            None if self.replica_count > 0 => {
                _ = write!(text, "\n{pad}   {} additional replica(s)", self.replica_count);
            }
            None => {}
        }
        text
    }
}

/// Formats slots as ranges, such as `[0-5460],[5462]`.
pub fn bracketed(slots: &SlotSet) -> String {
    let runs = slots.ranges().into_iter().map(|(first, last)| {
        if first == last { format!("[{first}]") } else { format!("[{first}-{last}]") }
    });
    runs.collect::<Vec<_>>().join(",")
}
