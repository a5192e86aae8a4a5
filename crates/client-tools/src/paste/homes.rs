//! Where the nodes of a pasted cluster live here, and what they are called.
//!
//! Addresses stay as they are where one bridge network can have them all. Others get a new one, and a note says
//! which. Nodes that share an address share a machine. A name stays a name.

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
    /// A name, which its network resolves.
    Name(String),
}

/// The network, and each address of the text with what it is here.
pub(super) struct Homes {
    /// The subnet, if addresses are fixed.
    pub(super) subnet: Option<(Ipv4Addr, u8)>,
    pub(super) of: BTreeMap<String, MachineAddress>,
}

/// Docker takes no larger network than this.
const WIDEST: u8 = 8;
/// Where those live whose addresses cannot stay.
const ELSEWHERE: (Ipv4Addr, u8) = (Ipv4Addr::new(172, 30, 0, 0), 16);

impl Homes {
    /// A home for each address.
    pub(super) fn new(addresses: &BTreeSet<&str>, notes: &mut Vec<PasteNote>) -> Homes {
        let parsed = |text: &&&str| text.parse::<Ipv4Addr>().ok();
        let loopback = |text: &&str| text.parse().is_ok_and(|ip: Ipv4Addr| ip.is_loopback());
        if addresses.iter().all(loopback) {
            let of = addresses
                .iter()
                .map(|text| ((*text).to_owned(), MachineAddress::Loopback))
                .gather();
            return Homes { subnet: None, of };
        }
        let usual = |ip: &Ipv4Addr| !ip.is_loopback() && !ip.is_unspecified();
        let fixed: Vec<Ipv4Addr> =
            addresses.iter().filter_map(|it| parsed(&it)).filter(usual).collect();
        let subnet = subnet(&fixed);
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
                Err(_) if is_name(text) => MachineAddress::Name((*text).to_owned()),
                // An address of its own for everything else: IPv6, loopback among others, far networks.
                _ => {
                    let last = base.to_bits() | (u32::MAX >> bits);
                    let free = |ip: &Ipv4Addr| !taken.contains(ip);
                    let next = (base.to_bits() + 10..last).map(Ipv4Addr::from_bits).find(free);
                    let ip = next.unwrap_or(base);
                    taken.insert(ip);
                    let args = [("address", shown(text)), ("here", ip.to_string())];
                    notes.push(PasteNote::new(0, "paste-moved", args));
                    MachineAddress::Ip(ip)
                }
            };
            needs_subnet |= matches!(home, MachineAddress::Ip(_));
            of.insert((*text).to_owned(), home);
        }
        Homes { subnet: needs_subnet.then_some((base, bits)), of }
    }
}

fn shown(text: &str) -> String {
    if text.is_empty() { "-".into() } else { text.to_owned() }
}

/// The smallest network that has all of them, its gateway and some room.
fn subnet(fixed: &[Ipv4Addr]) -> Option<(Ipv4Addr, u8)> {
    let (first, last) = (fixed.iter().min()?.to_bits(), fixed.iter().max()?.to_bits());
    let common = (first ^ last).leading_zeros().min(24) as u8;
    let fits = |bits: &u8| {
        let mask = u32::MAX << (32 - u32::from(*bits));
        let (base, end) = (first & mask, first | !mask);
        // The network's own address, its gateway and its broadcast belong to nobody.
        fixed.iter().all(|ip| ![base, base + 1, end].contains(&ip.to_bits()))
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
