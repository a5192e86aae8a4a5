//! A client's copy of the slot map, read from `CLUSTER SLOTS` or `CLUSTER NODES`.

use super::address::NodeAddress;
use super::policy::Endpoints;
use slotlab_common::model::NodeLine;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Reply, Slot};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default)]
pub(super) struct SlotMap {
    /// The first slot, the last slot and the master, in slot order.
    pub(super) ranges: Vec<(Slot, Slot, NodeAddress)>,
    /// Masters and replicas.
    pub(super) nodes: BTreeSet<NodeAddress>,
    /// The replicas that `CLUSTER SLOTS` lists for each master.
    pub(super) replicas: BTreeMap<NodeAddress, Vec<NodeAddress>>,
    /// Whether the loaded reply assigned any slots. Ranges that `MOVED` adds do not set this.
    pub(super) is_loaded: bool,
    /// The number of nodes that the sender of `CLUSTER NODES` does not suspect.
    pub(super) healthy_nodes: usize,
}

impl SlotMap {
    /// Parses a `CLUSTER SLOTS` or `CLUSTER NODES` reply. Returns `None` for any other reply.
    pub(super) fn read(reply: &Reply, from: &NodeAddress, endpoints: Endpoints) -> Option<SlotMap> {
        let mut map = SlotMap::default();
        match reply {
            Reply::Array(rows) => rows.iter().for_each(|it| map.add_row(it, from, endpoints)),
            Reply::Bulk(text) | Reply::Verbatim(text) => {
                map.add_lines(str::from_utf8(text).ok()?, from)?;
            }
            _ => return None,
        }
        map.ranges.arrange_by(|(first, ..)| *first);
        map.is_loaded = !map.ranges.is_empty();
        Some(map)
    }

    pub(super) fn master_of(&self, slot: Slot) -> Option<&NodeAddress> {
        let (first, _, master) = self.ranges.get(self.position(slot))?;
        (*first <= slot).then_some(master)
    }

    pub(super) fn masters(&self) -> impl Iterator<Item = &NodeAddress> {
        self.nodes.iter().filter(|node| self.ranges.iter().any(|(.., master)| master == *node))
    }

    /// Assigns one slot, as `MOVED` says.
    pub(super) fn patch(&mut self, slot: Slot, master: &NodeAddress) {
        if self.master_of(slot) == Some(master) {
            return;
        }
        let mut index = self.position(slot);
        if self.master_of(slot).is_some() {
            let (first, last, old) = self.ranges.remove(index);
            if let Some(next) = Slot::new(slot.number() + 1).filter(|_| slot < last) {
                self.ranges.insert(index, (next, last, old.clone()));
            }
            if first < slot
                && let Some(previous) = Slot::new(slot.number() - 1)
            {
                self.ranges.insert(index, (first, previous, old));
                index += 1;
            }
        }
        self.ranges.insert(index, (slot, slot, master.clone()));
    }

    /// The index of the first range that does not end before `slot`.
    fn position(&self, slot: Slot) -> usize {
        self.ranges.partition_point(|(_, last, _)| *last < slot)
    }

    fn add_row(&mut self, row: &Reply, from: &NodeAddress, endpoints: Endpoints) {
        let Reply::Array(row) = row else { return };
        let [Reply::Int(first), Reply::Int(last), nodes @ ..] = &row[..] else { return };
        let address = |node: &Reply| {
            let Reply::Array(node) = node else { return None };
            let [host, Reply::Int(port), ..] = &node[..] else { return None };
            let host = if let Reply::Bulk(host) = host { str::from_utf8(host).ok()? } else { "" };
            endpoints.address(host, u16::try_from(*port).ok()?, from)
        };
        self.nodes.extend(nodes.iter().filter_map(address));
        let slot = |number: &i64| Slot::new(u16::try_from(*number).ok()?);
        let Some(master) = nodes.first().and_then(address) else { return };
        let (Some(first), Some(last)) = (slot(first), slot(last)) else { return };
        self.ranges.push((first, last, master.clone()));
        self.replicas.insert(master, nodes[1..].iter().filter_map(address).collect());
    }

    #[inline(never)]
    fn add_lines(&mut self, text: &str, from: &NodeAddress) -> Option<()> {
        for line in text.lines() {
            let NodeLine { address, flags, slots, .. } = line.parse().ok()?;
            if flags.has(Flags::NOADDR) || flags.has(Flags::HANDSHAKE) {
                continue;
            }
            let hostname = address.hostname.as_deref().and_then(|it| it.split(',').next());
            let host = hostname.filter(|it| !it.is_empty()).unwrap_or(&address.ip);
            let node = Endpoints::Any.address(host, address.port, from)?;
            self.ranges.extend(slots.ranges().into_iter().map(|it| (it.0, it.1, node.clone())));
            self.healthy_nodes += usize::from(!flags.has(Flags::FAIL) && !flags.has(Flags::PFAIL));
            self.nodes.insert(node);
        }
        Some(())
    }
}

impl Endpoints {
    /// The target of a `MOVED` or `ASK` error.
    pub(super) fn redirection(self, error: &str, from: &NodeAddress) -> Option<NodeAddress> {
        let (host, port) = error.rsplit(' ').next()?.rsplit_once(':')?;
        self.address(host, port.parse().ok()?, from)
    }

    fn address(self, host: &str, port: u16, from: &NodeAddress) -> Option<NodeAddress> {
        match self {
            Endpoints::IpOnly => Some(NodeAddress::new(host, port)).filter(NodeAddress::is_ip),
            Endpoints::Any if host.is_empty() => Some(NodeAddress::new(&from.host(), port)),
            Endpoints::Named | Endpoints::Any => Some(NodeAddress::new(host, port)),
        }
    }
}
