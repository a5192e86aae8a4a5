//! Maps the addresses of a pasted cluster to addresses in the simulated network, and gives the nodes display names.
//!
//! Usable IPv4 addresses are kept. Others, such as IPv6, masked or missing ones, and loopback mixed with the rest, are
//! replaced, and a note lists them. Nodes that share an address share a machine. A hostname is kept unless it is too
//! long for Redis.

use super::ParsedPaste;
use super::note::{PasteNote, list, shortened};
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::NodeId;
use slotlab_common::primitives::order::{Arrange, Gather};
use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

/// The address of a simulated machine.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum MachineAddress {
    /// A fixed IP address.
    Ip(Ipv4Addr),
    /// Only loopback, because all nodes are on one machine.
    Loopback,
    /// One of several loopback addresses of the host. The node binds to it.
    Bound(Ipv4Addr),
    /// A name, which its network resolves.
    Name(String),
}

/// The simulated network, and the simulated address for each address in the text.
pub(super) struct AddressMap {
    /// One subnet for each range of fixed addresses.
    pub(super) subnets: Vec<Subnet>,
    pub(super) by_listed_host: BTreeMap<String, MachineAddress>,
    /// The nodes whose bus port cannot stay, with their new one.
    pub(super) bus_ports: BTreeMap<NodeId, u16>,
}

/// An address range of the lab's network.
#[derive(Clone, Copy)]
pub(super) struct Subnet {
    pub(super) base: Ipv4Addr,
    pub(super) bits: u8,
    /// Another address for the gateway, if a node occupies the usual one.
    pub(super) gateway: Option<Ipv4Addr>,
}

/// Redis 7.0 cuts off a longer address (`NET_IP_STR_LEN`).
const MAX_ADDRESS_LEN: usize = 45;

/// The shortest prefix length that Docker accepts.
const MIN_PREFIX_LEN: u8 = 8;
/// The subnet for replaced addresses if no listed address can be kept.
const FALLBACK_SUBNET: Subnet =
    Subnet { base: Ipv4Addr::new(172, 30, 0, 0), bits: 16, gateway: None };

impl AddressMap {
    /// Chooses a simulated address for each node.
    pub(super) fn new(nodes: &[&NodeLine], notes: &mut Vec<PasteNote>) -> AddressMap {
        let addresses: BTreeSet<&str> = nodes.iter().map(|node| &*node.address.ip).gather();
        let bus_ports = new_bus_ports(nodes);
        notes.extend((!bus_ports.is_empty()).then(|| PasteNote::new(0, "paste-bus-ports", [])));
        if addresses.iter().any(|text| is_long_name(text)) {
            notes.push(PasteNote::new(0, "paste-long-names", []));
        }
        if addresses.iter().all(|text| is_loopback(text)) {
            let are_all_local = addresses.iter().all(|text| is_local(text));
            let machine = |text: &str| match text.parse() {
                _ if are_all_local => MachineAddress::Loopback,
                Ok(ip) if !is_local(text) => MachineAddress::Bound(ip),
                _ => MachineAddress::Bound(Ipv4Addr::LOCALHOST),
            };
            let by_listed_host =
                addresses.iter().map(|text| ((*text).to_owned(), machine(text))).gather();
            return AddressMap { subnets: Vec::new(), by_listed_host, bus_ports };
        }
        let parsed = addresses.iter().filter_map(|text| text.parse().ok());
        let mut fixed: Vec<Ipv4Addr> = parsed.filter(is_usable_address).collect();
        fixed.arrange(Ord::cmp);
        let ranges = fixed.chunk_by(|a, b| a.octets()[0] == b.octets()[0]);
        let mut subnets: Vec<Subnet> = ranges.map(|it| subnet(it, addresses.len())).collect();
        let first = subnets.first().copied().unwrap_or(FALLBACK_SUBNET);
        let is_fixed = |ip: &Ipv4Addr| fixed.binary_search(ip).is_ok();
        let mut free =
            (first.base.to_bits() + 10..).map(Ipv4Addr::from_bits).filter(|ip| !is_fixed(ip));
        let (mut by_listed_host, mut replacements) = (BTreeMap::new(), Vec::new());
        for text in addresses {
            let machine = match text.parse::<Ipv4Addr>() {
                Ok(ip) if is_fixed(&ip) => MachineAddress::Ip(ip),
                Err(_) if is_name(text) && !is_long_name(text) && !is_local(text) => {
                    MachineAddress::Name(text.to_owned())
                }
                _ => {
                    let ip = free.next().unwrap_or(first.base);
                    replacements.extend(
                        (!is_long_name(text)).then(|| format!("{} → {ip}", listed_host(text))),
                    );
                    subnets.extend(subnets.is_empty().then_some(first));
                    MachineAddress::Ip(ip)
                }
            };
            by_listed_host.insert(text.to_owned(), machine);
        }
        if !replacements.is_empty() {
            notes.push(PasteNote::new(0, "paste-moved", [("names", list(replacements))]));
        }
        AddressMap { subnets, by_listed_host, bus_ports }
    }

    /// Replaces a node's listed address with the one that it has here.
    pub(super) fn relocate(&self, node: &mut NodeLine) {
        if node.address.port == 0 {
            return;
        }
        node.address.bus_port = self.bus_port(node);
        match self.by_listed_host.get(&node.address.ip) {
            Some(MachineAddress::Ip(ip) | MachineAddress::Bound(ip)) => {
                node.address.ip = ip.to_string()
            }
            Some(MachineAddress::Loopback) => node.address.ip = "127.0.0.1".into(),
            Some(MachineAddress::Name(_)) | None => {}
        }
    }

