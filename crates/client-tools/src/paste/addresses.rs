//! Completes the addresses of a listing, so that each node that may be running has one of its own.

use super::ParsedPaste;
use super::address_map::{is_local, listed_host};
use super::listing::Listing;
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::NodeId;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

const UNKNOWN: &str = "noaddr";

/// The views with their addresses completed, and the nodes that have moved to another one.
pub(super) fn completed(listing: &Listing) -> (ParsedPaste, Vec<NodeId>) {
    let mut pasted = listing.pasted.clone();
    prefer_addresses_from_peers(&mut pasted);
    separate_unjoined(&mut pasted);
    let moved = follow_moved(listing, &mut pasted);
    place_masters_without_address(&mut pasted);
    (pasted, moved)
}

fn lines(pasted: &mut ParsedPaste) -> impl Iterator<Item = &mut NodeLine> {
    pasted.views.iter_mut().flat_map(|view| &mut view.topology.nodes)
}

/// A node's own line may have no address or an old one, and `--cluster check` repeats the one that was typed.
fn prefer_addresses_from_peers(pasted: &mut ParsedPaste) {
    let is_self_reported =
        |node: &NodeLine| node.flags.has(Flags::MYSELF) || is_local(&node.address.ip);
    let peer_ips = lines(pasted).filter(|node| node.connected && !is_self_reported(node));
    let peer_ips: BTreeMap<NodeId, String> =
        peer_ips.map(|it| (it.id, it.address.ip.clone())).gather();
    for node in lines(pasted).filter(|node| is_self_reported(node) && node.address.port != 0) {
        if let Some(ip) = peer_ips.get(&node.id) {
            node.address.ip.clone_from(ip);
        }
    }
}

/// Servers that have met nobody all call themselves `:6379`.
fn separate_unjoined(pasted: &mut ParsedPaste) {
    let is_unjoined = |node: &NodeLine| node.flags.has(Flags::MYSELF) && is_local(&node.address.ip);
    let mut by_port: BTreeMap<u16, BTreeSet<NodeId>> = BTreeMap::new();
    for node in lines(pasted).filter(|node| is_unjoined(node)) {
        by_port.entry(node.address.port).or_default().insert(node.id);
    }
    for node in lines(pasted).filter(|it| is_unjoined(it) && 1 < by_port[&it.address.port].len()) {
        node.address.ip = placeholder(listed_host(&node.address.ip), node.id);
    }
}

/// Updates the address of each node that answered at a new IP address while all its peers flag it as failing. Returns
/// those nodes.
fn follow_moved(listing: &Listing, pasted: &mut ParsedPaste) -> Vec<NodeId> {
    let mut is_flagged_by_all: BTreeMap<NodeId, bool> = BTreeMap::new();
    for node in lines(pasted).filter(|node| !node.flags.has(Flags::MYSELF)) {
        *is_flagged_by_all.entry(node.id).or_insert(true) &=
            node.flags.has(Flags::FAIL.with(Flags::PFAIL));
    }
    let is_ip = |host: &str| host.parse::<Ipv4Addr>().is_ok() && !is_local(host);
    let mut moved = Vec::new();
    for node in lines(pasted).filter(|node| is_flagged_by_all.get(&node.id) == Some(&true)) {
        let Some(origin) = listing.view_origins.get(&node.id) else { continue };
        let host = origin.host.as_ref().or_else(|| Some(&listing.pod_of(node)?.ip));
        if let Some(ip) =
            host.filter(|ip| is_ip(ip) && is_ip(&node.address.ip) && **ip != node.address.ip)
        {
            node.address.ip.clone_from(ip);
            moved.extend((!moved.contains(&node.id)).then_some(node.id));
        }
    }
    moved
}

/// Gives a placeholder to each master with slots whose address no view has. If there is only one view, and it does not
/// suspect the master, the others probably reach it.
fn place_masters_without_address(pasted: &mut ParsedPaste) {
    let is_only_view = pasted.views.len() == 1;
    let Some(port) = lines(pasted).map(|node| node.address.port).find(|port| *port != 0) else {
        return;
    };
    let with_address: BTreeSet<NodeId> =
        lines(pasted).filter(|it| !it.flags.has(Flags::NOADDR)).map(|it| it.id).gather();
    for node in lines(pasted).filter(|it| !with_address.contains(&it.id) && !it.slots.is_empty()) {
        node.address = super::address(&placeholder(UNKNOWN, node.id), port);
        if is_only_view && !node.flags.has(Flags::FAIL.with(Flags::PFAIL)) {
            node.flags.remove(Flags::NOADDR);
            node.connected = true;
        }
    }
}

/// Whether a node's address is the placeholder for a missing address.
pub(super) fn is_unknown(node: &NodeLine) -> bool {
    node.address.ip.split_once('#').is_some_and(|(shown, _)| shown == UNKNOWN)
}

/// A placeholder for a node's unknown address. It uses the end of the ID, which is unique even if the start was masked.
pub(super) fn placeholder(shown: &str, id: NodeId) -> String {
    format!("{shown}#{}", &id.to_string()[32..])
}
