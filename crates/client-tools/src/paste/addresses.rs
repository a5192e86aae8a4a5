//! Completes the addresses of a listing, so that each node that may be running has one of its own.

use super::Pasted;
use super::homes::{is_local, listed_host};
use super::note::{PasteNote, list};
use crate::shapes::message::Flags;
use crate::shapes::topology::NodeLine;
use crate::words::NodeId;
use crate::words::order::Gather;
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn completed(pasted: &Pasted, notes: &mut Vec<PasteNote>) -> Pasted {
    let mut pasted = pasted.clone();
    prefer_addresses_from_peers(&mut pasted);
    separate_unjoined(&mut pasted);
    assume_running(&mut pasted, notes);
    pasted
}

fn lines(pasted: &mut Pasted) -> impl Iterator<Item = &mut NodeLine> {
    pasted.views.iter_mut().flat_map(|view| &mut view.known.nodes)
}

/// A node's own line may have no address or an old one, and `--cluster check` repeats the one that was typed.
fn prefer_addresses_from_peers(pasted: &mut Pasted) {
    let is_own = |node: &NodeLine| node.flags.has(Flags::MYSELF) || is_local(&node.address.ip);
    let reached = lines(pasted).filter(|node| node.connected && !is_own(node));
    let reached: BTreeMap<NodeId, String> =
        reached.map(|it| (it.id, it.address.ip.clone())).gather();
    for node in lines(pasted).filter(|node| is_own(node) && node.address.port != 0) {
        if let Some(ip) = reached.get(&node.id) {
            node.address.ip.clone_from(ip);
        }
    }
}

/// Servers that have met nobody all call themselves `:6379`.
fn separate_unjoined(pasted: &mut Pasted) {
    let is_unjoined = |node: &NodeLine| node.flags.has(Flags::MYSELF) && is_local(&node.address.ip);
    let mut by_port: BTreeMap<u16, BTreeSet<NodeId>> = BTreeMap::new();
    for node in lines(pasted).filter(|node| is_unjoined(node)) {
        by_port.entry(node.address.port).or_default().insert(node.id);
    }
    for node in lines(pasted).filter(|it| is_unjoined(it) && 1 < by_port[&it.address.port].len()) {
        node.address.ip = placeholder(listed_host(&node.address.ip), node.id);
    }
}

/// If the only view has lost a master's address, and nobody has marked it as failed, the others probably reach it.
fn assume_running(pasted: &mut Pasted, notes: &mut Vec<PasteNote>) {
    let [view] = &mut pasted.views[..] else { return };
    let mut ports = view.known.nodes.iter().map(|node| node.address.port);
    let Some(port) = ports.find(|port| *port != 0) else { return };
    let mut ids = Vec::new();
    for node in &mut view.known.nodes {
        let has_failed = node.flags.has(Flags::FAIL.with(Flags::PFAIL));
        if node.flags.has(Flags::NOADDR) && !has_failed && !node.slots.is_empty() {
            node.flags.remove(Flags::NOADDR);
            node.address = super::address(&placeholder("noaddr", node.id), port);
            ids.push(node.id.to_string()[..8].to_owned());
        }
    }
    if !ids.is_empty() {
        notes.push(PasteNote::new(0, "paste-assumed-running", [("names", list(ids))]));
    }
}

/// Stands for the unknown address of one node. The end of an id differs even where its start was masked.
pub(super) fn placeholder(shown: &str, id: NodeId) -> String {
    format!("{shown}#{}", &id.to_string()[32..])
}