    pub(super) fn bus_port(&self, node: &NodeLine) -> u16 {
        self.bus_ports.get(&node.id).copied().unwrap_or(node.address.bus_port)
    }
}

/// Managed services show the bus port as 0, or the same one for all nodes behind an address.
fn new_bus_ports(nodes: &[&NodeLine]) -> BTreeMap<NodeId, u16> {
    let mut taken: BTreeSet<(&str, u16)> =
        nodes.iter().map(|node| (&*node.address.ip, node.address.port)).gather();
    let mut unusable = nodes.to_vec();
    unusable.retain(|&node| {
        node.address.bus_port == 0 || !taken.insert((&node.address.ip, node.address.bus_port))
    });
    let mut ports = BTreeMap::new();
    for node in unusable {
        let mut candidates =
            (node.address.port.saturating_add(10_000)..u16::MAX).chain(10_000..u16::MAX);
        let free = candidates.find(|port| taken.insert((&node.address.ip, *port)));
        ports.extend(free.map(|port| (node.id, port)));
    }
    ports
}

/// Whether it is a name that Redis can announce only as a hostname, not as an address.
pub(super) fn is_long_name(text: &str) -> bool {
    MAX_ADDRESS_LEN < text.len() && is_name(text)
}

/// Whether an address means no more than "this machine".
pub(super) fn is_local(text: &str) -> bool {
    let names = ["", "127.0.0.1", "localhost", "localhost.localdomain", "::1", "[::1]", "0.0.0.0"];
    names.iter().any(|name| name.eq_ignore_ascii_case(text))
}

pub(super) fn is_loopback(text: &str) -> bool {
    is_local(text) || text.parse().is_ok_and(|ip: Ipv4Addr| ip.is_loopback())
}

/// The host as reports name it.
pub(super) fn listed_host(ip: &str) -> &str {
    if ip.is_empty() { "127.0.0.1" } else { ip }
}

/// A node's `host:port` as reports name it.
pub(super) fn listed_address(node: &NodeLine) -> String {
    format!("{}:{}", stored_host(node), node.address.port)
}

/// The host of [`listed_address`].
pub(super) fn stored_host(node: &NodeLine) -> String {
    const MAX_DNS_NAME_BYTES: usize = 255;
    shortened(listed_host(&node.address.ip), MAX_DNS_NAME_BYTES)
}

/// Whether a container can have this address.
fn is_usable_address(ip: &Ipv4Addr) -> bool {
    !matches!(ip.octets(), [0 | 127 | 224..=239 | 255, ..] | [_, 0, 0, 0] | [_, 255, 255, 255])
}

/// A subnet that contains `fixed` (ascending, within one /8), a gateway, and room for `count` addresses in
/// total.
fn subnet(fixed: &[Ipv4Addr], count: usize) -> Subnet {
    let (first, last) = (fixed[0].to_bits(), fixed[fixed.len() - 1].to_bits());
    let common_bits = (first ^ last).leading_zeros().min(24) as u8;
    let fits = |bits: &u8| {
        let mask = u32::MAX << (32 - u32::from(*bits));
        let (base, end) = (first & mask, first | !mask);
        // No node may have the network, gateway or broadcast address.
        fixed.iter().all(|ip| ![base, base + 1, end].contains(&ip.to_bits()))
            && (count == fixed.len() || count + 10 < !mask as usize)
    };
    let base = |bits: u8| Ipv4Addr::from_bits(first & u32::MAX << (32 - u32::from(bits)));
    if let Some(bits) = (MIN_PREFIX_LEN..=common_bits).rev().find(fits) {
        return Subnet { base: base(bits), bits, gateway: None };
    }
    // A node has an address such as 10.0.0.1. The gateway moves far off, so the next addresses stay free for new nodes.
    let bits = (first ^ (last + 1)).leading_zeros().min(16) as u8;
    let mut candidates = (first + (1 << 15)..).map(Ipv4Addr::from_bits);
    Subnet { base: base(bits), bits, gateway: candidates.find(|ip| !fixed.contains(ip)) }
}

/// Whether it can be a host's name, and be written into a file as it is.
pub(super) fn is_name(text: &str) -> bool {
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || "-._".contains(letter);
    text.starts_with(|letter: char| letter.is_ascii_alphabetic()) && text.chars().all(is_allowed)
}

/// A unique display name for each node: its port, else its IP address, else both, with an ID prefix as a last resort.
pub(super) fn names(pasted: &ParsedPaste) -> BTreeMap<NodeId, String> {
    let mut nodes: BTreeMap<NodeId, &NodeLine> = BTreeMap::new();
    for node in pasted.views.iter().flat_map(|view| &view.topology.nodes) {
        let known = nodes.entry(node.id).or_insert(node);
        // In its own view a node may not know its address.
        if known.address.ip.is_empty() {
            *known = node;
        }
    }
    let unique_names = |name: &dyn Fn(&NodeLine) -> String| -> Option<BTreeMap<NodeId, String>> {
        let name_by_id: BTreeMap<_, _> = nodes.iter().map(|(id, node)| (*id, name(node))).gather();
        let distinct: BTreeSet<&String> = name_by_id.values().gather();
        (distinct.len() == name_by_id.len()).then_some(name_by_id)
    };
    let address_of = |node: &NodeLine| format!("{}:{}", node.address.ip, node.address.port);
    unique_names(&|node| node.address.port.to_string())
        .or_else(|| unique_names(&|node| node.address.ip.clone()))
        .or_else(|| unique_names(&address_of))
        .unwrap_or_else(|| {
            nodes
                .iter()
                .map(|(id, node)| (*id, format!("{} ({})", address_of(node), &id.to_string()[..8])))
                .gather()
        })
}
