//! Decides which nodes of a pasted listing get a container, whether each is started, and what its service is called.

use super::address_map::{AddressMap, MachineAddress, is_long_name, is_name};
use super::note::{PasteNote, list};
use super::{ParsedPaste, PastedView};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::primitives::NodeId;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// A node that gets a container.
pub(super) struct Member<'a> {
    pub(super) line: &'a NodeLine,
    pub(super) service: String,
    pub(super) machine: MachineAddress,
    pub(super) bus_port: u16,
    pub(super) is_down: bool,
    /// The directives that the text shows for it.
    pub(super) settings: Vec<(&'static str, String)>,
    pub(super) listed: ListedServer,
    /// The nodes that it suspects, and that suspect it.
    pub(super) unreachable: Vec<NodeId>,
    /// Whether it has the flag `nofailover`: in its own view, or without that in any.
    pub(super) no_failover: bool,
    /// Its own `nodes.conf`, unless it uses the shared one.
    pub(super) conf: Option<String>,
}

impl Member<'_> {
    pub(super) fn setting(&self, name: &str) -> Option<&str> {
        self.settings.iter().find(|it| it.0 == name).map(|it| it.1.as_str())
    }
}

/// The entries that have neither an address nor slots in any view. They remain when a node is replaced.
pub(super) fn stale_entries(pasted: &ParsedPaste) -> BTreeSet<NodeId> {
    let lines = || pasted.views.iter().flat_map(|view| &view.topology.nodes);
    let is_empty = |node: &&NodeLine| node.flags.has(Flags::NOADDR) && node.slots.is_empty();
    let mut ids: BTreeSet<NodeId> = lines().filter(is_empty).map(|node| node.id).gather();
    for node in
        lines().filter(|it| !is_empty(it) && (!it.flags.has(Flags::FAIL) || !it.slots.is_empty()))
    {
        ids.remove(&node.id);
    }
    ids
}

pub(super) fn reporting_node_id(view: &PastedView) -> Option<NodeId> {
    view.reporting_node().map(|node| node.id)
}

/// The view of each node that has answered.
pub(super) fn own_views(pasted: &ParsedPaste) -> BTreeMap<NodeId, &PastedView> {
    pasted.views.iter().rev().filter_map(|view| Some((reporting_node_id(view)?, view))).gather()
}

/// The nodes that can get a container, sorted by address, each with whether it is down. Of several at one address, the
/// running or newest one is kept.
pub(super) fn simulated_nodes<'a>(
    pasted: &'a ParsedPaste,
    best: &'a PastedView,
    notes: &mut Vec<PasteNote>,
) -> Vec<(&'a NodeLine, bool)> {
    let reporters: BTreeSet<NodeId> = pasted.views.iter().filter_map(reporting_node_id).gather();
    let mut known: BTreeMap<NodeId, &NodeLine> = BTreeMap::new();
    for view in std::iter::once(best).chain(&pasted.views) {
        for node in view.topology.nodes.iter().filter(|node| !node.flags.has(Flags::HANDSHAKE)) {
            let before = known.entry(node.id).or_insert(node);
            // A node that one view suspects and another reaches is running.
            let is_reached = node.connected && !node.flags.has(Flags::FAIL.with(Flags::PFAIL));
            let lacks_address = before.address.ip.is_empty() && node.address.port != 0;
            // Only a replica itself still knows a master that the others have forgotten.
            let lacks_master = before.flags.has(Flags::REPLICA)
                && before.master.is_none()
                && node.master.is_some();
            if lacks_address || lacks_master || before.flags.has(Flags::PFAIL) && is_reached {
                *before = node;
            }
        }
    }
    let mut connected = BTreeSet::new();
    for view in &pasted.views {
        // A nodes.conf may have been saved before its server had connected.
        let nodes =
            view.topology.nodes.iter().filter(|it| it.connected || view.current_epoch.is_some());
        connected.extend(nodes.map(|node| node.id));
    }
    let is_down = |node: &NodeLine| {
        (node.flags.has(Flags::FAIL.with(Flags::PFAIL).with(Flags::NOADDR))
            || !connected.contains(&node.id))
            && !reporters.contains(&node.id)
    };
    let mut by_address: BTreeMap<(Option<std::net::Ipv4Addr>, &str, u16), &NodeLine> =
        BTreeMap::new();
    let mut omitted = Vec::new();
    for node in known.into_values() {
        let address = &node.address;
        if address.port == 0 {
            omitted.push(node.id);
            continue;
        }
        let occupant =
            by_address.entry((address.ip.parse().ok(), &address.ip, address.port)).or_insert(node);
        if occupant.id != node.id {
            let is_newer =
                (!is_down(node), node.config_epoch) > (!is_down(occupant), occupant.config_epoch);
            let displaced = if is_newer { std::mem::replace(occupant, node) } else { node };
            omitted.push(displaced.id);
        }
    }
    let stale = stale_entries(pasted);
    omitted.retain(|id| !stale.contains(id));
    if !omitted.is_empty() {
        let ids = list(omitted.iter().map(|id| id.to_string()[..8].to_owned()));
        let args = [("count", omitted.len().to_string()), ("ids", ids)];
        notes.push(PasteNote::new(0, "paste-ghosts", args));
    }
    by_address.into_values().map(|node| (node, is_down(node))).collect()
}

