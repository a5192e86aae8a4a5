//! Where the nodes of a pasted cluster live here, and what they are called.
//!
//! Addresses stay as they are where one bridge network can have them all. Others get a new one, and a note says
//! which. Nodes that share an address share a machine. A name stays a name, unless it is too long for Redis.

use super::Pasted;
use super::note::PasteNote;
use crate::shapes::topology::NodeLine;
use crate::words::NodeId;
use crate::words::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

/// What a machine has for an address.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum MachineAddress {
    /// This one.
    Ip(Ipv4Addr),
    /// Its loopback only: all nodes are on one machine.
    Loopback,
    /// One of several loopback addresses of the host. The node binds to it.
    Bound(Ipv4Addr),
    /// A name, which its network resolves.
    Name(String),
}

/// The network, and each address of the text with what it is here.
pub(super) struct Homes {
    /// The subnet, if addresses are fixed.
    pub(super) subnet: Option<(Ipv4Addr, u8)>,
    pub(super) of: BTreeMap<String, MachineAddress>,
    /// The nodes whose bus port cannot stay, with their new one.
    pub(super) bus_ports: BTreeMap<NodeId, u16>,
}

/// Redis 7.0 cuts off a longer address (`NET_IP_STR_LEN`).
const MAX_ADDRESS_LEN: usize = 45;

/// Docker takes no larger network than this.
const WIDEST: u8 = 8;
/// Where those live whose addresses cannot stay.
const ELSEWHERE: (Ipv4Addr, u8) = (Ipv4Addr::new(172, 30, 0, 0), 16);

impl Homes {
    /// A home for each node.
    pub(super) fn new(nodes: &[&NodeLine], notes: &mut Vec<PasteNote>) -> Homes {
        let addresses: BTreeSet<&str> = nodes.iter().map(|node| &*node.address.ip).gather();
        let bus_ports = new_bus_ports(nodes);
        notes.extend((!bus_ports.is_empty()).then(|| PasteNote::new(0, "paste-bus-ports", [])));
        if addresses.iter().any(|text| is_long_name(text)) {
            notes.push(PasteNote::new(0, "paste-long-names", []));
        }
        let parsed = |text: &&&str| text.parse::<Ipv4Addr>().ok();
        let loopback = |text: &&str| text.parse().is_ok_and(|ip: Ipv4Addr| ip.is_loopback());
        if addresses.iter().all(loopback) {
            let is_usual = addresses.iter().all(|text| *text == "127.0.0.1");
            let home = |text: &str| match text.parse() {
                Ok(ip) if !is_usual => MachineAddress::Bound(ip),
                _ => MachineAddress::Loopback,
            };
            let of = addresses.iter().map(|text| ((*text).to_owned(), home(text))).gather();
            return Homes { subnet: None, of, bus_ports };
        }
        let usual = |ip: &Ipv4Addr| !ip.is_loopback() && !ip.is_unspecified();
        let fixed: Vec<Ipv4Addr> =
            addresses.iter().filter_map(|it| parsed(&it)).filter(usual).collect();
        let subnet = subnet(&fixed, addresses.len());
        let (base, bits) = subnet.unwrap_or(ELSEWHERE);
        let mut taken: BTreeSet<Ipv4Addr> =
            if subnet.is_some() { fixed.into_iter().gather() } else { BTreeSet::new() };
        let mut of = BTreeMap::new();
        let mut needs_subnet = false;
        for text in addresses {
            let home = match text.parse::<Ipv4Addr>() {
                Ok(ip) if taken.contains(&ip) && usual(&ip) && subnet.is_some() => {
                    MachineAddress::Ip(ip)
                }
                Err(_) if is_name(text) && !is_long_name(text) => {
                    MachineAddress::Name((*text).to_owned())
                }
                // An address of its own for everything else: IPv6, loopback among others, far networks.
                _ => {
                    let last = base.to_bits() | (u32::MAX >> bits);
                    let free = |ip: &Ipv4Addr| !taken.contains(ip);
                    let next = (base.to_bits() + 10..last).map(Ipv4Addr::from_bits).find(free);
                    let ip = next.unwrap_or(base);
                    taken.insert(ip);
                    let args = [("address", shown(text)), ("here", ip.to_string())];
                    notes.extend(
                        (!is_long_name(text)).then(|| PasteNote::new(0, "paste-moved", args)),
                    );
                    MachineAddress::Ip(ip)
                }
            };
            needs_subnet |= matches!(home, MachineAddress::Ip(_));
            of.insert((*text).to_owned(), home);
        }
        Homes { subnet: needs_subnet.then_some((base, bits)), of, bus_ports }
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

fn shown(text: &str) -> String {
    if text.is_empty() { "-".into() } else { text.to_owned() }
}

/// The smallest network that has the fixed addresses, its gateway, and space for `count` addresses in all.
fn subnet(fixed: &[Ipv4Addr], count: usize) -> Option<(Ipv4Addr, u8)> {
    let (first, last) = (fixed.iter().min()?.to_bits(), fixed.iter().max()?.to_bits());
    let common = (first ^ last).leading_zeros().min(24) as u8;
    let fits = |bits: &u8| {
        let mask = u32::MAX << (32 - u32::from(*bits));
        let (base, end) = (first & mask, first | !mask);
        // The network's own address, its gateway and its broadcast belong to nobody.
        fixed.iter().all(|ip| ![base, base + 1, end].contains(&ip.to_bits()))
            && (count == fixed.len() || count + 10 < !mask as usize)
    };
    let bits = (WIDEST..=common).rev().find(fits)?;
    Some((Ipv4Addr::from_bits(first & u32::MAX << (32 - u32::from(bits))), bits))
}

/// Whether it can be a host's name, and be written into a file as it is.
pub(super) fn is_name(text: &str) -> bool {
    let fine = |letter: char| letter.is_ascii_alphanumeric() || "-._".contains(letter);
    text.starts_with(|letter: char| letter.is_ascii_alphabetic()) && text.chars().all(fine)
}

/// What the nodes are called: by their ports where these differ, else by where they are.
pub(super) fn names(pasted: &Pasted) -> BTreeMap<NodeId, String> {
    let mut nodes: BTreeMap<NodeId, &NodeLine> = BTreeMap::new();
    for node in pasted.views.iter().flat_map(|view| &view.known.nodes) {
        let known = nodes.entry(node.id).or_insert(node);
        // In its own view a node may not know its address.
        if known.address.ip.is_empty() {
            *known = node;
        }
    }
    let by = |name: &dyn Fn(&NodeLine) -> String| -> Option<BTreeMap<NodeId, String>> {
        let named: BTreeMap<_, _> = nodes.iter().map(|(id, node)| (*id, name(node))).gather();
        let different: BTreeSet<&String> = named.values().gather();
        (different.len() == named.len()).then_some(named)
    };
    let at = |node: &NodeLine| format!("{}:{}", node.address.ip, node.address.port);
    by(&|node| node.address.port.to_string())
        .or_else(|| by(&|node| node.address.ip.clone()))
        .or_else(|| by(&at))
        .unwrap_or_else(|| {
            nodes
                .iter()
                .map(|(id, node)| (*id, format!("{} ({})", at(node), &id.to_string()[..8])))
                .gather()
        })
}
