//! Finds in an article's output the IP addresses that Docker gave the author's containers, so that the simulation can
//! assign the same.

use super::listing::ListedNode;
use super::step::{Step, address};
use slotlab_client_tools::pins::addresses::default_pool;
use slotlab_common::model::Spec;
use slotlab_common::model::pins::AddressPins;
use slotlab_common::model::pins::server_name::ServerName;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

pub(super) fn read(steps: &[Step], listings: &[Vec<ListedNode>], lab: &Spec) -> AddressPins {
    let created = steps.iter().filter(|it| it.after("network").first() == Some(&"create")).count();
    // A container that starts again may get another address.
    let stop = steps.iter().position(|it| it.has("stop") || it.has("kill")).unwrap_or(steps.len());
    let steps = &steps[..stop + steps[stop..].iter().take_while(|it| !it.has("start")).count()];
    let nodes = || listings[..steps.len()].iter().flatten();
    let mut named: Vec<_> = steps.iter().flat_map(inspected).collect();
    let ips: BTreeMap<_, _> =
        nodes().filter_map(|it| Some((it.id, ip(&it.address.as_ref()?.host)?))).gather();
    for node in nodes() {
        let names =
            node.address.iter().chain(&node.queried_server).filter(|it| ip(&it.host).is_none());
        named.extend(names.filter_map(|it| Some((it.clone(), *ips.get(&node.id)?))));
    }
    let words = steps.iter().flat_map(|it| it.lines.iter().flatten().chain(&it.words));
    let sockets: BTreeSet<_> = words.filter_map(|it| socket(it)).gather();
    let by_port: BTreeMap<_, _> = sockets.iter().copied().gather();
    if 1 < by_port.len() && by_port.len() == sockets.len() {
        named.extend(
            by_port.into_iter().map(|(port, ip)| (ServerName { host: String::new(), port }, ip)),
        );
    }
    let mut seen = BTreeSet::new();
    named.retain(|(name, _)| seen.insert((name.host.clone(), name.port)));
    let all_ips: BTreeSet<_> =
        sockets.iter().map(|it| it.1).chain(named.iter().map(|it| it.1)).gather();
    // A single address may be the host's, unless it is a network's first.
    if all_ips.len() < 2 && all_ips.iter().all(|ip| ip.octets()[3] != 2) {
        return AddressPins::default();
    }
    let network = all_ips.iter().copied().find(|ip| ip.octets()[1] != 17);
    AddressPins {
        network: network.filter(|_| created + lab.networks.len() <= 1),
        named,
        members: members(steps, listings),
    }
}

/// The addresses in the first `--cluster create`, or else in the first node listing without omissions.
fn members(steps: &[Step], listings: &[Vec<ListedNode>]) -> Vec<Ipv4Addr> {
    const MIN_NODES: usize = 3;
    let created = steps.iter().map(|step| {
        step.after("create").iter().filter_map(|it| Some(socket(it)?.1)).gather::<BTreeSet<_>>()
    });
    let complete_listings = steps.iter().zip(listings).filter(|(step, _)| step.is_whole());
    let listed = complete_listings.map(|(_, nodes)| {
        nodes.iter().filter_map(|it| ip(&it.address.as_ref()?.host)).gather::<BTreeSet<_>>()
    });
    created.chain(listed).find(|it| MIN_NODES <= it.len()).into_iter().flatten().collect()
}

/// The containers and addresses in the output of `docker inspect` or `docker network inspect`.
fn inspected(step: &Step) -> Vec<(ServerName, Ipv4Addr)> {
    let is_name = |it: &&str| it.starts_with(char::is_alphabetic) && !it.contains(['{', '}', ':']);
    let operands = step.after("inspect").iter().copied();
    let mut operands = operands.filter(|it| is_name(it) && !step.has("network"));
    let (mut found, mut container) = (Vec::new(), None);
    for line in step.lines.iter().filter(|_| step.has("inspect")) {
        if let ["Name\":", word] | [word, ..] = line.as_slice() {
            let word = word.trim_matches(['/', ':']);
            container = Some(word).filter(|it| is_name(it) && !it.contains('"')).or(container);
        }
        if let Some(ip) = line.iter().find_map(|it| ip(it.split('/').next()?))
            && let Some(host) = container.take().or(operands.next())
        {
            found.push((ServerName { host: host.into(), port: None }, ip));
        }
    }
    found
}

fn socket(word: &str) -> Option<(Option<u16>, Ipv4Addr)> {
    address(word).and_then(|it| Some((it.port, ip(&it.host)?)))
}

fn ip(word: &str) -> Option<Ipv4Addr> {
    word.parse().ok().filter(|ip| default_pool(*ip).is_some())
}