pub(super) fn members<'a>(
    pasted: &ParsedPaste,
    nodes: &[(&'a NodeLine, bool)],
    address_map: &AddressMap,
) -> Vec<Member<'a>> {
    let ports: BTreeSet<u16> = nodes.iter().map(|(node, _)| node.address.port).gather();
    let are_ports_unique = ports.len() == nodes.len();
    let views_by_node = own_views(pasted);
    let lines = pasted.views.iter().flat_map(|view| &view.topology.nodes);
    let flagged: BTreeSet<NodeId> = lines
        .filter(|it| it.flags.has(Flags::NOFAILOVER))
        .filter(|it| it.flags.has(Flags::MYSELF) || !views_by_node.contains_key(&it.id))
        .map(|it| it.id)
        .gather();
    let mut used = BTreeSet::new();
    let member = |&(line, is_down): &(&'a NodeLine, bool)| {
        let machine = address_map.by_listed_host[&line.address.ip].clone();
        let port = line.address.port;
        let host = hostname(line);
        let short = |name: &str| name.split('.').next().unwrap_or(name).to_lowercase();
        let base_name = match (&machine, host) {
            (_, Some(name)) => short(name),
            (MachineAddress::Name(name), None) => short(name),
            (MachineAddress::Ip(ip) | MachineAddress::Bound(ip), None) => {
                format!("redis-{}", ip.to_string().replace('.', "-"))
            }
            (MachineAddress::Loopback, None) => "redis".into(),
        };
        let mut service =
            if are_ports_unique { format!("redis-{port}") } else { base_name.clone() };
        if !used.insert(service.clone()) {
            service = format!("{base_name}-{port}");
            while !used.insert(service.clone()) {
                service.push('b');
            }
        }
        let no_failover = flagged.contains(&line.id);
        let bus_port = address_map.bus_port(line);
        Member {
            line,
            service,
            machine,
            bus_port,
            is_down,
            settings: Vec::new(),
            listed: ListedServer::default(),
            unreachable: Vec::new(),
            no_failover,
            conf: None,
        }
    };
    nodes.iter().map(member).collect()
}

/// The hostname that a node announces: its own, or the name that is too long to be its address.
pub(super) fn hostname(line: &NodeLine) -> Option<&str> {
    let long_name = Some(&*line.address.ip).filter(|name| is_long_name(name));
    let is_valid = |name: &&str| is_name(name) && !name.contains('_') && name.len() < 256;
    line.address.hostname.as_deref().or(long_name).filter(is_valid)
}
