//! The hosts of a pasted cluster: the workers in a table of pods, or else one for each address.

use super::address_map::{MachineAddress, is_local, is_loopback, listed_address, listed_host};
use super::listing::Listing;
use super::members::Member;
use super::note::{PasteNote, list};
use super::{PasteSource, PastedView};
use crate::compose::hosts::{DeclaredHost, Placement};
use std::collections::BTreeMap;
use std::net::IpAddr;

pub(super) fn hosts(
    listing: &Listing,
    best: &PastedView,
    members: &[Member<'_>],
    notes: &mut Vec<PasteNote>,
) -> Vec<DeclaredHost> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    members.iter().for_each(|member| *counts.entry(host(member)).or_default() += 1);
    // Where most nodes share their address with another, the addresses are those of machines.
    let sharing: usize = counts.values().filter(|count| 1 < **count).sum();
    let are_machines = members.len() <= 2 * sharing || members.len() == 1;
    let mut hosts: Vec<DeclaredHost> = Vec::new();
    let (mut workers, mut unlisted, mut entries) = (Vec::new(), Vec::new(), Vec::new());
    for member in members {
        let worker = listing.pod_of(member.line).and_then(|pod| pod.worker.as_deref());
        let name = worker.unwrap_or(host(member));
        let placement = if worker.is_some() {
            Placement::Known
        } else if 1 < counts.len() && is_entry(member, best) {
            entries.push(listed_address(member.line));
            Placement::EntryNode
        } else if listing.has_pods() || is_masked(name) || counts[name] == 1 && !are_machines {
            Placement::OwnAddress
        } else {
            Placement::Known
        };
        if listing.has_pods() && worker.is_none() && !member.is_down {
            unlisted.push(listed_address(member.line));
        }
        let at = hosts.iter().position(|host| host.name == name).unwrap_or(hosts.len());
        if at == hosts.len() {
            let zone = listing.zones.get(name).cloned().unwrap_or_default();
            hosts.push(DeclaredHost::new(name.into(), zone, Vec::new()));
            workers.extend(worker.map(str::to_owned));
        }
        hosts[at].services.push(member.service.clone());
        hosts[at].placement = hosts[at].placement.max(placement);
    }
    let diagnostics =
        [("paste-pods", workers), ("paste-no-pod", unlisted), ("paste-entry", entries)];
    for (id, names) in diagnostics.into_iter().filter(|(_, names)| !names.is_empty()) {
        notes.push(PasteNote::new(0, id, [("names", list(names))]));
    }
    hosts
}

fn host<'a>(member: &Member<'a>) -> &'a str {
    let is_loopback = member.machine == MachineAddress::Loopback;
    if is_loopback { "127.0.0.1" } else { listed_host(&member.line.address.ip) }
}

/// Whether the node is listed under the address that the client used, which the other nodes do not know it by.
fn is_entry(member: &Member<'_>, best: &PastedView) -> bool {
    let (ip, nodes) = (&member.line.address.ip, &best.topology.nodes);
    let is_ip = |text: &str| text.parse::<IpAddr>().is_ok();
    let was_typed = best.source == PasteSource::Check
        && nodes.first().is_some_and(|first| first.id == member.line.id)
        && nodes[1..].iter().all(|node| node.address.ip != *ip);
    let is_bound = matches!(member.machine, MachineAddress::Bound(_)) && is_ip(ip);
    let is_unlike_others = || nodes[1..].iter().all(|node| is_ip(&node.address.ip) != is_ip(ip));
    is_loopback(ip) && !is_bound || was_typed && (is_local(ip) || is_unlike_others())
}

/// `10.0.x.x`, `<ip>`, `***`, or a placeholder for a missing address.
fn is_masked(host: &str) -> bool {
    host.contains(['#', '*', '<', '?', '…'])
        || host.split('.').any(|part| !part.is_empty() && part.chars().all(|c| "xX".contains(c)))
}
